import NocturneDeterminism

/// A state's fingerprint, used as its key in the visited table.
@usableFromInline
protocol StateKey: BitwiseCopyable, Comparable, Sendable {
  /// The reserved value that marks a free slot.
  static var unused: Self { get }
  /// Returns the fingerprint of a canonical state, adjusted so that it is never ``unused``.
  static func fingerprint<System: TransitionSystem>(_ row: Span<UInt32>, in system: inout System)
    -> Self

  /// The 64 bits that select the key's segment and slot.
  var word: UInt64 { get }
  /// Returns 0 exactly if the keys are equal, without branching.
  func differingBits(from other: Self) -> UInt64
  /// The key as 64-bit words, most significant first.
  var words: [UInt64] { get }
  /// The inverse of ``words``.
  init(words: ArraySlice<UInt64>)
}

extension UInt64: StateKey {
  @inlinable static var unused: UInt64 { 0 }

  @inlinable
  @inline(__always)
  static func fingerprint<System: TransitionSystem>(
    _ row: Span<UInt32>, in system: inout System
  ) -> UInt64 {
    let fingerprint = system.fingerprint(of: row)
    return fingerprint == 0 ? 1 : fingerprint
  }

  @inlinable var word: UInt64 { self }
  @inlinable
  @inline(__always)
  func differingBits(from other: UInt64) -> UInt64 { self ^ other }

  @usableFromInline var words: [UInt64] { [self] }
  @usableFromInline
  init(words: ArraySlice<UInt64>) { self = words[words.startIndex] }
}

extension Fingerprint128: StateKey {
  @inlinable static var unused: Fingerprint128 { Fingerprint128(high: 0, low: 0) }

  @inlinable
  @inline(__always)
  static func fingerprint<System: TransitionSystem>(
    _ row: Span<UInt32>, in system: inout System
  ) -> Fingerprint128 {
    let fingerprint = system.fingerprint128(of: row)
    return fingerprint == unused ? Fingerprint128(high: 0, low: 1) : fingerprint
  }

  @inlinable var word: UInt64 { low }
  @inlinable
  @inline(__always)
  func differingBits(from other: Fingerprint128) -> UInt64 { high ^ other.high | low ^ other.low }

  @usableFromInline var words: [UInt64] { [high, low] }
  @usableFromInline
  init(words: ArraySlice<UInt64>) {
    self.init(high: words[words.startIndex], low: words[words.startIndex + 1])
  }
}
