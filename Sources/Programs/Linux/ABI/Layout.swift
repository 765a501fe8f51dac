/// The addresses of every program.
package enum Layout {
  package static let pageSize: Int = 4_096
  /// Linux maps nothing below this.
  static let start: Int = 0x1_0000
  static let programBase: Int = 0x0500_0000_0000
  static let stackTop: Int = 0x4800_0000_0000
  static let stackSize: Int = 8 << 20
  /// A higher `RLIMIT_STACK` lets the first thread's stack grow up to this size.
  static let maxStackSize: Int = 1 << 30
  /// A program can change its mappings below this address. The host's own lie far above it.
  package static let end: Int = 0x5000_0000_0000
  /// The page from which the vDSO reads the clocks.
  package static let clockPage: Int = end + pageSize
  /// No address from here on is valid.
  package static let limit: Int = 1 << 47
}

/// Lengths of time in nanoseconds.
enum Nanoseconds {
  static let microsecond: Int = 1_000
  static let millisecond: Int = 1_000_000
  /// The unit of `times`, and of `/proc`.
  static let tick: Int = 10_000_000
  static let second: Int = 1_000_000_000
}
