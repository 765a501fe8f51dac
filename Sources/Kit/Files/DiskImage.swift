import NocturneDeterminism

/// The files that a node has before its first start. They are all synced.
package struct DiskImage: Sendable {
  private var changes: [FileChange] = []
  private var tree = FileTree()

  package init() {}

  /// The log that makes them.
  package var log: [FileChange] { changes.isEmpty ? [] : changes + [FileChange(kind: .syncAll)] }

  /// Adds a file, or replaces its bytes. It also adds the folders in the path; with a slash at
  /// the end, only those. A script or an ELF file may be executed.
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
    changes.append(FileChange(kind: .write(file, offset: 0, bytes: bytes)))
    if bytes.starts(with: "#!".utf8) || bytes.starts(with: "\u{7F}ELF".utf8) {
      let mode = FileMode(of: file).with(permissions: 0o700)
      changes.append(FileChange(kind: .name(NameChange(inode: file, mode: mode))))
    }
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
  /// The path of a folder ends in a slash. A symbolic link becomes a file with its target.
  package func allFiles(maxBytes: Int) -> [(path: String, bytes: [UInt8])]? {
    var files: [(path: String, bytes: [UInt8])] = []
    var pending = [("/", Inode.root)]
    var room = maxBytes
    var names = tree.names
    while let (path, inode) = pending.popLast() {
      room -= tree[inode].length
      if room < 0 { return nil }
      let mode = tree.mode(of: inode)
      files.append(
        (path, mode.kind == .link ? mode.target : tree[inode].read(0..<tree[inode].length)))
      // Bit rot can make a cycle, or a name that leads out of its folder.
      for entry in tree.entries(in: inode) where entry.text != ".." && !entry.name.contains(0x2F) {
        guard let child = names.remove(entry) else { continue }
        pending.append((path + entry.text + (child.isFolder ? "/" : ""), child))
      }
    }
    return files
  }
}
