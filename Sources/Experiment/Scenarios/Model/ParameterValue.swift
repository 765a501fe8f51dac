public import Determinism

/// The type of a system's parameter.
public enum ParameterKind: Hashable, Sendable {
  /// An integer within a range.
  case count(ClosedRange<Int>)
  case duration
  case probability
  case rate
  /// A size in bytes.
  case size
  case boolean
  /// One of the listed keywords.
  case word([String])
  case nodes
}

/// The value of a system's parameter.
public enum ParameterValue: Hashable, Sendable {
  case count(Int)
  case duration(Ticks)
  case probability(Probability)
  case rate(Rate)
  /// A size in bytes.
  case size(Int)
  case boolean(Bool)
  case word(String)
  case nodes(NodeSet)
}
