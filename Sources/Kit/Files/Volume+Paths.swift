import NocturneDeterminism

// The folders from which a path can start. They stay the same if their names change.
extension Volume {
  /// With a descriptor and a slash after it, it leads into an open folder.
  private static let openFolders = "/proc/self/fd/".utf8

  func find(_ path: String) throws(FileFailure) -> FileTree.Place {
    if path.utf8.starts(with: Self.openFolders) {
      let rest = path.utf8.dropFirst(Self.openFolders.count)
      if let slash = rest.firstIndex(of: UInt8(ascii: "/")),
        let descriptor = Int(String(decoding: rest[..<slash], as: UTF8.self))
      {
        let inner = "." + String(decoding: rest[slash...], as: UTF8.self)
        return try tree.find(inner, from: lineage(of: openFiles[index(of: descriptor)].inode))
      }
    }
    return try tree.find(path, from: lineage(of: currentFolder))
  }

  /// The folders above an inode, from the root on, and then the inode.
  private func lineage(of inode: Inode) -> [Inode] {
    var lineage = [inode]
    // Bit rot can put a folder into itself.
    while let parent = parent(of: lineage[0]), !lineage.contains(parent) {
      lineage.insert(parent, at: 0)
    }
    return lineage
  }

  private func parent(of inode: Inode) -> Inode? {
    inode == .root ? nil : tree.entry(of: inode)?.folder ?? formerParents[inode]
  }

  /// Keeps the way out of a folder that is about to be removed, if the node can still reach it.
  mutating func rememberParent(of place: FileTree.Place) {
    guard let inode = place.inode, inode.isFolder else { return }
    let held = [currentFolder] + openFiles.map(\.inode)
    if held.contains(where: { lineage(of: $0).contains(inode) }) {
      formerParents[inode] = place.entry?.folder
    }
  }

  mutating func changeFolder(to path: String) throws(FileFailure) {
    let folder = try find(path).existing()
    guard folder.isFolder else { throw .notFolder }
    currentFolder = folder
  }

  func pathOfCurrentFolder() throws(FileFailure) -> [UInt8] {
    if tree.isRemoved(currentFolder) { throw .notFound }
    let names = lineage(of: currentFolder).compactMap { tree.entry(of: $0)?.name }
    return Array("/".utf8) + names.joined(separator: "/".utf8)
  }
}
