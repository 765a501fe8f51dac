// The calls that ask about a process, its user and the machine.
extension Kernel {
  /// For the calls whose effect always holds already.
  func sysNothing() -> Int { 0 }

  // MARK: Processes, groups and sessions

  func sysGetpid() -> Int { process.id }
  func sysGettid() -> Int { current.id }
  func sysGetppid() -> Int { process.parentID }
  func sysGetpgrp() -> Int { process.group }
  func sysGetpgid(pid: Int) throws(Errno) -> Int { try findProcess(pid).group }
  func sysGetsid(pid: Int) throws(Errno) -> Int { try findProcess(pid).session }

  func sysSetpgid(pid: Int, group given: Int) throws(Errno) -> Int {
    guard given >= 0 else { throw .einval }
    let target: GuestProcess = try findProcess(pid)
    guard target === process || target.parent === process else { throw .esrch }
    guard target.session == process.session else { throw .eperm }
    if target !== process, target.hasExecuted { throw .eacces }
    let group: Int = given == 0 ? target.id : given
    let isKnown: Bool = processes.contains { $0.group == group && $0.session == target.session }
    // As on Linux, the leader of a session may only stay where it is.
    guard group == target.group || target.session != target.id, group == target.id || isKnown else {
      throw .eperm
    }
    target.group = group
    return 0
  }

  func sysSetsid() throws(Errno) -> Int {
    if processes.contains(where: { $0.group == process.id }) { throw .eperm }
    process.group = process.id
    process.session = process.id
    return process.id
  }

  /// The process with an ID; 0 is the caller.
  func findProcess(_ id: Int) throws(Errno) -> GuestProcess {
    guard let found = id == 0 ? process : processes.first(where: { $0.id == id }) else {
      throw .esrch
    }
    return found
  }

  /// The thread with an ID; 0 is the caller.
  func findThread(_ id: Int) throws(Errno) -> GuestThread {
    guard let found = id == 0 ? current : threads.first(where: { $0.id == id }) else {
      throw .esrch
    }
    return found
  }

  // MARK: The one user, whose group has the same number

  func sysGetuid() -> Int { machine.userID }
  func sysSetuid(id: Int) throws(Errno) -> Int { try requireOwnUser(id) }
  func sysSetreuid(real: Int, effective: Int) throws(Errno) -> Int {
    try requireOwnUser(real, effective)
  }

  func sysSetresuid(real: Int, effective: Int, saved: Int) throws(Errno) -> Int {
    try requireOwnUser(real, effective, saved)
  }

  func sysGetresuid(real: Int, effective: Int, saved: Int) throws(Errno) -> Int {
    for address in [real, effective, saved] { try memory.store(int32: machine.userID, at: address) }
    return 0
  }

  func sysGetgroups(size: Int) throws(Errno) -> Int {
    guard size >= 0 else { throw .einval }
    return 0
  }

  /// The number -1 asks for no change.
  func requireOwnUser(_ ids: Int...) throws(Errno) -> Int {
    guard ids.allSatisfy({ $0 == -1 || $0 == machine.userID }) else {
      throw lack("another user", .eperm)
    }
    return 0
  }

  /// The user has no capability.
  func sysCapget(header: Int, data: Int) throws(Errno) -> Int {
    guard let size = try sizeOfCapabilities(forHeaderAt: header) else {
      if data == 0 { return 0 }
      throw .einval
    }
    return try memory.storeIfWanted(Bytes(zeros: size), at: data)
  }

  func sysCapset(header: Int, data: Int) throws(Errno) -> Int {
    guard let size = try sizeOfCapabilities(forHeaderAt: header) else { throw .einval }
    guard try memory.read(size, at: data) == Bytes(zeros: size) else {
      throw lack("capabilities", .eperm)
    }
    return 0
  }

  /// For an unknown version, it returns nil and stores the latest one.
  private func sizeOfCapabilities(forHeaderAt address: Int) throws(Errno) -> Int? {
    let latest: UInt32 = 0x2008_0522
    let sizes: [UInt32: Int] = [0x1998_0330: 12, 0x2007_1026: 24, latest: 24]
    let header: CapabilityHeader = try memory.load(at: address)
    guard let size = sizes[header.version] else {
      try memory.store(CapabilityHeader(version: latest, pid: header.pid), at: address)
      return nil
    }
    _ = try findThread(Int(header.pid))
    return size
  }

