import NocturneKit

/// The pages of a file on the node's disk, while some process has mapped it.
///
/// On Linux, a store to a shared mapping is in the page cache at once, and survives the process.
/// Here, the stores go to the engine before each call on a file, and before each rest. The first
/// store to a page faults, so a page that has had none costs nothing; see ``StoreWatch``.
final class MappedCopy {
  let inode: Int
  let pages: any MemoryFile
  /// Each mapping keeps its open file, and so its lock.
  fileprivate var holders: [(source: MappedSource, file: DiskFile, canStore: Bool)] = []
  /// The bytes that the engine has of each page that has had a store, by the page's offset.
  fileprivate var oldPages: [Int: Bytes] = [:]

  init(of file: DiskFile) throws(Errno) {
    let status: FileStatus = try file.status()
    guard status.kind == .file else { throw .enodev }
    guard status.space ?? 0 <= file.kernel.machine.memorySize else {
      throw file.kernel.lack("a mapping of so large a file", .enomem)
    }
    inode = status.inode
    pages = try file.kernel.hardware.makeMemoryFile()
    load(from: file)
  }

  /// Takes the content that the engine has.
  func load(from file: DiskFile) {
    guard let status = try? file.status() else { return }
    let isNew: Bool = pages.size == 0
    pages.resize(to: status.size)
    for offset in stride(from: 0, to: status.space == 0 ? 0 : status.size, by: Kernel.maxTransfer) {
      let call: [JSON] = [JSON("mread"), file.handle, JSON(Kernel.maxTransfer), JSON(offset)]
      let bytes: Bytes = file.kernel.askDisk(call).value.bytesValue
      if !isNew || bytes.contains(where: { $0 != 0 }) { pages.write(bytes, at: offset) }
    }
  }

  /// Call it before the file grows. A store past its end, in its last page, never becomes its data.
  func clearTail(upTo length: Int) {
    let count: Int = min(length, pages.size.roundedUp(to: Layout.pageSize)) - pages.size
    if count > 0 { pages.write(Bytes(zeros: count), at: pages.size) }
  }

  /// A file through which the stores go; nil while no mapping can have any.
  var writer: DiskFile? { holders.first(where: \.canStore)?.file }

  func hold(_ file: DiskFile, for source: MappedSource, isShared: Bool) {
    file.retain()
    holders.append((source, file, isShared && file.isWritable))
  }

  /// Call it before the first store to a page.
  func noteStore(toPageAt offset: Int) {
    if oldPages[offset] == nil { oldPages[offset] = pages.read(Layout.pageSize, at: offset) }
  }

  /// Returns whether there were any.
  fileprivate func sendStores() -> Bool {
    defer { oldPages = [:] }
    guard let writer else { return false }
    var runs: [(offset: Int, bytes: Bytes)] = []
    for (offset, old) in oldPages.sorted(by: { $0.key < $1.key }) {
      let new: Bytes = pages.read(Layout.pageSize, at: offset)
      // After a failed sync, only a store brings a page to the disk, even if it changes nothing.
      let part: Range<Int> = writer.kernel.disk.hasHadIOError ? new.indices : new.change(from: old)
      if part.isEmpty { continue }
      let start: Int = offset + part.lowerBound
      if let last = runs.indices.last, runs[last].offset + runs[last].bytes.count == start,
        runs[last].bytes.count < Kernel.maxTransfer
      {
        runs[last].bytes += new[part]
      } else {
        runs.append((start, Bytes(new[part])))
      }
    }
    for (offset, bytes) in runs {
      writer.kernel.askDisk([JSON("store"), writer.handle, JSON(bytes: bytes), JSON(offset)])
    }
    return !runs.isEmpty
  }
}

extension [UInt8] {
  /// The bytes from the first to the last one that differ.
  fileprivate func change(from old: Bytes) -> Range<Int> {
    guard count == old.count else { return indices }
    if self == old { return 0..<0 }
    let first: Int = indices.first { self[$0] != old[$0] } ?? 0
    return first..<(indices.last { self[$0] != old[$0] } ?? 0) + 1
  }
}

extension Kernel {
  /// Returns whether there were any.
  @discardableResult
  func sendMappedStores() -> Bool {
    let changed: [MappedCopy] = disk.copies.filter { !$0.oldPages.isEmpty }
    let count: Int = changed.count { $0.sendStores() }
    if count > 0 {
      engine.report(lack: "crashes between mapped stores that no system call separates")
    }
    if !changed.isEmpty {
      for process in processes where !process.memory.watch.openPages.isEmpty {
        process.memory.watch.renew()
      }
    }
    if disk.mayHaveUnusedCopies, !disk.copies.isEmpty { dropUnusedCopies() }
    return count > 0
  }

  /// Now and then, lets a call after a store take time, so that a crash can come before the next.
  ///
  /// After each look, the next stores fault again. So the looks become ever rarer.
  func mayRestAfterStores() {
    guard disk.copies.contains(where: { !$0.oldPages.isEmpty }),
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
