import NocturneLinux

/// Finds the user's functions in the stack of a thread.
struct StackReader {
  /// What is known about one mapped file.
  private struct Library {
    let source: MappedSource
    let elf: ELFFile
    let frames: FrameTable
    let symbols: SymbolTable
  }

  private static let maxDepth: Int = 128
  private static let maxFrames: Int = 3
  /// `mov $15, %rax; syscall`, to which each handler of a signal returns.
  private static let returnFromSignal: Bytes = [0x48, 0xC7, 0xC0, 0x0F, 0, 0, 0, 0x0F, 0x05]
  private static let runtimeFiles: [String] = [
    "libc.so", "libc-", "ld-", "libpthread", "libstdc++", "libc++", "libgcc_s", "libswift",
    "libdispatch", "libFoundation", "[vdso]",
  ]
  /// These are linked into the program itself.
  private static let runtimePrefixes: [String] = [
    "__", "std::", "core::", "alloc::", "<std::", "<core::", "<alloc::", "rust_", "panic_abort::",
    "runtime.", "syscall.", "os.Exit", "log.", "swift_", "Swift.", "Synchronization.",
    "_Concurrency.",
  ]
  private static let runtimeFunctions: Set<String> = [
    "_start", "abort", "raise", "gsignal", "exit", "_exit", "_Exit", "pthread_kill", "start_thread",
  ]

  /// The adapter for async Swift. What has called its loop is the same for all tasks.
  private static let adapter: String = "NocturneAsync."
  private static let loopOfMainThread: String = adapter + "MainQueue.serve"

  private var libraries: [Library] = []
  /// By the path of their file.
  private var lineTables: [String: LineTable] = [:]

  mutating func frames(of thread: GuestThread) -> [StackFrame] {
    let (places, hasOverflowed) = places(of: thread)
    // Any function of a recursion can be the last one, or call it.
    let addresses: [Int] = hasOverflowed ? Set(places.suffix(Self.maxDepth / 2)).sorted() : places
    return frames(at: addresses, in: thread.process.memory, hasOverflowed: hasOverflowed)
  }

  mutating func frames(at addresses: [Int], in memory: Memory, hasOverflowed: Bool = false)
    -> [StackFrame]
  {
    var frames: [StackFrame] = []
    for address in addresses where frames.count < Self.maxFrames {
      guard let (name, offset) = usersFunction(at: address, in: memory) else { continue }
      if name == Self.loopOfMainThread { break }
      if name.hasPrefix(Self.adapter) { continue }
      // An edit in a caller moves its calls, so only the innermost place counts.
      let place: String =
        hasOverflowed ? StackFrame.overflow : frames.isEmpty ? "+0x\(offset.hexadecimal)" : "call"
      let frame: StackFrame = StackFrame(function: name, place: place)
      if frames.last != frame { frames.append(frame) }
    }
    return frames
  }

  /// The user's `await`s in the stack of a task, such as `main.swift:42 in Register.read`.
  mutating func lines(resumingAt addresses: [Int], in memory: Memory) -> [String] {
    var texts: [String] = []
    for address in addresses where texts.count < Self.maxFrames {
      guard let (name, _) = usersFunction(at: address, in: memory), !name.hasPrefix(Self.adapter),
        let (library, own) = find(address, in: memory)
      else { continue }
      let table: LineTable = lineTables[library.source.path] ?? LineTable(library.elf)
      lineTables[library.source.path] = table
      let end: Int = library.frames.function(at: own)?.upperBound ?? own + 1
      // The name of a closure outside any function is only that of its module.
      let function: String? = name.firstMatch(of: /^\w+\.(.+)/).map { String($0.1) }
      let line: String? = table.firstLine(in: own..<max(end, own + 1)) {
        library.frames.function(at: $0)?.lowerBound == $0
      }
      let text: String = [line, function].compactMap(\.self).joined(separator: " in ")
      // Only a thunk lacks a line in a file that has some.
      guard line != nil || table.isEmpty, !text.isEmpty, texts.last != text else { continue }
      texts.append(text)
    }
    return texts
  }