  // MARK: The machine

  func sysUname(buffer: Int) throws(Errno) -> Int {
    let fields: [String] = ["Linux", machine.host, Machine.release, "#1", "x86_64", "(none)"]
    return try memory.store(
      fields.flatMap { Bytes($0.utf8.prefix(64)).resized(to: 65) }, at: buffer)
  }

  var freeMemory: Int {
    max(machine.memorySize - processes.reduce(0) { $0 + $1.memory.residentSize }, 0)
  }

  func sysSysinfo(info: Int) throws(Errno) -> Int {
    let value: Sysinfo = Sysinfo(
      uptime: clock.now / Nanoseconds.second, totalram: machine.memorySize, freeram: freeMemory,
      procs: threads.count)
    return try memory.store(value, at: info)
  }

  func sysGetrandom(buffer: Int, size: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: 7)
    let count: Int = min(size, Self.maxTransfer)
    try memory.store(randomBytes(count), at: buffer)
    return count
  }

  // MARK: The settings of a process

  func sysUmask(mask: Int) -> Int {
    defer { process.creationMask = mask & 0o777 }
    return process.creationMask
  }

  /// - Parameter who: -1 for the children, 0 for the process, and 1 for the thread.
  func sysGetrusage(who: Int, usage: Int) throws(Errno) -> Int {
    guard -1...1 ~= who else { throw .einval }
    let time: Int = who == -1 ? process.processorTimeOfChildren : process.processorTime
    return try memory.store(Rusage(time, resident: who == -1 ? 0 : memory.residentSize), at: usage)
  }

  func sysPersonality(persona: Int) throws(Errno) -> Int {
    guard persona == 0 || persona == -1 else { throw lack("other personalities", .einval) }
    return 0
  }

  func sysPrctl(option number: Int, argument: Int) throws(Errno) -> Int {
    guard let option = ProcessOption(rawValue: number) else {
      throw lack("the option \(number) of prctl", .einval)
    }
    switch option {
    case .PR_SET_NAME: current.rename(to: try memory.rawString(at: argument.bounded))
    case .PR_GET_NAME:
      try memory.store(Bytes(current.name.utf8.prefix(15)).resized(to: 16), at: argument.bounded)
    case .PR_SET_PDEATHSIG where argument != 0 && !(Signal.all ~= argument): throw .einval
    case .PR_SET_PDEATHSIG, .PR_SET_DUMPABLE, .PR_SET_KEEPCAPS, .PR_SET_TIMERSLACK,
      .PR_SET_CHILD_SUBREAPER, .PR_SET_NO_NEW_PRIVS, .PR_SET_THP_DISABLE:
      process.settings[option] = argument
    case .PR_GET_PDEATHSIG, .PR_GET_CHILD_SUBREAPER:
      try memory.store(int32: setting(readBy: option), at: argument.bounded)
    case .PR_GET_DUMPABLE: return process.settings[.PR_SET_DUMPABLE] ?? 0
    case .PR_GET_KEEPCAPS: return process.settings[.PR_SET_KEEPCAPS] ?? 0
    case .PR_GET_TIMERSLACK, .PR_GET_NO_NEW_PRIVS, .PR_GET_THP_DISABLE:
      return setting(readBy: option)
    case .PR_CAPBSET_READ:
      guard 0...40 ~= argument else { throw .einval }
      return 1
    case .PR_GET_SECUREBITS: return 0
    case .PR_CAP_AMBIENT:
      // The process has no capabilities. It may ask for one or drop some, but raise none.
      guard [1, 3, 4].contains(argument) else { throw argument == 2 ? .eperm : .einval }
    case .PR_SET_VMA: throw lack("names for mappings", .einval, isRoutine: true)
    }
    return 0
  }

  /// For an option whose number follows that of the one which sets the value.
  private func setting(readBy option: ProcessOption) -> Int {
    ProcessOption(rawValue: option.rawValue - 1).flatMap { process.settings[$0] } ?? 0
  }
}

extension Rusage {
  init(_ processorTime: Int, resident: Int) {
    self.init(
      ru_utime: Timespec(processorTime, unit: Nanoseconds.microsecond), ru_maxrss: resident / 1_024)
  }
}
