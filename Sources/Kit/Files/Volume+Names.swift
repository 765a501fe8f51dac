import NocturneDeterminism
import NocturneMachine

// The calls on paths. If several errors apply, they come in the order of Linux.
extension Volume {
  mutating func create<S>(
    at place: FileTree.Place, isFolder: Bool, mode: FileMode? = nil, _ context: inout Context<S>
  ) throws(FileFailure) -> Inode {
    if let obstacle = place.obstacle { throw obstacle }
    guard place.inode == nil else { throw .exists }
    try requireWritableFolder(of: place)
    let inode = Inode(
      number: tree.lastInode.number + 1, isFolder: isFolder, isInMemory: place.isInMemory)
    if isFolder, !inode.isInMemory { try requireRoomForFolder(&context) }
    try make(.name(NameChange(inode: inode, new: place.entry, mode: mode)), &context)
    return inode
  }

  mutating func link<S>(_ inode: Inode, as place: FileTree.Place, _ context: inout Context<S>)
    throws(FileFailure)
  {
    if let obstacle = place.obstacle { throw obstacle }
    if place.inode != nil { throw .exists }
    if place.endsInSlash { throw .notFound }
    if inode.isInMemory != place.isInMemory { throw .otherDevice }
    try requireWritableFolder(of: place)
    if inode.isFolder { throw .notPermitted }
    if tree.isRemoved(inode) { throw .notFound }
    try make(.name(NameChange(inode: inode, new: place.entry)), &context)
  }

  mutating func remove<S>(_ path: String, isFolder: Bool, _ context: inout Context<S>)
    throws(FileFailure)
  {
    let place = try find(path)
    let inode = try place.existing()
    try requireWritableFolder(of: place)
    guard inode.isFolder == isFolder else { throw isFolder ? .notFolder : .isFolder }
    if place.entry == nil { throw path.split(separator: "/").last == ".." ? .notEmpty : .invalid }
    try checkRemovable(inode)
    rememberParent(of: place)
    try make(.name(NameChange(inode: inode, old: place.entry)), &context)
    freeIfUnused(inode)
  }

  mutating func rename<S>(
    _ old: FileTree.Place, to new: FileTree.Place, _ context: inout Context<S>
  ) throws(FileFailure) {
    guard old.isInMemory == new.isInMemory else { throw .otherDevice }
    guard old.entry != nil, new.entry != nil, old.inode != .home else { throw .busy }
    let inode = try old.existing()
    if let obstacle = new.obstacle { throw obstacle }
    if new.endsInSlash, !inode.isFolder { throw .notFolder }
    if new.folders.contains(inode) { throw .invalid }
    if let replaced = new.inode {
      if old.folders.contains(replaced) { throw .notEmpty }
      if replaced == inode { return }
    }
    try requireWritableFolder(of: old)
    try requireWritableFolder(of: new)
    if let replaced = new.inode {
      if replaced.isFolder != inode.isFolder { throw inode.isFolder ? .notFolder : .isFolder }
      try checkRemovable(replaced)
      rememberParent(of: new)
    }
    try make(.name(NameChange(inode: inode, old: old.entry, new: new.entry)), &context)
    if let replaced = new.inode { freeIfUnused(replaced) }
  }

  mutating func list<S>(_ folder: Inode, _ context: inout Context<S>) throws(FileFailure)
    -> [FolderEntry]
  {
    guard folder.isFolder else { throw .notFolder }
    if tree.isRemoved(folder) { throw .notFound }
    var picker = OutcomePicker("orders of a folder's names", limit: 24)
    var order = (listings[folder] ?? []).filter { tree.names[$0] != nil }
    var known = order.sorted()[...]
    for entry in tree.entries(in: folder) {
      if entry == known.first {
        known.removeFirst()
      } else {
        order.insert(entry, at: order.count - picker.pick(order.count + 1, &context))
      }
    }
    listings[folder] = order
    return order
  }

  private func requireWritableFolder(of place: FileTree.Place) throws(FileFailure) {
    if let folder = place.entry?.folder { try tree.require(.write, on: folder) }
  }

  private func checkRemovable(_ inode: Inode) throws(FileFailure) {
    if inode == .home { throw .busy }
    if inode.isFolder, !tree.entries(in: inode).isEmpty { throw .notEmpty }
  }
}
