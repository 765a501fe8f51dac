/// An interned value: two values are equal exactly if their words are equal.
///
/// An odd word is an integer of 31 bits. An even word is twice an offset in the ``ValueStore``.
/// Offsets depend on the timing of threads, so they must not decide any result.
struct Value: Equatable, Sendable {
  var word: UInt32

  enum Kind: UInt32 {
    case boolean
    /// An integer that needs more than 31 bits holds its high and its low 16 bits.
    case integer
    /// Holds its UTF-16 code units, as in TLC. So do the model values.
    case string
    case model
    /// A model value such as `A_x`. It can only be compared with model values of the type `A`.
    case typedModel
    /// Holds its elements in order.
    case set
    /// A function on `1..n`. Holds its values.
    case tuple
    /// Any other function. Holds its values, then its domain.
    case function
  }

  /// The content of a register that has no value.
  static var unset: Value { Value(word: 0) }
  // The store creates these four first.
  static var `false`: Value { Value(word: 2) }
  static var `true`: Value { Value(word: 8) }
  static var emptySet: Value { Value(word: 16) }
  static var emptyTuple: Value { Value(word: 22) }

  init(word: UInt32) { self.word = word }

  @inline(__always) init(_ isTrue: Bool) { self = isTrue ? .true : .false }

  /// - Precondition: The number fits 31 bits.
  @inline(__always) init(small number: Int) { word = UInt32(truncatingIfNeeded: number &<< 1 | 1) }

  @inline(__always) var isSmall: Bool { word & 1 != 0 }
  @inline(__always) var small: Int { Int(Int32(bitPattern: word) &>> 1) }
  @inline(__always) var offset: Int { Int(word &>> 1) }
}
