public import Cryptography
public import Machine
public import TemporalLogic

/// Lets formulas name the cases of an enumeration and their values: `case decided(value: UInt8)` is `decided(value: v)`.
@attached(extension, names: named(fields), named(values))
public macro Facts() = #externalMacro(module: "DerivingMacros", type: "FactsMacro")

/// Facts that are their own propositions. `@Facts` writes the requirements.
public protocol Facts: Labelled {
  /// The fields of each case, in the order of the cases.
  static var fields: [[Proposition.Field]] { get }
  /// The names of the cases that nodes observe with `.pulse`: true for one step. None by default.
  static var pulsed: [String] { get }
  /// The names of the cases that nodes take back with `.unlatch`. None by default.
  static var revocable: [String] { get }
  /// The values of this fact.
  var values: FactValues { get }
}

extension Facts {
  /// None.
  public static var pulsed: [String] { [] }
  /// None.
  public static var revocable: [String] { [] }
}

/// What a fact can hold: integers that are not negative, `Bool`, `NodeID`, `Ticks` and `Digest`.
public protocol FactValue {
  /// How reports print it.
  static var factKind: ValueKind { get }
  /// What formulas compare.
  var factValue: UInt64 { get }
}

extension FactValue {
  /// As a number.
  public static var factKind: ValueKind { .number }
}

extension FactValue where Self: BinaryInteger {
  /// The number itself.
  public var factValue: UInt64 { UInt64(self) }
}

extension Int: FactValue {}
extension UInt8: FactValue {}
extension UInt16: FactValue {}
extension UInt32: FactValue {}
extension UInt64: FactValue {}

extension Bool: FactValue {
  /// 1 for true, 0 for false.
  public var factValue: UInt64 { self ? 1 : 0 }
}

extension NodeID: FactValue {
  /// The position in the cluster.
  public var factValue: UInt64 { UInt64(index) }
}

extension Ticks: FactValue {
  /// As a time.
  public static var factKind: ValueKind { .time }
  /// Microseconds.
  public var factValue: UInt64 { microseconds }
}

extension Digest: FactValue {
  /// As hexadecimal digits.
  public static var factKind: ValueKind { .digest }
  /// The first 64 bits.
  public var factValue: UInt64 { raw.word0 }
}

/// Hands each fact to the formulas as it is.
public struct DirectProjection<Fact: Facts>: FactProjection {
  /// A proposition for each case.
  public static var schema: FactSchema {
    FactSchema(
      zip(Fact.labels, Fact.fields).map { name, fields in
        let lasting: Proposition.Lasting =
          Fact.pulsed.contains(name)
          ? .pulsed : Fact.revocable.contains(name) ? .revocable : .latched
        return Proposition(name, fields, "A correct node has observed it.", lasting: lasting)
      })
  }

  private let lasting = schema.propositions.map(\.lasting)

  /// Before the first fact.
  public init() {}

  /// Passes a fact on.
  ///
  /// - Precondition: The change fits what `pulsed` and `revocable` declare.
  public mutating func tell(
    _ fact: Fact, _ change: FactChange, at moment: Moment, _ base: inout FactBase
  ) {
    let number = Int(fact.label)
    precondition(
      (change == .pulse) == (lasting[number] == .pulsed)
        && (change != .unlatch || lasting[number] == .revocable),
      "'\(fact.labelText)' is observed with .\(change); see Facts.pulsed and Facts.revocable")
    if change == .unlatch {
      base.revoke(number, fact.values)
    } else {
      base.tell(number, fact.values)
    }
  }

  /// Keeps nothing.
  public func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}
