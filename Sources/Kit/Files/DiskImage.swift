import NocturneDeterminism

/// The files that a node has before its first start. They are all synced.
package struct DiskImage: Sendable {
  package private(set) var changes: [FileChange] = []
  private var tree = FileTree()

  package init() {}

  /// Adds a file, or replaces its bytes. It also adds the folders in the path; with a slash at
  /// the end, only those.
  package mutating func add(_ bytes: [UInt8], at path: String) throws(FileFailure) {
    for slash in path.indices.dropFirst() where path[slash] == "/" {
      let place = try tree.find(String(path[..<slash]))
      if place.inode == nil { _ = try create(at: place, isFolder: true) }
    }
    let place = try tree.find(path)
    if place.endsInSlash, bytes.isEmpty { return }
    if let old = place.inode, !old.isFolder {
      changes.append(FileChange(kind: .resize(old, length: 0)))
    }
    let file =
      try place.inode?.isFolder == false ? place.existing() : create(at: place, isFolder: false)
    changes += [.write(file, offset: 0, bytes: bytes), .sync(file)].map(FileChange.init(kind:))
  }

  /// Gives a file another name, in a folder that exists.
  package mutating func link(_ file: String, as path: String) throws(FileFailure) {
    try name(tree.find(file).existing(), at: tree.find(path))
  }

  private mutating func create(at place: FileTree.Place, isFolder: Bool) throws(FileFailure)
    -> Inode
  {
    let inode = Inode(number: tree.lastInode.number + 1, isFolder: isFolder)
    try name(inode, at: place)
    return inode
  }

  private mutating func name(_ inode: Inode, at place: FileTree.Place) throws(FileFailure) {
    if let obstacle = place.obstacle { throw obstacle }
    guard place.inode == nil else { throw .exists }
    let change = NameChange(inode: inode, new: place.entry)
    tree.apply(change)
    changes.append(FileChange(kind: .name(change)))
  }
}

extension Volume {
  /// Returns all files by their paths from `/`; nil if they have more than `maxBytes`.
  ///
  /// The path of a folder ends in a slash.
  package func allFiles(maxBytes: Int) -> [(path: String, bytes: [UInt8])]? {
    var files: [(path: String, bytes: [UInt8])] = []
    var pending = [("/", Inode.root)]
    var room = maxBytes
    var names = tree.names
    while let (path, inode) = pending.popLast() {
      room -= tree[inode].length
      if room < 0 { return nil }
      files.append((path, tree[inode].read(0..<tree[inode].length)))
      // Bit rot can make a cycle, or a name that leads out of its folder.
      for entry in tree.entries(in: inode) where entry.text != ".." && !entry.name.contains(0x2F) {
        guard let child = names.remove(entry) else { continue }
        pending.append((path + entry.text + (child.isFolder ? "/" : ""), child))
      }
    }
    return files
  }
}
