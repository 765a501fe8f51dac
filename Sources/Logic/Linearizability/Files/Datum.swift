import NocturneDeterminism

/// A value of EDN (edn-format.org) or JSON, with its place in the file.
///
/// It owns no memory. Its text and its items stay in the ``EDNReader``, until the next entry.
struct Datum {
  enum Kind {
    case null, integer, string
    /// A keyword with its colon, a symbol, a character, or a number that is not a 64-bit integer.
    case word
    /// A vector or a list. EDN does not distinguish them when it compares.
    case list
    case set
    /// Its items are keys and values in turn.
    case map
    /// Its items are the tag and the value.
    case tagged
  }

  var kind: Kind
  /// The name, if it is one that histories use.
  var keyword: Keyword?
  /// Whether ``content`` refers to the reader's decoded texts, and not to the file.
  var isDecoded: Bool = false
  var range: Range<Int>
  /// The bytes of a string or a word, or the indices of the items.
  var content: Range<Int> = 0..<0
  /// The value of an integer, or a code that equal names share.
  var number: Int64 = 0

  var hasName: Bool { kind == .word || kind == .string }
  var isNull: Bool { kind == .null }
}

/// A name with a meaning in a history. None has more than seven bytes, so its code identifies it.
enum Keyword: String, CaseIterable {
  case process, type, f, key, value, index, time
  case invoke, ok, fail, info
  case read, write, cas, get, put, append
  case nemesis, `nil`, null

  static let types: [Keyword] = allCases.filter(\.isType)
  static let functions: [Keyword] = allCases.filter(\.isFunction)
  static let byCode: LookupTable<UInt64, Keyword> = allCases.reduce(into: .init()) {
    $0.insert($1.rawValue.code, $1)
  }

  var isType: Bool {
    switch self {
    case .invoke, .ok, .fail, .info: true
    default: false
    }
  }

  var isFunction: Bool {
    switch self {
    case .read, .write, .cas, .get, .put, .append: true
    default: false
    }
  }
}

extension String {
  /// The code that the same bytes have in a file.
  var code: UInt64 { Array(utf8).code(of: 0..<utf8.count) }
}