  /// The address of a variable that some mapped file defines.
  mutating func address(of name: String, in memory: Memory) -> Int? {
    for region in memory.regions where region.isExecutable {
      guard let (library, own) = find(region.range.lowerBound, in: memory),
        let address = library.symbols.variable(named: name)
      else { continue }
      return region.range.lowerBound - own + address
    }
    return nil
  }

  private mutating func usersFunction(at address: Int, in memory: Memory) -> (
    name: String, offset: Int
  )? {
    guard let (library, own) = find(address, in: memory) else { return nil }
    let file: String = library.source.path.lastName
    if Self.runtimeFiles.contains(where: file.hasPrefix) { return nil }
    let symbol: (name: String, start: Int)? = library.symbols.function(at: own)
    let start: Int = symbol?.start ?? library.frames.function(at: own)?.lowerBound ?? own
    let name: String = symbol?.name ?? "\(file)@0x\(start.hexadecimal)"
    let isRuntime: Bool =
      Self.runtimePrefixes.contains(where: name.hasPrefix) || Self.runtimeFunctions.contains(name)
    return isRuntime ? nil : (name, own - start)
  }

  /// An address within the current instruction of each function, the innermost first.
  private mutating func places(of thread: GuestThread) -> (places: [Int], hasOverflowed: Bool) {
    let memory: Memory = thread.process.memory
    var registers: Registers = thread.registers
    var places: [Int] = []
    var hasOverflowed: Bool = false
    // A return address may already belong to the next function.
    var isReturnAddress: Bool = false
    for _ in 0..<Self.maxDepth {
      let code: Bytes = memory.readPrefix(Self.returnFromSignal.count, at: registers[.rip].bounded)
      if isReturnAddress, code == Self.returnFromSignal {
        let frame: Bytes = memory.readPrefix(
          SignalFrame.infoOffset + 4, at: registers[.rsp].bounded)
        SignalFrame.restore(&registers, from: frame)
        // A handler that reports a crash is not its cause.
        let signal: Int = frame.int32(at: SignalFrame.infoOffset)
        if Signal.crashes.contains(signal) { places = [] }
        isReturnAddress = false
      }
      if places.isEmpty {
        let below: Int = (registers[.rsp].bounded - SignalFrame.redZone).bounded
        hasOverflowed = memory.region(at: below)?.isWritable != true
      }
      let address: Int = registers[.rip].bounded - (isReturnAddress ? 1 : 0)
      if isCode(address, in: memory) { places.append(address) } else if isReturnAddress { break }
      let top: Int = (try? memory.word(at: registers[.rsp].bounded)) ?? 0
      let guess: FrameRules =
        !isReturnAddress && isCode(top, in: memory) ? .atEntry : .withFramePointer
      let rules: FrameRules? = find(address, in: memory).flatMap { $0.frames.rules(at: $1) }
      guard let caller = (rules ?? guess).caller(of: registers, in: memory) else { break }
      registers = caller
      isReturnAddress = true
    }
    return (places, hasOverflowed && places.count > Self.maxDepth / 2)
  }

  private func isCode(_ address: Int, in memory: Memory) -> Bool {
    memory.region(at: address.bounded)?.isExecutable == true
  }

  /// Returns the file that is mapped at an address, and that file's own address for it.
  private mutating func find(_ address: Int, in memory: Memory) -> (Library, Int)? {
    guard let region = memory.region(at: address), let source = region.source else { return nil }
    if !libraries.contains(where: { $0.source === source }), let elf = ELFFile(source.file) {
      libraries.append(
        Library(source: source, elf: elf, frames: FrameTable(elf), symbols: SymbolTable(elf)))
    }
    guard let library = libraries.first(where: { $0.source === source }) else { return nil }
    return library.elf.address(ofOffset: region.offset(of: address)).map { (library, $0) }
  }
}
