/// The result of `stat`.
package struct FileStatus {
  /// The upper bits of a mode.
  package enum Kind: Int {
    case unknown = 0
    case pipe = 0o010000
    case device = 0o020000
    case folder = 0o040000
    case file = 0o100000
    case link = 0o120000
    case socket = 0o140000

    package init(mode: Int) { self = Self(rawValue: mode & S_IFMT) ?? .unknown }
  }

  /// The file systems. The raw value is the field `st_dev`.
  enum Volume: Int {
    case disk = 1
    case real
    /// `/dev/shm`.
    case memory
    /// `/proc`, `/sys` and `/dev`.
    case generated
    /// Pipes, sockets and all else without a path.
    case unnamed
  }

  /// It tells one file from all others.
  struct Identity: Hashable {
    let volume: Volume
    let inode: Int
  }

  package var kind: Kind
  package var permissions: Int
  package var size: Int
  /// In nanoseconds since 1970.
  var accessed: Int
  var modified: Int
  var changed: Int
  var volume: Volume = .unnamed
  var inode: Int = 0
  var links: Int = 1
  var owner: Int = 0
  /// The major and minor number of a device.
  var device: Int = 0
  /// The bytes that it takes on its volume; nil if it has no holes.
  var space: Int?
  /// The path to which a link on the disk leads.
  var target: String = ""

  package init(_ kind: Kind, permissions: Int, size: Int = 0, modifiedSeconds: Int = 0) {
    self.kind = kind
    self.permissions = permissions
    self.size = size
    modified = Timespec(tv_sec: modifiedSeconds).nanoseconds
    accessed = modified
    changed = modified
  }

  var identity: Identity { Identity(volume: volume, inode: inode) }

  var stat: Stat {
    Stat(
      st_dev: volume.rawValue, st_ino: inode, st_nlink: links,
      st_mode: narrow(kind.rawValue | permissions), st_uid: narrow(owner), st_gid: narrow(owner),
      st_rdev: device, st_size: size, st_blksize: Layout.pageSize,
      st_blocks: (space ?? size.roundedUp(to: Layout.pageSize)) / 512, st_atim: Timespec(accessed),
      st_mtim: Timespec(modified), st_ctim: Timespec(changed))
  }
}
