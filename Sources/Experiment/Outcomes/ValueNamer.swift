import Cryptography
public import Determinism
public import Machine

/// A short name for a digest in a trace, such as `batch A`.
@Canonical
public struct NamedDigest: Canonical {
  public var hex: String
  /// The label of the message's field, such as `batch`.
  public var noun: String
  /// `A` for the first value of a slot, `B` for a conflicting one. Slots above 1 add their number.
  public var symbol: String
}

/// Describes the values that messages carry, by reflection.
///
/// It prints the labelled numbers and flags of a message's enum case. If the message holds exactly
/// one digest outside its arrays, that digest gets a name. A `UInt64` named `digest` counts too.
public struct ValueNamer: Sendable {
  private var namesBySlot = OrderedMap<UInt64, [NamedDigest]>()
  /// Reflection is slow, so these message types are not inspected again.
  private var labelsWithoutValues: [UInt8] = []

  public init() {}

  /// Returns a text such as ` value 1` or ` batch A`, and the digest that it names.
  @_semantics("optimize.sil.specialize.generic.never")
  public mutating func describe(_ message: some Labelled) -> (text: String, digest: NamedDigest?) {
    if labelsWithoutValues.contains(message.label) { return ("", nil) }
    // Traces print these two anyway.
    let printed = (message.view > 0 ? ["view"] : []) + (message.slot > 0 ? ["slot"] : [])
    let (numbers, digests) = (Self.numbers(in: message), Self.digests(in: message, label: "value"))
    let text = numbers.filter { !printed.contains($0.label) }.map { " \($0) \($1)" }.joined()
    guard let first = digests.first, digests.allSatisfy({ $0.hex == first.hex }) else {
      if numbers.isEmpty { labelsWithoutValues.append(message.label) }
      return (text, nil)
    }
    let name = name(first.hex, noun: first.label, slot: message.slot)
    return ("\(text) \(name.noun) \(name.symbol)", name)
  }

  /// Once a slot has used up the alphabet, further digests are named by their first digits.
  private mutating func name(_ hex: String, noun: String, slot: UInt64) -> NamedDigest {
    let names = namesBySlot[max(slot, 1)] ?? []
    if let known = names.first(where: { $0.hex == hex }) { return known }
    guard let letter = Self.letters.dropFirst(names.count { $0.noun == noun }).first else {
      return NamedDigest(hex: hex, noun: noun, symbol: String(hex.prefix(12)))
    }
    let name = NamedDigest(
      hex: hex, noun: noun, symbol: slot > 1 ? "\(letter)\(slot)" : "\(letter)")
    namesBySlot[max(slot, 1)] = names + [name]
    return name
  }

  private static let letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

  /// The labelled numbers and flags of an enum case. Nested enums are unwrapped.
  private static func numbers(in value: Any) -> [(label: String, value: Any)] {
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .enum { return mirror.children.flatMap { numbers(in: $0.value) } }
    guard mirror.displayStyle == .tuple else { return [] }
    return mirror.children.compactMap { label, value in
      guard let label, !label.hasPrefix("."), value is any BinaryInteger || value is Bool
      else { return nil }
      return (label, value)
    }
  }

  private static func digests(in value: Any, label: String) -> [(label: String, hex: String)] {
    if let digest = value as? Digest { return [(label, digest.hex)] }
    if label == "digest", let number = value as? UInt64 {
      return [(label, String(number, radix: 16))]
    }
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .collection || value is Signature { return [] }
    return mirror.children.flatMap { label, value in
      let isField = mirror.displayStyle != .enum && label?.hasPrefix(".") == false
      return digests(in: value, label: (isField ? label : nil) ?? "value")
    }
  }
}
