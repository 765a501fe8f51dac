import NocturneDeterminism

// The folders from which a path can start. They stay the same if their names change.
extension Volume {
  /// With a descriptor after it, it leads to an open file or folder.
  private static let openFiles = "/proc/self/fd/".utf8

  func find(_ path: String) throws(FileFailure) -> FileTree.Place {
    func inside(_ start: Inode, _ rest: Substring.UTF8View) throws(FileFailure) -> FileTree.Place {
      if rest.isEmpty { return FileTree.Place(inode: start, folders: [], endsInSlash: false) }
      return try tree.find("." + String(decoding: rest, as: UTF8.self), from: lineage(of: start))
    }
    let slash = UInt8(ascii: "/")
    if path.utf8.starts(with: Self.openFiles) {
      let rest = path[...].utf8.dropFirst(Self.openFiles.count)
      let digits = rest.prefix { $0 != slash }
      if let descriptor = Int(String(decoding: digits, as: UTF8.self)) {
        return try inside(self[descriptor].inode, rest.dropFirst(digits.count))
      }
    }
    if path.utf8.starts(with: Self.memoryFolder.utf8) {
      let rest = path[...].utf8.dropFirst(Self.memoryFolder.utf8.count)
      if rest.first ?? slash == slash { return try inside(.memory, rest) }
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
    inode <= .root ? nil : tree.entry(of: inode)?.folder ?? formerParents[inode]
  }

  /// Keeps the way out of a folder that is about to be removed, if the node can still reach it.
  mutating func rememberParent(of place: FileTree.Place) {
    guard let inode = place.inode, inode.isFolder else { return }
    let held = [currentFolder] + openFiles.all.map(\.inode)
    if held.contains(where: { lineage(of: $0).contains(inode) }) {
      formerParents[inode] = place.entry?.folder
    }
  }

  mutating func changeFolder(to path: String) throws(FileFailure) {
    let folder = try find(path).existing()
    guard folder.isFolder else { throw .notFolder }
    currentFolder = folder
  }

  /// A path that leads to an open file or folder now.
  package func path(ofOpen descriptor: Int) throws(FileFailure) -> [UInt8] {
    try path(of: self[descriptor].inode)
  }

  func path(of inode: Inode) throws(FileFailure) -> [UInt8] {
    if tree.isRemoved(inode) { throw .notFound }
    let names = lineage(of: inode).compactMap { tree.entry(of: $0)?.name }
    let start = inode.isInMemory ? [Array(Self.memoryFolder.utf8.dropFirst())] : []
    return Array("/".utf8) + (start + names).joined(separator: "/".utf8)
  }
}
