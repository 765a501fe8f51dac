import NocturneKit

/// The system calls of a step, in the notation of strace. It only reads the program's memory.
struct CallLog {
  /// A call that has not returned.
  private struct Pending {
    let name: String
    let call: Call
    let kinds: [ArgumentKind]
    /// The arguments, as they were before the call.
    var texts: [String]
    var isShown: Bool = false
  }

  private static let maxShownBytes: Int = 48

  private var pending: OrderedMap<Int, Pending> = OrderedMap()
  private var lines: [String] = []

  mutating func begin(_ given: Call, _ row: CallRow?, of thread: GuestThread) {
    let kinds: [ArgumentKind] = row?.arguments ?? []
    let call: Call = given.decoded(as: kinds)
    pending[thread.id] = Pending(
      name: call.kind?.name ?? "syscall_\(call.number)", call: call, kinds: kinds,
      texts: kinds.indices.map { Self.text(of: $0, kinds[$0], in: call, thread.process.memory) })
  }

  /// Shows a call once, if it has to wait.
  mutating func noteWait(of thread: GuestThread) {
    guard let call = pending[thread.id], !call.isShown else { return }
    pending[thread.id]?.isShown = true
    add(call, of: thread.id, "<unfinished ...>")
  }

  /// The thread has the call's result, unless it has ended.
  mutating func end(of thread: GuestThread) {
    guard var call = pending.remove(thread.id) else { return }
    let result: Int = thread.registers[.rax]
    if thread.wait == .ended { return add(call, of: thread.id, "= ?") }
    if let error = Errno(rawValue: 0 &- result) {
      return add(call, of: thread.id, "= -1 \(error.name)")
    }
    if let index = call.kinds.firstIndex(of: .output) {
      call.texts[index] = Self.quote(result, at: call.call[index], thread.process.memory)
    }
    let isAddress: Bool = [.mmap, .mremap, .brk, .shmat].contains(call.call.kind)
    add(call, of: thread.id, "= " + (isAddress ? "0x" + result.hexadecimal : "\(result)"))
  }

  /// The field `calls` of a reply.
  ///
  /// - Parameter threads: Those whose call must be shown now, because time passes or the node ends.
  mutating func takeField(showing threads: [GuestThread]) -> [(String, JSON)] {
    for thread in threads { noteWait(of: thread) }
    defer { lines = [] }
    return [("calls", JSON(list: lines.map { JSON($0) }))]
  }

  private mutating func add(_ call: Pending, of thread: Int, _ end: String) {
    lines.append("[\(thread)] \(call.name)(\(call.texts.joined(separator: ", "))) \(end)")
  }

  private static func text(of index: Int, _ kind: ArgumentKind, in call: Call, _ memory: Memory)
    -> String
  {
    let value: Int = call[index]
    let address: String = value == 0 ? "NULL" : "0x" + value.hexadecimal
    switch kind {
    case .int: return value == AT_FDCWD ? "AT_FDCWD" : "\(value)"
    case .long, .size: return "\(value)"
    case .flags: return value == 0 ? "0" : "0x" + (value & 0xFFFF_FFFF).hexadecimal
    case .mode: return "0" + String(value & 0xFFFF, radix: 8)
    case .address, .output: return address
    case .text: return (try? memory.rawString(at: value)).map(quote) ?? address
    case .input: return quote(call[index + 1], at: value, memory)
    case .socketAddress:
      let bytes: Bytes = memory.readPrefix(min(call[index + 1].bounded, 110), at: value)
      if let endpoint = try? InternetAddress(sockaddr: bytes) { return endpoint.description }
      return bytes.count > 2 ? quote(Bytes(bytes[2...2] + bytes[3...].prefix { $0 != 0 })) : address
    }
  }

  private static func quote(_ count: Int, at address: Int, _ memory: Memory) -> String {
    quote(memory.readPrefix(min(count, maxShownBytes), at: address))
      + (count > maxShownBytes ? "..." : "")
  }

  private static func quote(_ bytes: Bytes) -> String {
    let characters: [String] = bytes.map {
      switch $0 {
      case 0x0A: "\\n"
      case 0x0D: "\\r"
      case 0x22, 0x5C: "\\\(Unicode.Scalar($0))"
      case 0x20..<0x7F: "\(Unicode.Scalar($0))"
      default: "\\x" + [$0].hex
      }
    }
    return "\"\(characters.joined())\""
  }
}
