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
    do {
      let arguments: [String] = [real.program] + machine.arguments
      try execute(
        locate(real.program, in: AT_FDCWD), as: real.program, arguments, machine.environment)
      current.endAttempt()
    } catch {
      let reason: String =
        error == .enoexec
        ? "which is neither a script with '#!' nor a program for x86-64"
        : "whose interpreter \(JSON(attempt.executable)) is missing, or needs '--real'"
      ending = Ending(refusing: "'\(real.program)', \(reason)")
    }
  }

  func sysExecve(path: Int, arguments: Int, environment: Int) throws(Errno) -> Int {
    try sysExecveat(
      folder: AT_FDCWD, path: path, arguments: arguments, environment: environment, flags: 0)
  }

  func sysExecveat(folder: Int, path: Int, arguments: Int, environment: Int, flags: Int)
    throws(Errno) -> Int
  {
    try require(flags, among: AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW)
    var name: String = try memory.string(at: path)
    if folder != AT_FDCWD, !name.hasPrefix("/") {
      name = "/dev/fd/\(folder)" + (name.isEmpty ? "" : "/" + name)
    }
    try execute(
      locate(at: path, in: folder, flags: flags), as: name, memory.strings(at: arguments),
      memory.strings(at: environment))
    return 0
  }

  /// The program gets a new address space, so a child of `vfork` leaves its parent's.
  private func execute(
    _ location: Location, as path: String, _ given: [String], _ environment: [String]
  )
    throws(Errno)
  {
    var arguments: [String] = given
    var next: String = path
    var source: MappedSource = try executable(at: location)
    for _ in 0..<Self.maxScriptDepth {
      guard let words = Self.interpreter(ofScript: source.file) else { break }
      arguments = words + [next] + arguments.dropFirst()
      next = words[0]
      source = try interpreter(at: next)
    }
    let program: Image = try Image(source)
    var linker: Image?
    if let path = program.elf.interpreter { linker = try Image(interpreter(at: path)) }
    let new: Memory = Memory(try hardware.makeAddressSpace())
    let registers: Registers
    do { registers = try load(program, linker, into: new, [[path], arguments, environment]) } catch
    {
      new.end()
      throw .enoexec
    }
    replaceMemory(by: new)
    process.arguments = arguments
    process.environment = environment
    process.hasExecuted = true
    current.rename(to: path.lastName.guestBytes)
    current.registers = registers
  }

  private func interpreter(at path: String) throws(Errno) -> MappedSource {
    attempt.executable = path
    return try executable(at: locate(path, in: AT_FDCWD))
  }

  private func executable(at location: Location) throws(Errno) -> MappedSource {
    let file: OpenFile = try open(location, flags: location.home == .disk ? O_PATH : O_RDONLY)
    return try file.whileRetained { () throws(Errno) in
      let status: FileStatus = try file.status()
      guard status.kind == .file, allows(status, X_OK),
        let source = try file.mappedSource(isShared: false)
      else { throw .eacces }
      real.noteLoading(of: source.path)
      return source
    }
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
    sendMappedStores()
    leaveMemory(process)
    process.memory = new
    closeDescriptors(of: process) { _, closesOnExec in closesOnExec }
    deleteTimers(of: process) { $0 >= 0 }
    process.requests = OrderedMap()
    process.actions = process.actions.map {
      Sigaction(sa_handler: $0.sa_handler == SIG_IGN ? SIG_IGN : SIG_DFL)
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
    let readWrite: Int = PROT_READ | PROT_WRITE
    let top: Int = Layout.stackTop - shift()
    memory.stack = top - process.limits.stackSize..<top
    memory.mappingsEnd = top - Layout.maxStackSize - Self.imageAlignment - shift()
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
      (.ticksPerSecond, 100), (.isSecure, 0), (.minSignalStack, MINSIGSTKSZ),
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
    let protection: Int = PROT_READ | PROT_EXEC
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
