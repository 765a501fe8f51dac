/// The values of `getrlimit`.
struct ResourceLimits {
  static let maxDescriptors: Int = 1 << 20
  /// Some programs size their tables by the soft limit, so it is lower.
  static let usualDescriptors: Int = 16_384

  private var values: [Rlimit] = Resource.allCases.map {
    switch $0 {
    case .RLIMIT_STACK: Rlimit(rlim_cur: Layout.stackSize, rlim_max: RLIM_INFINITY)
    case .RLIMIT_NOFILE: Rlimit(rlim_cur: usualDescriptors, rlim_max: maxDescriptors)
    case .RLIMIT_NICE, .RLIMIT_RTPRIO: Rlimit()
    default: Rlimit(rlim_cur: RLIM_INFINITY, rlim_max: RLIM_INFINITY)
    }
  }

  subscript(resource: Resource) -> Rlimit {
    get { values[resource.rawValue] }
    set { values[resource.rawValue] = newValue }
  }

  /// Nil if there is no limit.
  func soft(_ resource: Resource) -> Int? {
    self[resource].rlim_cur < 0 ? nil : self[resource].rlim_cur
  }

  /// The size of the first thread's stack.
  var stackSize: Int {
    let wanted: Int = min(soft(.RLIMIT_STACK) ?? .max, Layout.maxStackSize)
    return max(wanted, 256 << 10).roundedUp(to: Layout.pageSize)
  }
}

extension Kernel {
  func sysGetrlimit(resource: Int, limit: Int) throws(Errno) -> Int {
    try sysPrlimit(pid: 0, resource: resource, new: 0, old: max(limit, 1))
  }

  func sysSetrlimit(resource: Int, limit: Int) throws(Errno) -> Int {
    try sysPrlimit(pid: 0, resource: resource, new: max(limit, 1), old: 0)
  }

  func sysPrlimit(pid: Int, resource number: Int, new: Int, old: Int) throws(Errno) -> Int {
    let target: GuestProcess = try findThread(pid).process
    guard let resource = Resource(rawValue: number) else { throw .einval }
    let before: Rlimit = target.limits[resource]
    if new != 0 {
      let wanted: Rlimit = try memory.load(at: new)
      let hard: UInt = UInt(bitPattern: wanted.rlim_max)
      guard UInt(bitPattern: wanted.rlim_cur) <= hard else { throw .einval }
      guard hard <= UInt(bitPattern: before.rlim_max) else { throw .eperm }
      target.limits[resource] = wanted
      if resource == .RLIMIT_NOFILE { target.descriptors.limit = wanted.rlim_cur }
      if resource == .RLIMIT_STACK { target.memory.growStack(to: target.limits.stackSize) }
    }
    return try memory.storeIfWanted(before.bytes, at: old)
  }

  /// Fails if the current process may not have this further memory.
  func requireAllowed(_ region: Region) throws(Errno) {
    if let limit = process.limits.soft(.RLIMIT_AS), memory.size + region.range.count > limit {
      throw .enomem
    }
    func isData(_ region: Region) -> Bool {
      region.isWritable && !region.isShared && !region.range.overlaps(memory.stack)
    }
    guard let limit = process.limits.soft(.RLIMIT_DATA), isData(region) else { return }
    if (memory.regions + [region]).filter(isData).reduce(0, { $0 + $1.range.count }) > limit {
      throw .enomem
    }
  }
}
