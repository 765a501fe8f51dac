import SwiftShims

/// Whether two values have the same bytes in memory, and so are copies of each other.
///
/// It is much faster than `==` for a large value. Equal values can still have different bytes.
@inlinable
package func haveSameBytes<Value>(_ first: borrowing Value, _ second: borrowing Value) -> Bool {
  // The pointers do not outlive the call.
  unsafe withUnsafeBytes(of: first) { own in
    unsafe withUnsafeBytes(of: second) { unsafe own.hasSameBytes(in: 0..<own.count, as: $0) }
  }
}

extension UnsafeRawBufferPointer {
  /// - Precondition: Both buffers contain the range.
  @usableFromInline
  package func hasSameBytes(in range: Range<Int>, as other: Self) -> Bool {
    // Both buffers contain the range.
    guard let own = baseAddress, let theirs = other.baseAddress else { return true }
    return unsafe _swift_stdlib_memcmp(
      own + range.lowerBound, theirs + range.lowerBound, range.count)
      == 0
  }
}
