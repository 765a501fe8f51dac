public import Determinism

/// The parameters of a system or the options of a behaviour, by name.
///
/// A typed getter returns nil if the schema has no parameter of that name and type.
public struct Parameters: Hashable, Sendable {
  /// The values in the order of the schema.
  public internal(set) var values: [Named<ParameterValue>] = []
  /// The parameters that the scenario sets explicitly. A system can refuse those without effect.
  public internal(set) var written: [String] = []

  public subscript(name: String) -> ParameterValue? {
    values.first { $0.name == name }?.value
  }

  public func count(_ name: String) -> Int? {
    if case .count(let value) = self[name] { value } else { nil }
  }

  public func duration(_ name: String) -> Ticks? {
    if case .duration(let value) = self[name] { value } else { nil }
  }

  public func probability(_ name: String) -> Probability? {
    if case .probability(let value) = self[name] { value } else { nil }
  }

  public func rate(_ name: String) -> Rate? {
    if case .rate(let value) = self[name] { value } else { nil }
  }

  /// Returns a size parameter in bytes.
  public func size(_ name: String) -> Int? {
    if case .size(let value) = self[name] { value } else { nil }
  }

  public func boolean(_ name: String) -> Bool? {
    if case .boolean(let value) = self[name] { value } else { nil }
  }

  public func word(_ name: String) -> String? {
    if case .word(let value) = self[name] { value } else { nil }
  }

  public func nodes(_ name: String) -> NodeSet? {
    if case .nodes(let value) = self[name] { value } else { nil }
  }
}
