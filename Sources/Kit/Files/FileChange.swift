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
    case syncAll
    case allocate(Inode, start: Int, end: Int)
    /// A time of nil stays as it is.
    case times(Inode, accessed: Int?, modified: Int?)
  }

  let kind: Kind
  /// In nanoseconds since 1970; nil if the node's files have no times.
  var time: Int?

  /// Whether it only reaches the page cache, and so is quick. A sync waits for the disk.
  package var isCached: Bool {
    switch kind {
    case .sync, .failedSync, .syncPart, .syncAll: false
    case .name, .write, .resize, .allocate, .times, .powerLoss: true
    }
  }

  /// Whether its numbers are in range. Bit rot can change them.
  var isValid: Bool {
    let numbers =
      switch kind {
      case .write(_, let number, _), .resize(_, let number): [number]
      case .name(let change): [change.inode.number]
      case .sync, .failedSync, .syncAll, .times: [Int]()
      case .syncPart(_, let start, let end, _), .allocate(_, let start, let end):
        [start, end &- start]
      case .powerLoss(let loss): [loss.keptNames] + loss.files.values.map(\.length)
      }
    return numbers.allSatisfy((0...FileContent.maxLength).contains)
  }
}

extension FileChange.Kind {
  /// Nil if it concerns the whole disk.
  var inode: Inode? {
    switch self {
    case .name(let change): change.inode
    case .write(let inode, _, _), .resize(let inode, _), .sync(let inode), .failedSync(let inode),
      .syncPart(let inode, _, _, _), .allocate(let inode, _, _), .times(let inode, _, _):
      inode
    case .syncAll, .powerLoss: nil
    }
  }

  /// The text for a trace. `tree` is the state before the change.
  func description(in tree: FileTree) -> String {
    var name: String { inode.map { "'\(tree.name(of: $0))'" } ?? "" }
    return switch self {
    case .name(let change): change.description(in: tree)
    case .write(_, let offset, let bytes):
      "write bytes \(offset)..<\(offset + bytes.count) of \(name)"
    case .resize(_, let length): "set the length of \(name) to \(length)"
    case .allocate(_, let start, let end): "reserve bytes \(start)..<\(end) of \(name)"
    case .times: "set the times of \(name)"
    case .sync, .failedSync: "sync \(name)"
    case .syncPart(_, let start, let end, _): "sync bytes \(start)..<\(end) of \(name)"
    case .syncAll: "sync all files"
    case .powerLoss: "power loss"
    }
  }
}

/// The creation, renaming or removal of a name, or a new mode. It survives a crash whole or not at
/// all.
@Canonical
struct NameChange: Canonical {
  let inode: Inode
  var old: FolderEntry?
  var new: FolderEntry?
  var mode: FileMode?

  var entries: [FolderEntry] { [old, new].compactMap(\.self) }
  /// Whether it renames or removes a folder.
  fileprivate var movesFolder: Bool { inode.isFolder && old != nil }

  func description(in tree: FileTree) -> String {
    if entries.isEmpty { return "set the mode of '\(tree.name(of: inode))'" }
    return (old == nil ? "create " : new == nil ? "remove " : "rename ")
      + entries.map { "'\(tree.path(of: $0))'" }.joined(separator: " to ")
  }
}

extension NameChange {
  /// What some changes have touched.
  ///
  /// On any file system, a change survives only with the earlier ones of the same names, and with
  /// the creation and the earlier modes of its file. A folder is moved or removed only with all
  /// earlier changes, because the tree could otherwise lose its files.
  struct Traces {
    private var entries = OrderedMap<FolderEntry, Bool>()
    /// For each file, whether one of the changes has given it a mode.
    private var setsMode = OrderedMap<Inode, Bool>()
    private var movesFolder = false

    mutating func add(_ change: NameChange) {
      movesFolder = movesFolder || change.movesFolder
      for entry in change.entries { entries[entry] = true }
      setsMode[change.inode] = change.mode != nil || setsMode[change.inode] == true
    }

    /// Whether one of these later changes needs an earlier one.
    func hasSuccessor(of earlier: NameChange) -> Bool {
      movesFolder || sharesName(with: earlier)
        || earlier.mode != nil && setsMode[earlier.inode] != nil
    }

    /// Whether a later change needs one of these.
    func hasPredecessor(of later: NameChange) -> Bool {
      sharesName(with: later) || setsMode[later.inode] == true
        || later.movesFolder && !setsMode.isEmpty
    }

    private func sharesName(with change: NameChange) -> Bool {
      change.entries.contains { entries[$0] != nil }
    }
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
  /// The positions of those among them that are lost all the same, as POSIX allows.
  var skippedNames: [Int] = []
  var files = OrderedMap<Inode, File>()

  func keepsName(at position: Int) -> Bool {
    position < keptNames && !skippedNames.contains(position)
  }
}
