import NocturneKit

/// The pages of a file on the node's disk, while some process has mapped it.
///
/// On Linux, a store to a shared mapping is in the page cache at once, and survives the process.
/// Here, the stores go to the engine before each call on a file, and before each rest.
final class MappedCopy {
  let inode: Int
  let pages: any MemoryFile
  /// The content that the engine has.
  private let known: any MemoryFile
  /// Each mapping keeps its open file, and so its lock.
  fileprivate var holders: [(source: MappedSource, file: DiskFile, canStore: Bool)] = []

  /// The offsets of the pages that have had a store, whatever their bytes; see ``StoreWatch``.
  var storedPages: Set<Int> = []

  /// It reads the file at one instant, so that no other thread can change it meanwhile.
  init(of file: DiskFile) throws(Errno) {
    let kernel: Kernel = file.kernel
    try kernel.awaitDisk()
    inode = file.inode
    pages = try kernel.hardware.makeMemoryFile()
    known = try kernel.hardware.makeMemoryFile()
    let status: JSON = try kernel.askDisk([JSON("fstat"), file.handle]).result()
    guard status["folder"]?.boolean == false else { throw .enodev }
    let size: Int = status["size"]?.int ?? 0
    guard size <= kernel.machine.memorySize else {
      throw kernel.lack("a mapping of so large a file", .enomem)
    }
    resize(to: size)
    for offset in stride(from: 0, to: size, by: Kernel.maxTransfer) {
      let call: [JSON] = [JSON("read"), file.handle, JSON(Kernel.maxTransfer), JSON(offset)]
      let bytes: Bytes = try kernel.askDisk(call).result().bytesValue
      if bytes.contains(where: { $0 != 0 }) { follow(bytes, at: offset) }
    }
  }

  /// A file through which the stores go; nil while no mapping can have any.
  var writer: DiskFile? { holders.first(where: \.canStore)?.file }

  func hold(_ file: DiskFile, for source: MappedSource, isShared: Bool) {
    file.retain()
    holders.append((source, file, isShared && file.isWritable))
  }

  /// Repeats a write that the engine has made.
  func follow(_ bytes: Bytes, at offset: Int) {
    pages.write(bytes, at: offset)
    known.write(bytes, at: offset)
  }

  func resize(to size: Int) {
    pages.resize(to: size)
    known.resize(to: size)
  }

  /// Returns whether there were any.
  fileprivate func sendStores() -> Bool {
    guard let writer else { return false }
    var changes: [Range<Int>] = pages.differences(from: known)
    for start in storedPages.sorted() where !changes.contains(where: { $0.contains(start) }) {
      changes.append((start..<start + Layout.pageSize).clamped(to: 0..<pages.size))
    }
    storedPages = []
    for change in changes {
      for offset in stride(from: change.lowerBound, to: change.upperBound, by: Kernel.maxTransfer) {
        let bytes: Bytes = pages.read(
          min(change.upperBound - offset, Kernel.maxTransfer), at: offset)
        writer.kernel.askDisk([JSON("mwrite"), writer.handle, JSON(bytes: bytes), JSON(offset)])
        known.write(bytes, at: offset)
      }
    }
    return !changes.isEmpty
  }
}

extension Kernel {
  /// Returns whether there were any.
  @discardableResult
  func sendMappedStores() -> Bool {
    let count: Int = disk.copies.count { $0.sendStores() }
    if count > 0 {
      engine.report(lack: "crashes between mapped stores that no system call separates")
      for process in processes { process.memory.watch.renew() }
    }
    if disk.mayHaveUnusedCopies, !disk.copies.isEmpty { dropUnusedCopies() }
    return count > 0
  }

  /// Now and then, lets a call after a store take time, so that a crash can come before the next.
  ///
  /// Each look compares whole files. So the looks become ever rarer.
  func mayRestAfterStores() {
    guard disk.copies.contains(where: { $0.writer != nil }),
      scheduler.draw(below: 2 + disk.looks) == 0
    else { return }
    disk.looks += 1
    if sendMappedStores() { current.nap(until: deadline(after: Scheduler.firstNap)) }
  }

  private func dropUnusedCopies() {
    disk.mayHaveUnusedCopies = false
    let sources: [MappedSource] = processes.flatMap(\.memory.regions).compactMap(\.source)
    let used: Set<ObjectIdentifier> = Set(sources.map(ObjectIdentifier.init))
    for copy in disk.copies {
      let ended = copy.holders.filter { !used.contains(ObjectIdentifier($0.source)) }
      copy.holders.removeAll { !used.contains(ObjectIdentifier($0.source)) }
      for holder in ended { holder.file.release() }
    }
    disk.copies.removeAll { copy in !sources.contains { $0.copy === copy } }
  }
}
