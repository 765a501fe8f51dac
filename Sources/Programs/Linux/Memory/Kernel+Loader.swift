import NocturneKit

/// An ELF file, with the mapping that loads it.
private struct Image {
  let source: MappedSource
  let elf: ELFFile

  init(_ source: MappedSource) throws(Errno) {
    guard let elf = ELFFile(source.file), !elf.loadedSegments.isEmpty else { throw .enoexec }
    self.source = source
    self.elf = elf
  }

  var size: Int { elf.loadedSegments.map { $0.address + $0.memorySize }.max() ?? 0 }

  /// - Parameter base: The distance from the file's own addresses to those in the memory.
  func load(into memory: Memory, base: Int) throws(Errno) {
    let page: Int = Layout.pageSize
    for segment in elf.loadedSegments {
      let start: Int = (base + segment.address) & -page
      let zeros: Int = base + segment.address + segment.fileSize
      let end: Int = (base + segment.address + segment.memorySize).roundedUp(to: page)
      guard (segment.address - segment.offset).isMultiple(of: page), zeros <= end else {
        throw .enoexec
      }
      let stored: Int = segment.fileSize > 0 ? zeros.roundedUp(to: page) : start
      if stored > start {
        try memory.map(
          Region(
            range: start..<stored, protection: segment.protection, source: source,
            offset: segment.offset & -page))
      }
      if segment.memorySize > segment.fileSize, stored > zeros {
        _ = memory.space.overwrite(Bytes(zeros: stored - zeros), at: zeros)
      }
      if end > stored {
        try memory.map(Region(range: stored..<end, protection: segment.protection))
      }
    }
  }
}

/// The keys of the auxiliary vector.
private enum Auxiliary: Int {
  case end = 0
  case programHeader = 3
  case segmentSize, segmentCount, pageSize, linkerBase, flags, entry
  case user = 11
  case effectiveUser, group, effectiveGroup, platform, features, ticksPerSecond
  case isSecure = 23
  case randomBytes = 25
  case path = 31
  case vdso = 33
  case minSignalStack = 51
}

// The start of a program.
extension Kernel {
  private static let maxScriptDepth: Int = 4
  private static let maxScriptLine: Int = 256
  /// Large pages begin at multiples of this, and some programs expect that of their code.
  private static let imageAlignment: Int = 2 << 20

  /// Starts the node's own program.
  func startProgram() {
    attempt.usedAnswers = 0
    do {
      try execute(
        real.program, arguments: [real.program] + machine.arguments,
        environment: machine.environment
      )
      current.endAttempt()
    } catch {
      if error == .blocked { return }
      let reason: String =
        error == .enoexec
        ? "which is neither a script with '#!' nor a program for x86-64"
        : "whose interpreter \(JSON(attempt.executable)) is missing, or needs '--real'"
      ending = Ending(refusing: "'\(real.program)', \(reason)")
    }
  }

  /// `execve`. The program gets a new address space, so a child of `vfork` leaves its parent's.
  func execute(_ path: String, arguments given: [String], environment: [String]) throws(Errno) {
    var arguments: [String] = given
    var next: String = path
    var source: MappedSource = try executable(at: next)
    for _ in 0..<Self.maxScriptDepth {
      guard let words = Self.interpreter(ofScript: source.file) else { break }
      arguments = words + [next] + arguments.dropFirst()
      next = words[0]
      source = try executable(at: next)
    }
    let program: Image = try Image(source)
    var linker: Image?
    if let path = program.elf.interpreter { linker = try Image(executable(at: path)) }
    let new: Memory = Memory(try hardware.makeAddressSpace())
    let registers: Registers
    do { registers = try load(program, linker, into: new, [[path], arguments, environment]) } catch
    {
      new.end()
      throw .enoexec
    }
    replaceMemory(by: new)
    process.arguments = arguments
    current.name = String(path.split(separator: "/").last ?? "")
    current.registers = registers
  }

  /// The files of the node's disk have no modes, so each of them may be executed.
  private func executable(at path: String) throws(Errno) -> MappedSource {
    attempt.executable = path
    let file: OpenFile = try open(path, in: PathFlag.currentFolder, flags: OpenFlag.readOnly)
    let status: FileStatus = try file.status()
    let isAllowed: Bool =
      status.kind == .file && (file is DiskFile || status.permissions.has(0o111))
    let source: MappedSource? = isAllowed ? try file.mappedSource(isShared: false) : nil
    try file.closeInCall()
    guard let source else { throw .eacces }
    real.noteLoading(of: source.path)
    return source
  }

  /// The program of a line such as `#!/bin/sh -e`, and its one argument.
  private static func interpreter(ofScript file: any HostFile) -> [String]? {
    let start: Bytes = file.read(maxScriptLine, at: 0)
    guard start.starts(with: "#!".utf8) else { return nil }
    let line: String = FileName.text(of: Bytes(start.dropFirst(2).prefix { $0 != 0x0A }))
    guard let match = line.wholeMatch(of: /[ \t]*([^ \t]+)[ \t]*(.*?)[ \t]*/) else { return nil }
    return [match.1, match.2].filter { !$0.isEmpty }.map(String.init)
  }

