/// Derives ``Labelled`` for an enumeration that groups messages, timers or records by concern.
///
/// Each case holds one `@Canonical @Labelled` enumeration, such as the messages of a sub-protocol.
/// Traces and scenarios see the inner names, and the encoding has a single tag byte. The outer
/// enumeration must not be generic.
///
/// - Parameter order: All inner names, in the order of their tags. By default, group by group.
@attached(
  extension, names: named(flatLabels), named(labels), named(label), named(view), named(slot),
  named(conflictKey), named(encode(into:)), named(init(decoding:)), named(untrustedType))
public macro Flattened(_ order: String...) =
  #externalMacro(module: "NocturneDerivingMacros", type: "FlattenedMacro")

/// Numbers the cases of several enums in one sequence, for the ``Flattened(_:)`` macro.
public struct FlatLabels: Sendable {
  public let names: [String]
  @usableFromInline let labelsByGroup: [[UInt8]]

  /// - Precondition: No name occurs twice. `order` is empty or lists every name.
  public init(_ groups: [[String]], order: [String]) {
    let all = groups.flatMap { $0 }
    let sorted = all.sorted()
    let names = order.isEmpty ? all : order
    precondition(zip(sorted, sorted.dropFirst()).allSatisfy(<), "a name occurs twice in \(all)")
    precondition(names.sorted() == sorted, "@Flattened must list exactly \(all)")
    self.names = names
    labelsByGroup = groups.map { $0.compactMap(names.firstIndex).map { UInt8($0) } }
  }

  /// Returns the case names of a nested enum. Its type is inferred from the outer case, because
  /// macro-generated code cannot always name it.
  public static func names<Inner: Labelled, Outer>(inCase _: (Inner) -> Outer) -> [String] {
    Inner.labels
  }

  @inlinable
  public subscript(group: Int, innerLabel: UInt8) -> UInt8 { labelsByGroup[group][Int(innerLabel)] }

  /// Reads a tag byte, and returns the index of the nested enum that it belongs to. Pushes back
  /// that enum's own tag, so that its decoder can continue.
  public func readGroup(from reader: inout CanonicalReader) throws(CanonicalError) -> Int {
    let tag = try reader.take(UInt8.self)
    for (group, labels) in labelsByGroup.enumerated() {
      guard let innerLabel = labels.firstIndex(of: tag) else { continue }
      reader.pushBack(UInt8(innerLabel))
      return group
    }
    throw .unknownTag(UInt64(tag), at: reader.offset - 1)
  }
}
