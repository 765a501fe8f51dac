import NocturneDeterminism

/// The field `st_mode` of an inode. Only the kernel for Linux programs sets one.
@Canonical
package struct FileMode: Canonical {
  /// A right of the owner, who is the node's only user.
  enum Right: Int {
    case search = 0o100
    case write = 0o200
    case read = 0o400
  }

  /// The upper bits.
  enum Kind: Int {
    case folder = 0o040000
    case file = 0o100000
    case link = 0o120000
    case socket = 0o140000
  }

  private static var permissions: Int { 0o7777 }

  package private(set) var bits: Int
  /// The path to which a symbolic link leads.
  package let target: [UInt8]

  package init(_ bits: Int, target: [UInt8] = []) {
    self.bits = bits
    self.target = target
  }

  /// The mode of an inode that has got none.
  init(of inode: Inode) {
    let isShared: Bool = inode == .temporary || inode == .memory
    let permissions: Int =
      isShared ? 0o1777 : inode == .root ? 0o755 : inode.isFolder ? 0o700 : 0o600
    self.init((inode.isFolder ? Kind.folder : .file).rawValue | permissions)
  }

  var kind: Kind? { Kind(rawValue: bits & ~Self.permissions) }

  func with(permissions new: Int) -> Self {
    Self(bits & ~Self.permissions | new & Self.permissions, target: target)
  }
}

/// The times of an inode, in nanoseconds since 1970. Nil stands for the start of the run.
@Canonical
package struct FileTimes: Canonical {
  package var accessed: Int?
  package var modified: Int?
  package var changed: Int?
}

/// All that `stat` tells of an inode.
package struct InodeStatus {
  package let number: Int
  package let isInMemory: Bool
  package let mode: FileMode
  package let length: Int
  package let blockCount: Int
  package let links: Int
  package let times: FileTimes
}
