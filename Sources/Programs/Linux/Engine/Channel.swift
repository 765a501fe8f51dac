import NocturneExternalNodes
import NocturneKit

/// The device through which a program speaks the wire protocol. `WireProtocol.md` describes it.
///
/// The program reads the inputs that the kernel does not take, and writes its effects.
final class Channel: OpenFile {
  static let name: String = "/dev/nocturne"
  /// The request of `ioctl` for ``awaitStall(flagAt:)``.
  static let stallRequest: Int = 0x4E00
  /// The engine would take these for the kernel's own.
  private static let reservedEffects: [String] = ["timer", "cancel", "sockets"]
  private static let maxLineLength: Int = 16 << 20

  /// Whether the program pauses its own tasks.
  let takesPauses: Bool
  private var inputs: ByteQueue = ByteQueue()
  private var unfinished: Bytes = []
  /// The engine's ticket for each write. The program counts its writes from 0, because it cannot
  /// see where a step begins.
  private var tickets: [Int] = []
  var nextTicket: Int = 0
  /// The threads that wait for a stall, each with the address of its flag.
  private var spares: [(thread: GuestThread, flag: Int)] = []

  init(takesPauses: Bool, _ kernel: Kernel) {
    self.takesPauses = takesPauses
    super.init(flags: O_RDWR, kernel)
  }

  override var path: String { Self.name }
  override var unreadCount: Int? { inputs.count }
  override var events: Int { POLLOUT | (inputs.isEmpty ? 0 : POLLIN) }

  override func status() -> FileStatus { status(.device, permissions: 0o600) }

  override func reopened(flags: Int) -> OpenFile {
    self.flags = O_RDWR | flags & O_NONBLOCK
    return self
  }

  // MARK: Inputs

  func pass(_ line: Bytes) {
    inputs.append(line + [0x0A])
    changed(POLLIN)
  }

  /// Passes `stored` or `storeFailed`.
  func pass(_ kind: JSON, ofWrite ticket: Int) {
    guard let index = tickets.lastIndex(of: ticket) else { return }
    pass(Bytes(JSON(object: [("in", kind), ("of", JSON(index))]).bytes))
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if count > 0, inputs.isEmpty { throw .eagain }
    return inputs.take(count)
  }

  // MARK: Stalls

  /// Returns once all threads wait while the flag is not 0. So a pool of threads learns that its
  /// one worker has blocked, without a timer.
  func awaitStall(flagAt address: Int) throws -> Int {
    if kernel.attempt.hasBegun { return 0 }
    _ = try kernel.memory.int32(at: address)
    kernel.attempt.hasBegun = true
    spares.removeAll { $0.thread === kernel.current }
    spares.append((kernel.current, address))
    kernel.current.block(for: .stall)
    throw Blocked()
  }

  /// Wakes one thread whose flag is set. Call it when all threads wait.
  func reportStall() {
    spares.removeAll { $0.thread.wait != .stall }
    spares.first { ((try? $0.thread.process.memory.int32(at: $0.flag)) ?? 0) != 0 }?.thread.wake()
  }

  // MARK: Effects

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    var lines: [ArraySlice<UInt8>] = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
    let rest: ArraySlice<UInt8> = lines.removeLast()
    for line in lines where kernel.ending == nil {
      take(unfinished + line)
      unfinished = []
    }
    unfinished += rest
    if unfinished.count > Self.maxLineLength { refuse("a line of over 16 MiB") }
    return bytes.count
  }

  private func take(_ line: Bytes) {
    guard let json = try? JSON(parsing: line) else { return refuse("a line that is not JSON") }
    if json.isObject, let text = json["panic"]?.stringValue {
      let stacks: [[Int]] = (json["stacks"]?.parts ?? []).map { $0.parts.map(\.int) }
      return kernel.endInPanic(text, type: json["type"]?.stringValue ?? "panic", stacks: stacks)
    }
    var parts: [JSON] = json.parts
    guard let name = parts.first?.stringValue, !Self.reservedEffects.contains(name) else {
      return refuse("the line \(line.prefix(60).map(\.self).text())")
    }
    if name == "write" {
      tickets.append(nextTicket)
      nextTicket += 1
    } else if name == "truncate", parts.count == 3 {
      guard let index = parts[2].number, index < tickets.count else {
        return refuse("'truncate' of a write that it has not made")
      }
      parts[2] = JSON(tickets[Int(index)])
    }
    kernel.engine.add(effect: JSON(list: parts))
  }

  private func refuse(_ thing: String) {
    kernel.ending = Ending(refusing: "\(thing) on \(Self.name)")
  }
}
