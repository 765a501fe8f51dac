import NocturneDeterminism
import NocturneMachine

// The calls that only the kernel for Linux programs makes. It follows symbolic links itself.
extension Volume {
  package func status(at path: String) throws(FileFailure) -> InodeStatus {
    status(of: try find(path).existing())
  }

  package func status(ofOpen descriptor: Int) throws(FileFailure) -> InodeStatus {
    status(of: try self[descriptor].inode)
  }

  func status(of inode: Inode) -> InodeStatus {
    InodeStatus(
      number: inode.number, isInMemory: inode.isInMemory, mode: tree.mode(of: inode),
      length: tree[inode].length, blockCount: tree.extents[inode]?.blockCount ?? 0,
      links: tree.names.count { $0.value == inode }, times: tree.times[inode] ?? FileTimes())
  }

  /// The field `st_nlink`. For a folder, it also counts its `.`, and each `..` below it.
  package func linkCount(of status: InodeStatus) -> Int {
    guard status.mode.kind == .folder else { return status.links }
    let folder: Inode = Inode(number: status.number, isFolder: true, isInMemory: status.isInMemory)
    if tree.isRemoved(folder) { return 0 }
    return 2 + tree.entries(in: folder).count { tree.names[$0]?.isFolder == true }
  }

  /// The names in an open folder, each with its inode's number and mode.
  package mutating func entries<S>(of descriptor: Int, _ context: inout Context<S>)
    throws(FileFailure) -> [(name: String, number: Int, mode: FileMode)]
  {
    try list(self[descriptor].inode, &context).compactMap { entry in
      tree.names[entry].map { (entry.text, $0.number, tree.mode(of: $0)) }
    }
  }

  /// The last name in the path of each symbolic link.
  package var namesOfLinks: [String] {
    tree.names.filter { tree.modes[$0.value]?.kind == .link }.map(\.key.text)
  }

  /// `mkdir`, `mknod` and `symlink`.
  package mutating func create<S>(at path: String, mode: FileMode, _ context: inout Context<S>)
    throws(FileFailure)
  {
    let place: FileTree.Place = try find(path)
    if place.endsInSlash, place.inode == nil, mode.kind != .folder { throw .notFound }
    _ = try create(at: place, isFolder: mode.kind == .folder, mode: mode, &context)
  }

  package mutating func setPermissions<S>(
    at path: String, to permissions: Int, _ context: inout Context<S>
  ) throws(FileFailure) {
    let inode: Inode = try find(path).existing()
    let mode: FileMode = tree.mode(of: inode).with(permissions: permissions)
    try make(.name(NameChange(inode: inode, mode: mode)), &context)
  }

  /// A time of nil stays as it is.
  package mutating func setTimes<S>(
    at path: String, accessed: Int?, modified: Int?, _ context: inout Context<S>
  ) throws(FileFailure) {
    try make(.times(find(path).existing(), accessed: accessed, modified: modified), &context)
  }

  /// `syncfs`.
  package mutating func syncAll<S>(_ context: inout Context<S>) throws(FileFailure) {
    try make(.syncAll, &context)
  }
}
