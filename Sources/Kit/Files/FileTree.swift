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

  var text: String { String(decoding: name, as: UTF8.self) }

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

    func existing() throws(FileFailure) -> Inode {
      guard let inode else { throw .notFound }
      guard inode.isFolder || !endsInSlash else { throw .notFolder }
      return inode
    }
  }

  var names = OrderedMap<FolderEntry, Inode>()
  var contents = OrderedMap<Inode, FileContent>()
  private(set) var lastInode: Inode = .temporary

  init() {
    names[FolderEntry(folder: .root, name: Array("node".utf8))] = .home
    names[FolderEntry(folder: .root, name: Array("tmp".utf8))] = .temporary
  }

  subscript(file: Inode) -> FileContent {
    get { contents[file] ?? FileContent() }
    _modify { yield &contents[file, default: FileContent()] }
  }

  func entries(in folder: Inode) -> [FolderEntry] { names.keys.filter { $0.folder == folder } }

  func find(_ path: String) throws(FileFailure) -> Place {
    let slash = UInt8(ascii: "/")
    if path.isEmpty { throw .notFound }
    if path.utf8.contains(0) { throw .invalid }
    let isAbsolute = path.utf8.first == slash
    var place = Place(
      inode: isAbsolute ? .root : .home, folders: isAbsolute ? [] : [.root],
      endsInSlash: path.utf8.last == slash)
    for name in path.utf8.split(separator: slash) {
      guard let folder = place.inode else { throw .notFound }
      guard folder.isFolder else { throw .notFolder }
      guard name.count <= 255 else { throw .nameTooLong }
      place.entry = nil
      if name.elementsEqual("..".utf8) {
        place.inode = place.folders.popLast() ?? .root
      } else if !name.elementsEqual(".".utf8) {
        let entry = FolderEntry(folder: folder, name: Array(name))
        place.entry = entry
        place.inode = names[entry]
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
    case .sync, .failedSync, .powerLoss: break
    }
  }

  /// A path to an inode, for traces. Below the current folder, it is relative.
  func name(of inode: Inode) -> String {
    if inode == .home || inode == .root { return inode == .home ? "." : "/" }
    return names.first { $0.value == inode }.map { path(of: $0.key) } ?? "inode \(inode.number)"
  }

  func path(of entry: FolderEntry) -> String {
    var path = entry.text
    var folder = entry.folder
    // Bit rot can put a folder into itself.
    for _ in names where folder != .home {
      guard let parent = names.first(where: { $0.value == folder })?.key else {
        return (folder == .root ? "/" : "…/") + path
      }
      path = parent.text + "/" + path
      folder = parent.folder
    }
    return path
  }
}
