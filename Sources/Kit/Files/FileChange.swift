import NocturneDeterminism

/// A record of a file system's log. To apply it twice in a row is the same as to apply it once.
@Canonical
public struct FileChange: Canonical {
  @Canonical
  enum Kind: Canonical {
    case name(NameChange)
    case write(Inode, offset: Int, bytes: [UInt8])
    case resize(Inode, length: Int)
    case sync(Inode)
    case failedSync(Inode)
    case powerLoss(PowerLoss)
    case syncPart(Inode, start: Int, end: Int, hasFailed: Bool)
    /// Stores to mapped files, which the disk writes together.
    case stores([Store])
  }

  @Canonical
  struct Store: Canonical {
    let file: Inode
    let offset: Int
    let bytes: [UInt8]

    var write: Kind { .write(file, offset: offset, bytes: bytes) }
  }

  let kind: Kind

  /// Whether its numbers are in range. Bit rot can change them.
  var isValid: Bool {
    let numbers =
      switch kind {
      case .write(_, let number, _), .resize(_, let number): [number]
      case .name(let change): [change.inode.number]
      case .sync, .failedSync: [Int]()
      case .syncPart(_, let start, let end, _): [start, end &- start]
      case .stores(let stores): stores.map(\.offset)
      case .powerLoss(let loss): [loss.keptNames] + loss.files.values.map(\.length)
      }
    return numbers.allSatisfy((0...FileContent.maxLength).contains)
  }

  /// The text for a trace. `tree` is the state before the change.
  func description(in tree: FileTree) -> String {
    switch kind {
    case .name(let change): change.description(in: tree)
    case .write(let file, let offset, let bytes):
      "write bytes \(offset)..<\(offset + bytes.count) of '\(tree.name(of: file))'"
    case .resize(let file, let length): "set the length of '\(tree.name(of: file))' to \(length)"
    case .sync(let inode), .failedSync(let inode): "sync '\(tree.name(of: inode))'"
    case .syncPart(let file, let start, let end, _):
      "sync bytes \(start)..<\(end) of '\(tree.name(of: file))'"
    case .stores: "write mapped pages"
    case .powerLoss: "power loss"
    }
  }
}

extension FileChange {
  /// Makes one change of several writes, so that they need the disk only once.
  package init(joining writes: [FileChange]) {
    let stores: [Store] = writes.flatMap { change -> [Store] in
      switch change.kind {
      case .write(let file, let offset, let bytes):
        [Store(file: file, offset: offset, bytes: bytes)]
      case .stores(let stores): stores
      default: preconditionFailure("only writes can be joined")
      }
    }
    self.init(kind: .stores(stores))
  }
}

/// The creation, renaming or removal of a name. It survives a crash whole or not at all.
@Canonical
struct NameChange: Canonical {
  let inode: Inode
  var old: FolderEntry?
  var new: FolderEntry?

  func concerns(_ other: Inode) -> Bool { [inode, old?.folder, new?.folder].contains(other) }

  func description(in tree: FileTree) -> String {
    (old == nil ? "create " : new == nil ? "remove " : "rename ")
      + [old, new].compactMap { $0.map { "'\(tree.path(of: $0))'" } }.joined(separator: " to ")
  }
}

/// The unsynced changes that survive a power loss.
@Canonical
struct PowerLoss: Canonical {
  @Canonical
  struct File: Canonical {
    var length: Int
    /// The number of the file's first edits that can survive.
    var edits: Int
    /// For each sector, the number of its first writes that survive.
    var writes = OrderedMap<Int, Int>()
  }

  /// The number of the first changes of names that survive.
  var keptNames: Int
  var files = OrderedMap<Inode, File>()
}
