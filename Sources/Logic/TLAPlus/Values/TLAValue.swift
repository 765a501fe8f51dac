/// A TLA+ value as a tree, for constants and refinement mappings.
///
/// The order of a set's elements and of a function's pairs does not matter. As in TLA+, a tuple
/// and a record equal the function with the same pairs once they are evaluated.
public enum TLAValue: Sendable {
  case bool(Bool)
  /// An integer of 32 bits, as in TLC.
  case int(Int)
  case string(String)
  /// A model value, which differs from every other value.
  case model(String)
  case set([TLAValue])
  case tuple([TLAValue])
  case function([(key: TLAValue, value: TLAValue)])

  /// A record, such as `.record(["type": "vote", "view": 1])`.
  public static func record(_ fields: KeyValuePairs<String, TLAValue>) -> TLAValue {
    .function(fields.map { (.string($0.key), $0.value) })
  }
}

extension TLAValue: ExpressibleByBooleanLiteral, ExpressibleByIntegerLiteral,
  ExpressibleByStringLiteral
{
  public init(booleanLiteral value: Bool) { self = .bool(value) }
  public init(integerLiteral value: Int) { self = .int(value) }
  public init(stringLiteral value: String) { self = .string(value) }
}
