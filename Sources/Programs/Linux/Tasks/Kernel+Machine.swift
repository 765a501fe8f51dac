// The calls that ask about the process, its user and the machine.
extension Kernel {
  func identityCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    switch kind {
    case .getpid: return process.id
    case .gettid: return current.id
    case .getppid: return process.parent?.id ?? 1
    case .getpgrp: return process.group
    case .getpgid: return try findProcess(call.int(0)).group
    case .getsid: return try findProcess(call.int(0)).session
    case .setpgid:
      let target: GuestProcess = try findProcess(call.int(0))
      guard call.int(1) >= 0 else { throw .einval }
      target.group = call.int(1) == 0 ? target.id : call.int(1)
    case .setsid:
      process.group = process.id
      process.session = process.id
      return process.id
    case .getuid, .geteuid, .getgid, .getegid: return machine.userID
    case .getresuid, .getresgid:
      for index in 0..<3 { try memory.store(int32: machine.userID, at: call[index]) }
    case .setuid, .setgid: try requireOwnUser(call, count: 1)
    case .setreuid, .setregid: try requireOwnUser(call, count: 2)
    case .setresuid, .setresgid: try requireOwnUser(call, count: 3)
    case .setgroups, .chroot, .mount, .unshare, .ptrace, .sethostname, .settimeofday,
      .clockSettime:
      throw lack("the right to call \(kind.name)", .eperm)
    case .getgroups: break
    case .umask:
      defer { process.creationMask = call.int(0) & 0o777 }
      return process.creationMask
    case .getrlimit: try changeLimit(call.int(0), newAt: 0, oldAt: max(call[1], 1))
    case .setrlimit: try changeLimit(call.int(0), newAt: max(call[1], 1), oldAt: 0)
    case .prlimit64: try changeLimit(call.int(1), newAt: call[2], oldAt: call[3])
    case .prctl: return try controlProcess(call)
    default: return nil
    }
    return 0
  }

  func machineCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    switch kind {
    case .getrandom:
      let count: Int = min(call[1], Self.maxTransfer)
      try memory.store(randomBytes(count), at: call[0])
      return count
    case .uname:
      let fields: [String] = ["Linux", machine.host, Machine.release, "#1", "x86_64", "(none)"]
      try memory.store(fields.flatMap { Bytes($0.utf8.prefix(64)).resized(to: 65) }, at: call[0])
    case .sysinfo:
      let uptime: Int = clock.now / Nanoseconds.second
      let size: Int = machine.memorySize
      try memory.store(
        words: [uptime, 0, 0, 0, size, size, 0, 0, 0, 0, threads.count, 0, 0, 1], at: call[0])
    case .getrusage: try memory.store(Self.emptyUsage, at: call[1])
    case .getcpu:
      for index in 0..<2 { try memory.storeIfWanted(Bytes(zeros: 4), at: call[index]) }
    case .schedGetaffinity:
      guard call.int(1) >= 8 else { throw .einval }
      try memory.store(words: [1], at: call[2])
      return 8
    case .schedGetparam: try memory.store(int32: 0, at: call[1])
    case .getpriority: return 20  // It stands for the niceness 0.
    // With one core and no swap, these have no effect.
    case .schedSetaffinity, .schedGetscheduler, .schedSetscheduler, .schedSetparam,
      .schedGetPriorityMin, .schedGetPriorityMax, .setpriority, .ioprioSet, .ioprioGet, .mlock,
      .munlock, .mlockall, .munlockall, .mlock2, .membarrier, .personality:
      break
    default: return nil
    }
    return 0
  }

  /// The process with an ID; 0 is the caller.
  func findProcess(_ id: Int) throws(Errno) -> GuestProcess {
    guard let found = id == 0 ? process : processes.first(where: { $0.id == id }) else {
      throw .esrch
    }
    return found
  }

  private func requireOwnUser(_ call: Call, count: Int) throws(Errno) {
    let isOwn: Bool = (0..<count).allSatisfy { [-1, machine.userID].contains(call.int($0)) }
    guard isOwn else { throw lack("another user", .eperm) }
  }

  private func changeLimit(_ resource: Int, newAt new: Int, oldAt old: Int) throws(Errno) {
    guard process.limits.values.indices.contains(resource) else { throw .einval }
    let before: [Int] = process.limits.values[resource]
    if new != 0 {
      let wanted: [Int] = try memory.words(2, at: new)
      guard UInt(bitPattern: wanted[0]) <= UInt(bitPattern: wanted[1]) else { throw .einval }
      guard UInt(bitPattern: wanted[1]) <= UInt(bitPattern: before[1]) else { throw .eperm }
      process.limits.values[resource] = wanted
      if resource == ResourceLimits.descriptors { process.descriptors.limit = wanted[0] }
    }
    try memory.storeIfWanted(Bytes(words: before), at: old)
  }

  private enum ProcessOption: Int {
    case setSignalAtParentsEnd = 1
    case isDumpable = 3
    case setDumpable = 4
    case setName = 15
    case getName = 16
    case setTimerSlack = 29
    case setNoNewPrivileges = 38
    case disableHugePages = 41
  }

  private func controlProcess(_ call: Call) throws(Errno) -> Int {
    let nameSize: Int = 16
    switch ProcessOption(rawValue: call.int(0)) {
    case .setName:
      current.name = try memory.rawString(at: call[1]).resized(to: nameSize - 1).text()
    case .getName:
      let name: Bytes = Bytes(current.name.utf8.prefix(nameSize - 1))
      try memory.store(name.resized(to: nameSize), at: call[1])
    case .setSignalAtParentsEnd: process.signalAtParentsEnd = call.int(1)
    case .isDumpable: return 1
    case .some: break
    case nil: throw lack("the option \(call.int(0)) of prctl", .einval, isListed: false)
    }
    return 0
  }
}
