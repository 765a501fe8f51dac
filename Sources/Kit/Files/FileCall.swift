import NocturneDeterminism

/// A system call on a node's files, with its meaning on Linux. An unnamed `Int` is a descriptor.
public enum FileCall: Equatable, Sendable {
  /// Gives a descriptor.
  case open(String, [OpenFlag])
  case close(Int)
  /// Gives a descriptor that shares the position and the lock.
  case duplicate(Int)
  /// Gives the bytes. With an offset, the position stays.
  case read(Int, count: Int, at: Int? = nil)
  /// With an offset, the position stays. If the disk takes only some bytes, it gives their number.
  case write(Int, [UInt8], at: Int? = nil)
  /// A read through `mmap`, which never fails.
  case readMapped(Int, count: Int, at: Int)
  /// A write through `mmap`, which ignores the flags `append` and `sync`, and the disk's size.
  case writeMapped(Int, [UInt8], at: Int)
  /// Gives the new position.
  case seek(Int, by: Int, from: Origin)
  case truncate(Int, length: Int)
  /// `fallocate`, which reserves space for these bytes. The length stays.
  case allocate(Int, Range<Int>)
  /// `fsync`, of a file or a folder.
  case sync(Int)
  /// `msync`, which makes only these bytes of a file durable.
  case syncPart(Int, Range<Int>)
  /// `flock`, which does not wait. Nil unlocks.
  case lock(Int, Lock?)
  case status(String)
  case statusOfOpen(Int)
  /// Gives a folder's names, in an order that the seed decides.
  case list(String)
  case makeFolder(String)
  case removeFolder(String)
  case remove(String)
  case rename(String, to: String)
  case link(String, as: String)
  /// `chdir`.
  case changeFolder(String)
  /// `getcwd`. Gives the bytes of the path.
  case currentFolder
  /// `statfs`.
  case space

  /// A flag of `open`. With `folder`, the path must lead to a folder.
  public enum OpenFlag: UInt8, CaseIterable, Canonical {
    case read, write, create, exclusive, truncate, append, sync, folder
  }

  /// The place from which a seek counts.
  public enum Origin: CaseIterable, Sendable { case start, current, end }
  /// A kind of lock.
  public enum Lock: UInt8, CaseIterable, Canonical { case shared, exclusive }
}

/// The result of a ``FileCall``.
public enum FileResult: Equatable, Sendable {
  case done
  case number(Int)
  case bytes([UInt8])
  case names([String])
  case status(inode: Int, isFolder: Bool, length: Int, links: Int)
  /// The disk's blocks of 4 KiB.
  case space(all: Int, free: Int)
}

/// The error of a ``FileCall``. Its raw value is the name in POSIX.
public enum FileFailure: String, Error {
  case notFound = "ENOENT"
  case exists = "EEXIST"
  case notFolder = "ENOTDIR"
  case isFolder = "EISDIR"
  case notEmpty = "ENOTEMPTY"
  case nameTooLong = "ENAMETOOLONG"
  case badDescriptor = "EBADF"
  case invalid = "EINVAL"
  case busy = "EBUSY"
  case notPermitted = "EPERM"
  case tooLarge = "EFBIG"
  case locked = "EAGAIN"
  case inputOutput = "EIO"
  case noSpace = "ENOSPC"
  case denied = "EACCES"
  case otherDevice = "EXDEV"
  case isLink = "ELOOP"
  case noDevice = "ENXIO"
}
