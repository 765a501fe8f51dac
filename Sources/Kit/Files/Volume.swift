import NocturneDeterminism
import NocturneMachine

/// A node's files and descriptors, from one start on.
@Canonical
package struct Volume: Canonical {
  /// The folder whose files are in memory.
  static var memoryFolder: String { "/dev/shm" }

  package let store: StoreID
  /// Whether the files need no store, and so meet none of its faults.
  var isInMemory: Bool { store == Self.noStore }
  package static var noStore: StoreID { StoreID(.max) }
  private let crashKinds: CrashKinds
  private let fileSystem: FileSystemRules
  var tree = FileTree()
  var openFiles = OpenFiles()
  var currentFolder = Inode.home
  /// Where `..` leads from each folder that was removed while it was in use.
  var formerParents = OrderedMap<Inode, Inode>()
  /// The latest listing of each folder. Its names keep their order, as on a real file system.
  var listings = OrderedMap<Inode, [FolderEntry]>()
  /// The time of the next changes, in nanoseconds since 1970; nil if the files have no times.
  package var now: Int?
  private var changes: [FileChange] = []

  package init(store: StoreID, crashKinds: CrashKinds, _ fileSystem: FileSystemRules = .ext4) {
    self.store = store
    self.crashKinds = crashKinds
    self.fileSystem = fileSystem
  }

  /// Removes the new changes. Each must reach the store before any later effect of the node.
  package mutating func takeChanges() -> [FileChange] {
    defer { changes = [] }
    return changes
  }

  /// Starts from a store's records.
  ///
  /// `image` has the files that the node has had from the beginning. If nothing has seen the last
  /// crash, `afterPowerLoss` is nil, and the kind of crash is chosen.
  package mutating func mount<S>(
    _ log: [FileChange], on image: [FileChange] = [], afterPowerLoss: Bool? = nil,
    _ context: inout Context<S>
  ) {
    var disk = Disk(fileSystem)
    for change in image + log where change.isValid { disk.apply(change) }
    if crashKinds.hasPowerLoss, disk.canLoseChanges,
      afterPowerLoss ?? crashKinds.choosesPowerLoss(&context)
    {
      let loss = disk.choosePowerLoss(&context)
      context.log("files: power loss")
      context.logLines? += disk.describe(loss).map { "lost: " + $0 }
      let change = FileChange(kind: .powerLoss(loss))
      disk.apply(change)
      changes.append(change)
    } else if !log.isEmpty {
      context.log(
        crashKinds.hasPowerLoss && !disk.canLoseChanges
          ? "files: all was synced, so neither a process crash nor a power loss loses anything"
          : "files: process crash, which keeps the page cache")
    }
    tree = disk.cache
    closeAll()
    listings = OrderedMap()
  }

  /// Closes all descriptors and leaves the current folder, because their process has ended.
  package mutating func closeAll() {
    openFiles = OpenFiles()
    currentFolder = .home
    tree.forgetUnreachable()
    formerParents = OrderedMap()
  }

  package mutating func perform<S>(_ call: FileCall, _ context: inout Context<S>)
    throws(FileFailure) -> FileResult
  {
    switch call {
    case .open(let path, let flags): return .number(try open(path, flags, &context))
    case .close(let descriptor): try close(descriptor)
    case .duplicate(let descriptor):
      guard let new = openFiles.duplicate(descriptor) else { throw .badDescriptor }
      return .number(new)
    case .read(let descriptor, let count, let offset):
      return .bytes(try read(descriptor, count, at: offset, mayFail: true, &context))
    case .readMapped(let descriptor, let count, let offset):
      return .bytes(try read(descriptor, count, at: offset, mayFail: false, &context))
    case .write(let descriptor, let bytes, let offset):
      let count = try write(descriptor, bytes, at: offset, &context)
      if count < bytes.count { return .number(count) }
    case .writeMapped(let descriptor, let bytes, let offset):
      try store(bytes, in: descriptor, at: offset, mayFail: true, &context)
    case .seek(let descriptor, let distance, let origin):
      return .number(try seek(descriptor, by: distance, from: origin))
    case .truncate(let descriptor, let length): try truncate(descriptor, to: length, &context)
    case .allocate(let descriptor, let range): try allocate(descriptor, range, &context)
    case .sync(let descriptor): try sync(descriptor, nil, &context)
    case .syncPart(let descriptor, let part): try sync(descriptor, part, &context)
    case .lock(let descriptor, let kind): try lock(descriptor, kind)
    case .status(let path): return FileResult(try status(at: path))
    case .statusOfOpen(let descriptor): return FileResult(try status(ofOpen: descriptor))
    case .list(let path): return .names(try list(find(path).existing(), &context).map(\.text))
    case .makeFolder(let path): _ = try create(at: find(path), isFolder: true, &context)
    case .removeFolder(let path): try remove(path, isFolder: true, &context)
    case .remove(let path): try remove(path, isFolder: false, &context)
    case .rename(let old, let new): try rename(find(old), to: find(new), &context)
    case .link(let old, let new): try link(find(old).existing(), as: find(new), &context)
    case .changeFolder(let path): try changeFolder(to: path)
    case .currentFolder: return .bytes(try path(of: currentFolder))
    case .space: return .space(all: allBlocks(context), free: freeBlocks(context))
    }
    return .done
  }

  /// Makes a change, unless the store fails.
  mutating func make<S>(
    _ kind: FileChange.Kind, mayFail: Bool = true, _ context: inout Context<S>
  ) throws(FileFailure) {
    let change = FileChange(kind: kind, time: now)
    if isInMemory { return tree.apply(change) }
    let isOnDisk = kind.inode?.isInMemory != true
    guard isOnDisk || change.isCached else { return }
    let outcome = mayFail && isOnDisk ? context.outcomeOfWrite(to: store) : .stored
    let note = outcome == .stored ? "" : outcome == .failed ? ": EIO" : ": EIO, but it is done"
    context.log("files: " + kind.description(in: tree) + note)
    if outcome != .failed {
      tree.apply(change)
      changes.append(change)
    } else if case .sync(let inode) = kind {
      changes.append(FileChange(kind: .failedSync(inode)))
    } else if case .syncPart(let file, let start, let end, _) = kind {
      changes.append(FileChange(kind: .syncPart(file, start: start, end: end, hasFailed: true)))
    }
    if outcome != .stored { throw .inputOutput }
  }

  /// Whether a fault of the store fails a read, or finds no space for a write.
  func meetsFault<S>(_ access: StoreAccess, _ context: inout Context<S>) -> Bool {
    !isInMemory && context.isRefused(access, by: store)
  }
}

extension FileResult {
  fileprivate init(_ status: InodeStatus) {
    self = .status(
      inode: status.number, isFolder: status.mode.kind == .folder, length: status.length,
      links: status.links)
  }
}

/// The rules by which changes of names reach the disk.
package enum FileSystemRules: UInt8, CaseIterable, Canonical { case ext4, posix }

/// The kinds of crash that a fault model allows.
@Canonical
package struct CrashKinds: Canonical {
  let hasProcessCrashes: Bool
  let hasPowerLoss: Bool

  package init(hasProcessCrashes: Bool, hasPowerLoss: Bool) {
    self.hasProcessCrashes = hasProcessCrashes
    self.hasPowerLoss = hasPowerLoss
  }

  package func choosesPowerLoss<S>(_ context: inout Context<S>) -> Bool {
    hasPowerLoss && (!hasProcessCrashes || context.choose(weights: [1, 2]) == 1)
  }
}
