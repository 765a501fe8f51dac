import NocturneCryptography
import NocturneDeterminism
import NocturneMachine

/// A short name for a digest in a trace, such as `batch A`.
@Canonical
package struct NamedDigest: Canonical {
  package var hex: String
  /// The label of the message's field, such as `batch`.
  package var noun: String
  /// A letter for each digest of a slot, or else of a view: `A`, then `B` for a conflicting digest.
  /// Numbers above 1 are appended, as in `A2`.
  package var symbol: String

  /// Returns nil if there is no further letter. They count from 0.
  package static func symbol(letter: Int, number: UInt64) -> String? {
    "ABCDEFGHIJKLMNOPQRSTUVWXYZ".dropFirst(letter).first.map {
      number > 1 ? "\($0)\(number)" : "\($0)"
    }
  }
}

/// A message that describes its own values in traces, where reflection does not find them.
public protocol TraceDescribable {
  /// The text after the message's type, such as `result 1`; nil to use reflection.
  var traceDescription: String? { get }
}

/// Describes the values that messages carry, by reflection.
///
/// It prints the labelled numbers and flags of a message's enum case. If the message holds exactly
/// one digest outside its arrays, that digest gets a name. A `UInt64` named `digest` counts too.
package struct MessageFieldFormatter: Sendable {
  /// By the fingerprint of the digest.
  private var names = LookupTable<UInt64, NamedDigest>()
  /// The number of names that each slot or view has.
  private var letterCounts = LookupTable<UInt64, Int>()
  /// The message types that have no values to print. They are skipped, because reflection is slow.
  private var labelsWithoutValues: [UInt8] = []
  /// The descriptions so far, by the fingerprint of the message.
  private var descriptions = LookupTable<UInt64, Description>()

  package typealias Description = (text: String, digest: NamedDigest?)

  package init() {}

  /// The same as ``describe(_:)``, but only once for all receivers of a message.
  package mutating func describe(_ message: @autoclosure () -> any Labelled, payload: UInt64)
    -> Description
  {
    if let known = descriptions[payload] { return known }
    let description = describe(message())
    descriptions.insert(payload, description)
    return description
  }

  /// Returns the message's values as text, such as ` value 1` or ` batch A`, and its named digest.
  @_semantics("optimize.sil.specialize.generic.never")
  package mutating func describe(_ message: some Labelled) -> (text: String, digest: NamedDigest?) {
    if labelsWithoutValues.contains(message.label) { return ("", nil) }
    if let text = (message as? any TraceDescribable)?.traceDescription { return (" " + text, nil) }
    // Skip `view` and `slot`, which every trace line already shows.
    let printed = (message.view > 0 ? ["view"] : []) + (message.slot > 0 ? ["slot"] : [])
    let numbers = Self.numericFields(in: message)
    let digests = Self.digestFields(in: message, label: "value")
    let text = numbers.filter { !printed.contains($0.label) }.map { " \($0) \($1)" }.joined()
    guard let first = digests.first, digests.allSatisfy({ $0.hex == first.hex }) else {
      if numbers.isEmpty { labelsWithoutValues.append(message.label) }
      return (text, nil)
    }
    let number = message.slot > 0 ? message.slot : UInt64(message.view)
    let name = shortName(for: first.hex, noun: first.label, number: number)
    return ("\(text) \(name.noun) \(name.symbol)", name)
  }

  /// Returns a digest's short name, or a hexadecimal prefix once all letters are used.
  private mutating func shortName(for hex: String, noun: String, number: UInt64) -> NamedDigest {
    let key = Fingerprint.hash64(Array(hex.utf8))
    if let known = names[key] { return known }
    let count = letterCounts[max(number, 1)] ?? 0
    guard let symbol = NamedDigest.symbol(letter: count, number: number) else {
      return NamedDigest(hex: hex, noun: noun, symbol: String(hex.prefix(12)))
    }
    letterCounts.insert(max(number, 1), count + 1)
    let name = NamedDigest(hex: hex, noun: noun, symbol: symbol)
    names.insert(key, name)
    return name
  }

  /// The labelled numbers and flags of an enum case. Nested enums are unwrapped.
  private static func numericFields(in value: Any) -> [(label: String, value: Any)] {
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .enum {
      return mirror.children.flatMap { numericFields(in: $0.value) }
    }
    guard mirror.displayStyle == .tuple else { return [] }
    return mirror.children.compactMap { label, value in
      guard let label, !label.hasPrefix(".") else { return nil }
      // The casts also unwrap an optional.
      if let number = value as? any BinaryInteger { return (label, number) }
      return (value as? Bool).map { (label, $0) }
    }
  }

  private static func digestFields(in value: Any, label: String) -> [(label: String, hex: String)] {
    if let digest = value as? Digest { return [(label, digest.hex)] }
    if label == "digest", let number = value as? UInt64 {
      return [(label, String(number, radix: 16))]
    }
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .collection || value is Signature { return [] }
    return mirror.children.flatMap { label, value in
      let isField = mirror.displayStyle != .enum && label?.hasPrefix(".") == false
      return digestFields(in: value, label: (isField ? label : nil) ?? "value")
    }
  }
}