  private func replaceMemory(by new: Memory) {
    for thread in process.threads where thread !== current { end(thread) }
    memory.space.saveVectors()
    leaveMemory(process)
    process.memory = new
    closeDescriptors(of: process) { _, closesOnExec in closesOnExec }
    deleteTimers(of: process) { $0 != Self.alarmTimer }
    process.completions = [:]
    process.actions = process.actions.map {
      $0.handler == SignalAction.ignored ? SignalAction(handler: $0.handler) : SignalAction()
    }
    current.context.vectors = []
    current.exitAddress = 0
    current.robustList = 0
    current.signals.inheritStack(from: ThreadSignals())
  }

  /// - Parameter texts: The program's path, its arguments and its environment.
  private func load(_ program: Image, _ linker: Image?, into memory: Memory, _ texts: [[String]])
    throws(Errno) -> Registers
  {
    // As on Linux, each start has other addresses. Programs take them as seeds.
    func shift() -> Int { scheduler.draw(below: 1 << 12) * Self.imageAlignment }
    let readWrite: Int = Protection.read | Protection.write
    let top: Int = Layout.stackTop - shift()
    memory.stack = top - Layout.stackSize..<top
    memory.mappingsEnd = memory.stack.lowerBound - Self.imageAlignment - shift()
    memory.executable = program.source.path
    try memory.map(Region(range: memory.stack, protection: readWrite))
    let base: Int = program.elf.isMovable ? Layout.programBase + shift() : 0
    try program.load(into: memory, base: base)
    let heapStart: Int = (base + program.size).roundedUp(to: Self.imageAlignment)
    memory.heap = heapStart..<heapStart
    let vdso: Int = try mapVDSO(into: memory)
    var linkerBase: Int = 0
    if let linker {
      linkerBase = try memory.freeRange(linker.size.roundedUp(to: Layout.pageSize)).lowerBound
      try linker.load(into: memory, base: linkerBase)
    }
    let header: Int = program.elf.address(ofOffset: program.elf.programHeaderOffset) ?? 0
    let facts: [(Auxiliary, Int)] = [
      (.vdso, vdso), (.programHeader, base + header), (.segmentSize, ELFFile.Segment.size),
      (.segmentCount, program.elf.segments.count), (.pageSize, Layout.pageSize),
      (.linkerBase, linkerBase), (.entry, base + program.elf.entry), (.user, machine.userID),
      (.effectiveUser, machine.userID), (.group, machine.userID), (.effectiveGroup, machine.userID),
      (.ticksPerSecond, 100), (.isSecure, 0), (.minSignalStack, Self.minSignalStack),
    ]
    var registers: Registers = Registers()
    registers[.rsp] = try fillStack(of: memory, texts, facts)
    registers[.rip] = linker.map { linkerBase + $0.elf.entry } ?? base + program.elf.entry
    return registers
  }

  private func mapVDSO(into memory: Memory) throws(Errno) -> Int {
    let file: any MemoryFile = try hardware.makeMemoryFile()
    file.write(VDSO.image(of: hardware.clockFunctions), at: 0)
    let range: Range<Int> = try memory.freeRange(Layout.pageSize)
    let protection: Int = Protection.read | Protection.execute
    try memory.map(
      Region(range: range, protection: protection, source: MappedSource(VDSO.name, file)))
    return range.lowerBound
  }

  /// Returns the stack pointer.
  private func fillStack(of memory: Memory, _ texts: [[String]], _ facts: [(Auxiliary, Int)])
    throws(Errno) -> Int
  {
    let lists: [[Bytes]] = (texts.dropFirst() + [texts[0], ["x86_64"]]).map { $0.map(\.guestBytes) }
    let random: Bytes = randomBytes(16)
    let data: Bytes = random + lists.joined().flatMap { $0 + [0] } + Bytes(zeros: 8)
    let start: Int = memory.stack.upperBound - data.count
    var next: Int = start + random.count
    let pointers: [[Int]] = lists.map { list in
      list.map { text in
        defer { next += text.count + 1 }
        return next
      }
    }
    let all: [(Auxiliary, Int)] =
      facts + [
        (.randomBytes, start), (.path, pointers[2][0]), (.platform, pointers[3][0]), (.end, 0),
      ]
    memory.auxiliaryVector = Bytes(words: all.flatMap { [$0.rawValue, $1] })
    var table: Bytes = Bytes(words: [pointers[0].count] + pointers[0] + [0])
    table += Bytes(words: pointers[1] + [0]) + memory.auxiliaryVector
    let pointer: Int = (start - table.count) & -16
    try memory.store(table.resized(to: start - pointer) + data, at: pointer)
    return pointer
  }
}
