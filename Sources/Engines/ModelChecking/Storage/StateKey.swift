public import Determinism

/// What a state is looked up by: its fingerprint, which is never ``unused`` where fingerprints alone tell states apart.
@usableFromInline
protocol StateKey: BitwiseCopyable, Comparable, Sendable {
  /// What stands in slots of tables that no key has.
  static var unused: Self { get }
  /// The fingerprint of a canonical row, but another one instead of ``unused``.
  static func of<System: TransitionSystem>(_ row: Span<UInt32>, in system: inout System) -> Self

  /// The 64 bits that choose its place.
  var word: UInt64 { get }
  /// Some bits that are all 0 only if the other key is the same.
  func difference(from other: Self) -> UInt64
  /// All of its words, the more significant one first.
  var words: [UInt64] { get }
  /// A key of so many words as it has.
  init(words: ArraySlice<UInt64>)
}

extension UInt64: StateKey {
  @inlinable static var unused: UInt64 { 0 }

  @inlinable
  @inline(__always)
  static func of<System: TransitionSystem>(
    _ row: Span<UInt32>, in system: inout System
  ) -> UInt64 {
    let fingerprint = system.fingerprint(of: row)
    return fingerprint == 0 ? 1 : fingerprint
  }

  @inlinable var word: UInt64 { self }
  @inlinable
  @inline(__always)
  func difference(from other: UInt64) -> UInt64 { self ^ other }

  @usableFromInline var words: [UInt64] { [self] }
  @usableFromInline
  init(words: ArraySlice<UInt64>) { self = words[words.startIndex] }
}

extension Fingerprint128: StateKey {
  @inlinable static var unused: Fingerprint128 { Fingerprint128(high: 0, low: 0) }

  @inlinable
  @inline(__always)
  static func of<System: TransitionSystem>(
    _ row: Span<UInt32>, in system: inout System
  ) -> Fingerprint128 {
    let fingerprint = system.fingerprint128(of: row)
    return fingerprint == unused ? Fingerprint128(high: 0, low: 1) : fingerprint
  }

  @inlinable var word: UInt64 { low }
  @inlinable
  @inline(__always)
  func difference(from other: Fingerprint128) -> UInt64 { high ^ other.high | low ^ other.low }

  @usableFromInline var words: [UInt64] { [high, low] }
  @usableFromInline
  init(words: ArraySlice<UInt64>) {
    self.init(high: words[words.startIndex], low: words[words.startIndex + 1])
  }
}
