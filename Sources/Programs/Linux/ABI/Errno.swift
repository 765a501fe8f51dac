/// The error of a system call, with its number on Linux.
package enum Errno: Int, Error, CaseIterable {
  case eperm = 1
  case enoent, esrch, eintr, eio, enxio, e2big, enoexec, ebadf, echild
  case eagain, enomem, eacces, efault, enotblk, ebusy, eexist, exdev, enodev, enotdir
  case eisdir, einval, enfile, emfile, enotty, etxtbsy, efbig, enospc, espipe, erofs
  case emlink, epipe, edom, erange, edeadlk, enametoolong, enolck, enosys, enotempty, eloop
  case enotsock = 88
  case edestaddrreq, emsgsize, eprototype, enoprotoopt, eprotonosupport, esocktnosupport
  case eopnotsupp, epfnosupport, eafnosupport, eaddrinuse, eaddrnotavail, enetdown, enetunreach
  case enetreset, econnaborted, econnreset, enobufs, eisconn, enotconn, eshutdown, etoomanyrefs
  case etimedout, econnrefused, ehostdown, ehostunreach, ealready, einprogress
  case ecanceled = 125

  /// The name in the manual, and on the wire.
  var name: String { "\(self)".uppercased() }

  private static let byName: [String: Errno] = Dictionary(
    uniqueKeysWithValues: allCases.map { ($0.name, $0) })

  init(name: String) { self = Self.byName[name] ?? .eio }
}
