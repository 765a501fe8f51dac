/// What the kernel keeps, in order to explain a failure of its program.
///
/// Most programs ask for things that the machine lacks, and go on without them. So a lack counts as
/// a possible cause only if the error line quotes its error, or if the program gave up right after.
struct FailureEvidence {
  var log: RecentLog = RecentLog()
  /// The lack that the current call has met.
  private var newLack: String?
  /// For each error, the lack that has caused it last, unless something else has caused it since.
  private var causes: [Errno: String] = [:]
  /// A lack after which the program has done no further work.
  private var latestLack: String?

  /// The errors of lacks, each with a part of its text in the C library.
  private static let messages: [(Errno, String)] = [
    (.enosys, "not implemented"), (.eafnosupport, "address family"), (.eperm, "not permitted"),
    (.eprotonosupport, "protocol not supported"), (.eopnotsupp, "operation not supported"),
    (.enetunreach, "network is unreachable"), (.enotty, "inappropriate ioctl"),
    (.enoprotoopt, "protocol not available"), (.einval, "invalid argument"),
    (.enoent, "no such file"),
  ]

  mutating func note(lack: String) { newLack = lack }

  /// Notes a call that has ended.
  mutating func note(_ call: Call, error: Errno?) {
    if let error, error != .eagain { causes[error] = newLack }
    if let lack = newLack.take() {
      latestLack = lack
    } else if latestLack != nil, !Self.isPartOfGivingUp(call) {
      latestLack = nil
    }
  }

  mutating func forgetLatestLack() { latestLack = nil }

  private static func isPartOfGivingUp(_ call: Call) -> Bool {
    switch call.kind {
    case .write, .writev, .fstat, .newfstatat, .ioctl: [1, 2].contains(call[0].asInt32)
    case .close, .getpid, .gettid, .tgkill, .kill, .rtSigprocmask, .rtSigaction, .rtSigreturn,
      .sigaltstack, .futex, .nanosleep, .clockGettime, .mmap, .munmap, .mprotect, .brk, .getrandom:
      true
    default: false
    }
  }

  func suspectedLack(errorLine: String?) -> String? {
    let line: String = errorLine?.lowercased() ?? ""
    guard let (error, _) = Self.messages.first(where: { line.contains($0.1) }) else {
      return latestLack
    }
    return causes[error]
  }
}
