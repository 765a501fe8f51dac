import NocturneDeterminism
import NocturneMachine

/// A node's files and descriptors, from one start on.
@Canonical
package struct Volume: Canonical {
  /// The state that the duplicates of a descriptor share.
  @Canonical
  struct OpenFile: Canonical {
    let inode: Inode
    let flags: [FileCall.OpenFlag]
    var descriptors: [Int]
    var position = 0
    var lock: FileCall.Lock?
  }

  package let store: StoreID
  /// Whether the files need no store, and so meet none of its faults.
  private var isInMemory: Bool { store == Self.noStore }
  package static var noStore: StoreID { StoreID(.max) }
  private let crashKinds: CrashKinds
  private(set) var tree = FileTree()
  var openFiles: [OpenFile] = []
  var currentFolder = Inode.home
  /// Where `..` leads from each folder that was removed while it was in use.
  var formerParents = OrderedMap<Inode, Inode>()
  /// The latest listing of each folder. Its names keep their order, as on a real file system.
  var listings = OrderedMap<Inode, [FolderEntry]>()
  private var changes: [FileChange] = []

  package init(store: StoreID, crashKinds: CrashKinds) {
    self.store = store
    self.crashKinds = crashKinds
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
    var disk = Disk()
    for change in image + log where change.isValid { disk.apply(change.kind) }
    if crashKinds.hasPowerLoss, disk.canLoseChanges,
      afterPowerLoss ?? crashKinds.choosesPowerLoss(&context)
    {
      let loss = disk.choosePowerLoss(&context)
      context.log("files: power loss")
      context.logLines? += disk.describe(loss).map { "lost: " + $0 }
      disk.apply(.powerLoss(loss))
      changes.append(FileChange(kind: .powerLoss(loss)))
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
    openFiles = []
    currentFolder = .home
    formerParents = OrderedMap()
  }

  package mutating func perform<S>(_ call: FileCall, _ context: inout Context<S>)
    throws(FileFailure) -> FileResult
  {
    switch call {
    case .open(let path, let flags): return .number(try open(path, flags, &context))
    case .close(let descriptor): try close(descriptor)
    case .duplicate(let descriptor): return .number(try duplicate(descriptor))
    case .read(let descriptor, let count, let offset):
      return .bytes(try read(descriptor, count, at: offset))
    case .write(let descriptor, let bytes, let offset):
      try write(descriptor, bytes, at: offset, &context)
    case .writeMapped(let descriptor, let bytes, let offset):
      try write(descriptor, bytes, at: offset, isMapped: true, &context)
    case .seek(let descriptor, let distance, let origin):
      return .number(try seek(descriptor, by: distance, from: origin))
    case .truncate(let descriptor, let length): try truncate(descriptor, to: length, &context)
    case .sync(let descriptor): try make(.sync(openFiles[index(of: descriptor)].inode), &context)
    case .syncPart(let descriptor, let part): try sync(descriptor, part, &context)
    case .lock(let descriptor, let kind): try lock(descriptor, kind)
    case .status(let path): return status(of: try find(path).existing())
    case .statusOfOpen(let descriptor):
      return status(of: openFiles[try index(of: descriptor)].inode)
    case .list(let path): return .names(try list(path, &context))
    case .makeFolder(let path): _ = try create(at: find(path), isFolder: true, &context)
    case .removeFolder(let path): try remove(path, isFolder: true, &context)
    case .remove(let path): try remove(path, isFolder: false, &context)
    case .rename(let old, let new): try rename(find(old), to: find(new), &context)
    case .link(let old, let new): try link(find(old).existing(), as: find(new), &context)
    case .changeFolder(let path): try changeFolder(to: path)
    case .currentFolder: return .bytes(try pathOfCurrentFolder())
    }
    return .done
  }

  /// Makes a change, unless the store fails.
  mutating func make<S>(_ kind: FileChange.Kind, _ context: inout Context<S>) throws(FileFailure) {
    if isInMemory { return tree.apply(kind) }
    let change = FileChange(kind: kind)
    let outcome = context.outcomeOfWrite(to: store)
    let note = outcome == .stored ? "" : outcome == .failed ? ": EIO" : ": EIO, but it is done"
    context.log("files: " + change.description(in: tree) + note)
    if outcome != .failed {
      tree.apply(kind)
      changes.append(change)
    } else if case .sync(let inode) = kind {
      changes.append(FileChange(kind: .failedSync(inode)))
    } else if case .syncPart(let file, let start, let end, _) = kind {
      changes.append(FileChange(kind: .syncPart(file, start: start, end: end, hasFailed: true)))
    }
    if outcome != .stored { throw .inputOutput }
  }

  private func status(of inode: Inode) -> FileResult {
    .status(
      inode: inode.number, isFolder: inode.isFolder, length: tree[inode].length,
      links: tree.names.count { $0.value == inode })
  }
}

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
