import NocturneDeterminism

/// The identity of a file or a folder, whatever its names are.
@Canonical
struct Inode: Comparable, Canonical {
  let number: Int
  let isFolder: Bool
  /// Whether it is in `/dev/shm`, and so never reaches the disk.
  var isInMemory = false

  static let memory = Self(number: 0, isFolder: true, isInMemory: true)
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

    var isInMemory: Bool { (entry?.folder ?? inode)?.isInMemory == true }

    func existing() throws(FileFailure) -> Inode {
      guard let inode else { throw obstacle ?? .notFound }
      guard inode.isFolder || !endsInSlash else { throw .notFolder }
      return inode
    }
  }

  private static let homeEntry = FolderEntry(folder: .root, name: Array("node".utf8))

  var names = OrderedMap<FolderEntry, Inode>()
  var contents = OrderedMap<Inode, FileContent>()
  private(set) var modes = OrderedMap<Inode, FileMode>()
  var times = OrderedMap<Inode, FileTimes>()
  var extents = OrderedMap<Inode, Extents>()
  private(set) var lastInode: Inode = .temporary

  init() {
    names[Self.homeEntry] = .home
    names[FolderEntry(folder: .root, name: Array("tmp".utf8))] = .temporary
  }

  subscript(file: Inode) -> FileContent {
    get { contents[file] ?? FileContent() }
    _modify { yield &contents[file, default: FileContent()] }
  }

  func entries(in folder: Inode) -> [FolderEntry] {
    let first = names.lowerBoundIndex(of: FolderEntry(folder: folder, name: []))
    return names.elements[first...].prefix { $0.key.folder == folder }.map(\.key)
  }

  func mode(of inode: Inode) -> FileMode { modes[inode] ?? FileMode(of: inode) }

  func require(_ right: FileMode.Right, on inode: Inode) throws(FileFailure) {
    if let mode = modes[inode], mode.bits & right.rawValue == 0 { throw .denied }
  }

  var usedBlocks: Int {
    extents.reduce(0) { $0 + ($1.key.isInMemory ? 0 : $1.value.blockCount) }
  }

  /// The first name of an inode. A folder has at most one.
  func entry(of inode: Inode) -> FolderEntry? {
    inode == .home ? Self.homeEntry : names.first { $0.value == inode }?.key
  }

  func isRemoved(_ inode: Inode) -> Bool { inode > .root && entry(of: inode) == nil }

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
      try require(.search, on: folder)
      place.entry = nil
      if name.elementsEqual("..".utf8) {
        place.inode = place.folders.popLast() ?? (folder.isInMemory ? .memory : .root)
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
    if let mode = change.mode { modes[change.inode] = mode }
    lastInode = max(lastInode, change.inode)
  }

  mutating func apply(_ change: FileChange) {
    if let time = change.time { stamp(change.kind, at: time) }
    switch change.kind {
    case .name(let change):
      apply(change)
      // A new folder takes one block.
      if change.inode.isFolder, change.old == nil, change.new != nil {
        extents[change.inode, default: Extents()].add(0..<Extents.blockSize)
      }
    case .write(let file, let offset, let bytes):
      self[file].write(bytes, at: offset)
      extents[file, default: Extents()].add(offset..<offset + bytes.count)
    case .resize(let file, let length):
      if length <= self[file].length { extents[file]?.truncate(to: length) }
      self[file].resize(to: length)
    case .allocate(let file, let start, let end): extents[file, default: Extents()].add(start..<end)
    case .times, .sync, .failedSync, .syncPart, .syncAll, .powerLoss: break
    }
  }

  private mutating func stamp(_ change: FileChange.Kind, at time: Int) {
    func touch(_ inode: Inode, accessed: Int? = nil, modified: Int?) {
      let old = times[inode]
      times[inode] = FileTimes(
        accessed: accessed ?? old?.accessed, modified: modified ?? old?.modified, changed: time)
    }
    switch change {
    case .name(let change):
      let birth = change.inode > lastInode ? time : nil
      touch(change.inode, accessed: birth, modified: birth)
      for entry in change.entries { touch(entry.folder, modified: time) }
    case .write(let file, _, _), .resize(let file, _): touch(file, modified: time)
    case .times(let inode, let accessed, let modified):
      touch(inode, accessed: accessed, modified: modified)
    case .allocate, .sync, .failedSync, .syncPart, .syncAll, .powerLoss: break
    }
  }

  mutating func forget(where isGone: (Inode) -> Bool) {
    contents.removeAll { isGone($0.key) }
    modes.removeAll { isGone($0.key) }
    times.removeAll { isGone($0.key) }
    extents.removeAll { isGone($0.key) }
  }

  /// Frees all to which no path leads.
  mutating func forgetUnreachable() {
    var reached = PagedMap<Inode, Bool>()
    var pending: [Inode] = [.root, .memory]
    while let inode = pending.popLast() {
      if reached[inode] != nil { continue }
      reached[inode] = true
      pending += entries(in: inode).compactMap { names[$0] }
    }
    names.removeAll { reached[$0.key.folder] == nil }
    forget { reached[$0] == nil }
  }

  /// A path to an inode, for traces. Below the home folder, it is relative.
  func name(of inode: Inode) -> String {
    if inode == .home || inode == .root { return inode == .home ? "." : "/" }
    if inode == .memory { return Volume.memoryFolder }
    return entry(of: inode).map(path(of:)) ?? "inode \(inode.number)"
  }

  func path(of entry: FolderEntry) -> String {
    var path = FileName.description(of: entry.name)
    var folder = entry.folder
    // Bit rot can put a folder into itself.
    for _ in names where folder != .home {
      guard let parent = self.entry(of: folder) else {
        return (folder == .root ? "" : folder == .memory ? Volume.memoryFolder : "…") + "/" + path
      }
      path = FileName.description(of: parent.name) + "/" + path
      folder = parent.folder
    }
    return path
  }
}
