import NocturneExternalNodes
import NocturneHost
import NocturneKit
import NocturneLinux

/// The kernel's inspector: it reads stacks, and serves gdb for one process.
///
/// Simulated time stands still while gdb has the program. Breakpoints are in the memory only while
/// a thread runs, so the kernel and the program's children never see them.
package final class Debugger: Inspector {
  private static let breakInstruction: Bytes = [0xCC]
  private static let packetSize: Int = 0x4000
  /// gdb's numbers for the registers of eight bytes. Those of four follow.
  private static let wideRegisters: [Register] = [
    .rax, .rbx, .rcx, .rdx, .rsi, .rdi, .rbp, .rsp, .r8, .r9, .r10, .r11, .r12, .r13, .r14, .r15,
    .rip,
  ]
  private static let narrowRegisters: [Register] = [.flags, .cs, .ss, .ds, .es, .fs, .gs]
  /// gdb numbers some signals as other systems do. These are BUS, USR1 and USR2.
  private static let renumberedSignals: [Int: Int] = [7: 10, 10: 30, 12: 31]

  private let real: RealFiles
  private var stacks: StackReader = StackReader()
  private var connection: GDBConnection?
  /// The memory of the process that gdb has.
  private var memory: Memory?
  private var breakpoints: Set<Int> = []
  /// The thread that must stop after one instruction, and whether it has begun that.
  private var step: (thread: GuestThread, hasBegun: Bool)?
  /// Whether gdb has come before the program was loaded. It then gets the first instruction.
  private var awaitsProgram: Bool = false

  package init(_ real: RealFiles) { self.real = real }

  package func frames(of thread: GuestThread) -> [StackFrame] { stacks.frames(of: thread) }

  package func frames(returningTo addresses: [Int], in memory: Memory) -> [StackFrame] {
    // A return address may already belong to the next function.
    stacks.frames(at: addresses.map { ($0.bounded - 1).bounded }, in: memory)
  }

  package func waitingTasks(in memory: Memory) -> [String] {
    guard let metadata = stacks.address(of: SwiftTasks.metadataVariable, in: memory) else {
      return []
    }
    return SwiftTasks.stacks(in: memory, metadata: (try? memory.word(at: metadata)) ?? 0)
      .map { stacks.lines(resumingAt: $0, in: memory).joined(separator: " < ") }
      .filter { !$0.isEmpty }
  }

  package func listen(at path: String) -> Bool {
    connection = GDBConnection(at: path)
    return connection != nil
  }

  package func run(_ thread: GuestThread) -> Stop {
    if awaitsProgram {
      awaitsProgram = false
      stop(thread, signal: nil)
    }
    let own: Memory = thread.process.memory
    while connection != nil, own === memory {
      if step?.thread === thread, step?.hasBegun == true { stop(thread, signal: nil) }
      if connection?.hasInterrupt == true { serve(Halt(thread, signal: Int(SIGINT))) }
      let isStepping: Bool = step?.thread === thread
      if isStepping { step?.hasBegun = true }
      let originals: [(Int, Bytes)] = breakpoints.map { ($0, own.readPrefix(1, at: $0)) }
      for address in breakpoints { _ = own.space.overwrite(Self.breakInstruction, at: address) }
      let result: Stop = own.space.run(thread.context, isOneStep: isStepping) {
        connection?.hasInterrupt == true
      }
      for (address, byte) in originals { _ = own.space.overwrite(byte, at: address) }
      switch result {
      case .stepped: break
      case .fault(let info)
      where info.signal == Int(SIGTRAP) && breakpoints.contains(thread.registers[.rip] - 1):
        thread.registers[.rip] -= 1
        serve(Halt(thread, signal: Int(SIGTRAP), isAtBreakpoint: true))
      default: return result
      }
    }
    return own.space.run(thread.context, isOneStep: false) { false }
  }

  package func stop(_ thread: GuestThread, signal: Int?) {
    guard connection != nil, memory == nil || memory === thread.process.memory else { return }
    awaitsProgram = thread.process.memory.executable.isEmpty
    if awaitsProgram {
      connection?.awaitGDB()
    } else {
      serve(Halt(thread, signal: signal ?? Int(SIGTRAP)))
    }
  }

  // MARK: The protocol

  /// The state of the conversation while the program stands still.
  private struct Halt {
    let threads: [GuestThread]
    let signal: Int
    let isAtBreakpoint: Bool
    /// The threads that gdb has chosen for reading, and for a step.
    var inspected: GuestThread
    var stepped: GuestThread

    init(_ thread: GuestThread, signal: Int, isAtBreakpoint: Bool = false) {
      threads = [thread] + thread.process.threads.filter { $0 !== thread }
      self.signal = signal
      self.isAtBreakpoint = isAtBreakpoint
      inspected = thread
      stepped = thread
    }

    var report: String {
      let number: Bytes = [UInt8(Debugger.renumberedSignals[signal] ?? signal)]
      return
        "T\(number.hex)\(isAtBreakpoint ? "swbreak:;" : "")thread:\(threads[0].id.hexadecimal);"
    }

    func thread(_ id: Int?) -> GuestThread? { threads.first { $0.id == id } }
  }

  private func serve(_ first: Halt) {
    var halt: Halt = first
    memory = halt.inspected.process.memory
    step = nil
    if connection?.hasAsked == true { connection?.send(halt.report.utf8) }
    while let packet = connection?.receive(), packet != "k" {
      switch packet.first {
      case "c", "C": return
      case "s", "S":
        step = (halt.stepped, false)
        return
      case "D": connection?.send("OK".utf8)
      case "q": connection?.send(answer(query: packet, halt))
      default: connection?.send(answer(packet, &halt).utf8)
      }
    }
    connection = nil
    breakpoints = []
  }

  /// An empty answer says that a packet is not supported.
  private func answer(_ packet: String, _ halt: inout Halt) -> String {
    let memory: Memory = halt.inspected.process.memory
    let fields: [Substring] = packet.dropFirst().split { ",:=".contains($0) }
    let numbers: [Int] = (fields.map { Int($0, radix: 16)?.bounded ?? Layout.limit }) + [0, 0]
    let data: Bytes = Self.bytes(fields.last ?? "")
    switch packet.first {
    case "?": return halt.report
    case "g": return registers(of: halt.inspected).hex
    case "P":
      if numbers[0] < Self.wideRegisters.count {
        halt.inspected.registers[Self.wideRegisters[numbers[0]]] = data.number(at: 0)
      }
    case "m":
      let bytes: Bytes = memory.readPrefix(min(numbers[1], Self.packetSize), at: numbers[0])
      return bytes.isEmpty ? "E01" : bytes.hex
    case "M": return numbers[1] == 0 || memory.space.overwrite(data, at: numbers[0]) ? "OK" : "E01"
    case "H":
      let thread: GuestThread = halt.thread(Int(packet.dropFirst(2), radix: 16)) ?? halt.threads[0]
      if packet.hasPrefix("Hc") { halt.stepped = thread } else { halt.inspected = thread }
    case "T": return halt.thread(numbers[0]) == nil ? "E01" : "OK"
    case "Z" where numbers[0] == 0: breakpoints.insert(numbers[1])
    case "z" where numbers[0] == 0: breakpoints.remove(numbers[1])
    default: return ""
    }
    return "OK"
  }

  private func answer(query: String, _ halt: Halt) -> Bytes {
    let memory: Memory = halt.inspected.process.memory
    let fields: [Substring] = query.split { ",:".contains($0) }
    let text: String
    switch fields[0] {
    case "qSupported":
      text =
        "PacketSize=\(Self.packetSize.hexadecimal);swbreak+;qXfer:auxv:read+;qXfer:exec-file:read+"
    case "qXfer" where fields.count >= 5:
      let whole: Bytes =
        fields[1] == "auxv"
        ? memory.auxiliaryVector : Bytes(real.hostPath(of: memory.executable).utf8)
      return Bytes("l".utf8)
        + whole.dropFirst(Int(fields[fields.count - 2], radix: 16)?.bounded ?? 0)
    case "qC": text = "QC" + halt.threads[0].id.hexadecimal
    case "qfThreadInfo": text = "m" + halt.threads.map(\.id.hexadecimal).joined(separator: ",")
    case "qsThreadInfo": text = "l"
    case "qAttached": text = "1"
    case "qThreadExtraInfo":
      text = Bytes((halt.thread(Int(fields.last ?? "", radix: 16))?.name ?? "").utf8).hex
    case "qGetTLSAddr":
      let numbers: [Int] =
        fields.dropFirst().compactMap { Int($0, radix: 16)?.bounded } + [0, 0, 0]
      let block: Int? = halt.thread(numbers[0]).flatMap {
        localStorage(of: $0, linkMap: numbers[2])
      }
      text = block.map { ($0 + numbers[1]).hexadecimal } ?? "E01"
    case "qRcmd":
      text = Bytes((monitor(Self.bytes(fields.last ?? "").text(), halt) + "\n").utf8).hex
    default: text = ""
    }
    return Bytes(text.utf8)
  }

  /// The address of a thread's variables in one executable or library.
  ///
  /// - Parameter linkMap: The dynamic linker's record of that file; 0 in a static program.
  /// - Source: Drepper, *ELF Handling For Thread-Local Storage*, §3.4.
  private func localStorage(of thread: GuestThread, linkMap: Int) -> Int? {
    let memory: Memory = thread.process.memory
    var module: Int = 1
    // For debuggers, glibc describes each field by its size, its count and its offset.
    if linkMap != 0, let field = stacks.address(of: "_thread_db_link_map_l_tls_modid", in: memory) {
      let offset: Int = memory.readPrefix(12, at: field).int32(at: 8)
      module = memory.readPrefix(8, at: (linkMap + offset).bounded).number(at: 0).bounded
    }
    guard let vector = try? memory.word(at: thread.registers[.fsBase].bounded + 8),
      let block = try? memory.word(at: vector.bounded + 16 * module), block > 0
    else { return nil }
    return block.bounded
  }

  private func monitor(_ command: String, _ halt: Halt) -> String {
    guard let path = command.wholeMatch(of: /core +(.+)/).map({ String($0.1) }) else {
      return "'monitor core FILE' writes a core file."
    }
    let failure: String? = CoreFile(of: halt.threads, signal: halt.signal).write(to: path)
    return failure.map { "Cannot write '\(path)': \($0)." } ?? "Wrote '\(path)'."
  }

  /// The general registers, and then those of x87 as zeros, and those of SSE.
  private func registers(of thread: GuestThread) -> Bytes {
    let oldSize: Int = 112
    let vectors: Range<Int> = 160..<416
    thread.process.memory.space.saveVectors()
    return Bytes(words: Self.wideRegisters.map { thread.registers[$0] })
      + Bytes(Self.narrowRegisters.map { thread.registers[$0] }, size: 4) + Bytes(zeros: oldSize)
      + thread.context.vectors.resized(to: vectors.upperBound)[vectors]
  }

  private static func bytes(_ digits: Substring) -> Bytes {
    (try? JSON(String(digits)).hexadecimalBytes()) ?? []
  }
}
