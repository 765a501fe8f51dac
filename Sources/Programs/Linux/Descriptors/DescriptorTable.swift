/// The descriptors of a process.
struct DescriptorTable {
  struct Entry {
    let file: OpenFile
    var closesOnExec: Bool
  }

  private(set) var entries: [Entry?] = []
  var limit: Int = ResourceLimits.usualDescriptors
  /// No descriptor below it is free.
  private var firstFree: Int = 0

  var files: [OpenFile] { entries.compactMap { $0?.file } }

  subscript(descriptor: Int) -> Entry? {
    entries.indices.contains(descriptor) ? entries[descriptor] : nil
  }

  /// Gives a file the lowest free descriptor from `first` on.
  mutating func add(_ file: OpenFile, closesOnExec: Bool = false, from first: Int = 0)
    throws(Errno) -> Int
  {
    let descriptor: Int = try requireRoom(from: first)
    entries += repeatElement(nil, count: max(descriptor + 1 - entries.count, 0))
    entries[descriptor] = Entry(file: file, closesOnExec: closesOnExec)
    file.retain()
    return descriptor
  }

  /// Returns the descriptor that a new file would get.
  @discardableResult
  mutating func requireRoom(from first: Int = 0) throws(Errno) -> Int {
    while self[firstFree] != nil { firstFree += 1 }
    var descriptor: Int = max(first, firstFree)
    while self[descriptor] != nil { descriptor += 1 }
    guard descriptor < limit else { throw .emfile }
    return descriptor
  }

  /// The caller must release the file.
  mutating func remove(_ descriptor: Int) -> OpenFile? {
    guard self[descriptor] != nil else { return nil }
    firstFree = min(firstFree, descriptor)
    return entries[descriptor].take()?.file
  }

  mutating func setClosesOnExec(_ descriptor: Int, _ closes: Bool) {
    entries[descriptor]?.closesOnExec = closes
  }

  /// The table of a child of `fork`.
  func duplicate() -> DescriptorTable {
    for file in files { file.retain() }
    return self
  }
}

extension Kernel {
  /// The file of a descriptor, even if that has only `O_PATH`.
  func anyFile(_ descriptor: Int) throws(Errno) -> OpenFile {
    guard let entry = process.descriptors[descriptor] else { throw .ebadf }
    return entry.file
  }

  func file(_ descriptor: Int) throws(Errno) -> OpenFile {
    let file: OpenFile = try anyFile(descriptor)
    guard !file.flags.has(O_PATH) else { throw .ebadf }
    return file
  }

  func file<Kind: OpenFile>(_ descriptor: Int, as _: Kind.Type, else error: Errno = .einval)
    throws(Errno) -> Kind
  {
    guard let file = try file(descriptor) as? Kind else { throw error }
    return file
  }

  /// The file of a call that may wait. As on Linux, it stays open until the call ends.
  func heldFile(_ descriptor: Int) throws(Errno) -> OpenFile {
    if let file = attempt.file { return file }
    let file: OpenFile = try file(descriptor)
    file.retain()
    attempt.file = file
    return file
  }

  /// Gives a new file a descriptor, or else closes it.
  func install(_ file: OpenFile, flags: Int) throws(Errno) -> Int {
    try file.whileRetained { () throws(Errno) in
      try process.descriptors.add(file, closesOnExec: flags.has(O_CLOEXEC))
    }
  }

  /// Gives two new files their descriptors, and stores those.
  func install(pair: [OpenFile], flags: Int, at address: Int) throws(Errno) -> Int {
    try memory.store(Bytes(zeros: 8), at: address)
    let first: Int = try install(pair[0], flags: flags)
    do {
      return try memory.store(Bytes([first, install(pair[1], flags: flags)], size: 4), at: address)
    } catch {
      close(first, of: process)
      throw error
    }
  }

  func close(_ descriptor: Int, of owner: GuestProcess) {
    guard let file = owner.descriptors.remove(descriptor) else { return }
    // POSIX ends all locks of a process on a file when any of its descriptors closes.
    if !file.flags.has(O_PATH) { unlockAll(of: owner, on: file) }
    file.release()
  }

  func closeDescriptors(
    of owner: GuestProcess, where isClosed: (_ descriptor: Int, _ closesOnExec: Bool) -> Bool
  ) {
    for (descriptor, entry) in owner.descriptors.entries.enumerated() {
      if let entry, isClosed(descriptor, entry.closesOnExec) { close(descriptor, of: owner) }
    }
  }
}
