import NocturneDeterminism

/// The identity of a file or a folder, whatever its names are.
@Canonical
struct Inode: Comparable, Canonical {
  let number: Int
  let isFolder: Bool

  static let root = Self(number: 1, isFolder: true)
  static let home = Self(number: 2, isFolder: true)
  static let temporary = Self(number: 3, isFolder: true)

  static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

/// A name in a folder. It is bytes, because Swift takes some different strings as equal.
@Canonical
struct FolderEntry: Comparable, Canonical {
  let folder: Inode
  let name: [UInt8]

  var text: String { FileName.text(of: name) }

  static func < (left: Self, right: Self) -> Bool {
    left.folder == right.folder
      ? left.name.lexicographicallyPrecedes(right.name) : left.folder < right.folder
  }
}

/// The names and the contents of all files.
@Canonical
struct FileTree: Canonical {
  /// The place that a path leads to.
  struct Place {
    /// Nil if the path is `/`, or ends in `.` or `..`.
    var entry: FolderEntry?
    /// Nil if nothing has this name.
    var inode: Inode?
    /// The folders above it, from the root on.
    var folders: [Inode]
    var endsInSlash: Bool
    /// Why nothing can have this name. Linux first checks the folders of all paths in a call.
    var obstacle: FileFailure?

    func existing() throws(FileFailure) -> Inode {
      guard let inode else { throw obstacle ?? .notFound }
      guard inode.isFolder || !endsInSlash else { throw .notFolder }
      return inode
    }
  }

  private static let homeEntry = FolderEntry(folder: .root, name: Array("node".utf8))

  var names = OrderedMap<FolderEntry, Inode>()
  var contents = OrderedMap<Inode, FileContent>()
  private(set) var lastInode: Inode = .temporary

  init() {
    names[Self.homeEntry] = .home
    names[FolderEntry(folder: .root, name: Array("tmp".utf8))] = .temporary
  }

  subscript(file: Inode) -> FileContent {
    get { contents[file] ?? FileContent() }
    _modify { yield &contents[file, default: FileContent()] }
  }

  func entries(in folder: Inode) -> [FolderEntry] { names.keys.filter { $0.folder == folder } }

  /// The first name of an inode. A folder has at most one.
  func entry(of inode: Inode) -> FolderEntry? {
    inode == .home ? Self.homeEntry : names.first { $0.value == inode }?.key
  }

  func isRemoved(_ inode: Inode) -> Bool { inode != .root && entry(of: inode) == nil }

  /// A relative path starts in the last of `start`. The others are the folders above that.
  func find(_ text: String, from start: [Inode] = [.root, .home]) throws(FileFailure) -> Place {
    let slash = UInt8(ascii: "/")
    let path = FileName.bytes(of: text)
    if path.isEmpty { throw .notFound }
    if path.contains(0) { throw .invalid }
    let start = path.first == slash ? [.root] : start
    var place = Place(
      inode: start.last, folders: start.dropLast(), endsInSlash: path.last == slash)
    for name in path.split(separator: slash) {
      guard let folder = place.inode else { throw place.obstacle ?? .notFound }
      guard folder.isFolder else { throw .notFolder }
      place.entry = nil
      if name.elementsEqual("..".utf8) {
        place.inode = place.folders.popLast() ?? .root
      } else if !name.elementsEqual(".".utf8) {
        if name.count > 255 { place.obstacle = .nameTooLong }
        if start.contains(folder), isRemoved(folder) { place.obstacle = .notFound }
        let entry = FolderEntry(folder: folder, name: Array(name))
        place.entry = entry
        place.inode = place.obstacle == nil ? names[entry] : nil
        place.folders.append(folder)
      }
    }
    return place
  }

  mutating func apply(_ change: NameChange) {
    if let old = change.old { names[old] = nil }
    if let new = change.new { names[new] = change.inode }
    lastInode = max(lastInode, change.inode)
  }

  mutating func apply(_ change: FileChange.Kind) {
    switch change {
    case .name(let change): apply(change)
    case .write(let file, let offset, let bytes): self[file].write(bytes, at: offset)
    case .resize(let file, let length): self[file].resize(to: length)
    case .stores(let stores): for store in stores { apply(store.write) }
    case .sync, .failedSync, .syncPart, .powerLoss: break
    }
  }

  /// A path to an inode, for traces. Below the home folder, it is relative.
  func name(of inode: Inode) -> String {
    if inode == .home || inode == .root { return inode == .home ? "." : "/" }
    return entry(of: inode).map(path(of:)) ?? "inode \(inode.number)"
  }

  func path(of entry: FolderEntry) -> String {
    var path = FileName.description(of: entry.name)
    var folder = entry.folder
    // Bit rot can put a folder into itself.
    for _ in names where folder != .home {
      guard let parent = self.entry(of: folder) else {
        return (folder == .root ? "/" : "…/") + path
      }
      path = FileName.description(of: parent.name) + "/" + path
      folder = parent.folder
    }
    return path
  }
}
