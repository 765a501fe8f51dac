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
  }

  package var kind: Kind
  package var permissions: Int
  package var size: Int
  /// In seconds since 1970.
  package var modified: Int
  var volume: Int = 0
  var inode: Int = 1
  var links: Int = 1
  var owner: Int = 0
  /// The major and minor number of a device.
  var device: Int = 0

  package init(_ kind: Kind, permissions: Int, size: Int = 0, modified: Int = 0) {
    self.kind = kind
    self.permissions = permissions
    self.size = size
    self.modified = modified
  }

  /// The field `d_type` of a folder's entry.
  var entryType: Int { kind.rawValue >> 12 }

  var bytes: Bytes {
    let blocks: Int = size.roundedUp(to: Layout.pageSize) / 512
    return Bytes(words: [volume, inode, links])
      + Bytes([kind.rawValue | permissions, owner, owner, 0], size: 4)
      + Bytes(words: [device, size, Layout.pageSize, blocks])
      + Bytes(words: [modified, 0, modified, 0, modified, 0, 0, 0, 0])
  }
}
