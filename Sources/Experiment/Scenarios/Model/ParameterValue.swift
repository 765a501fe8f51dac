import NocturneDeterminism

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
package enum ParameterValue: Hashable, Sendable {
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

extension ParameterKind {
  var type: FieldType<ParameterValue> {
    switch self {
    case .count(let range): Self.wrapping(.integerInRange(range), ParameterValue.count)
    case .duration: Self.wrapping(.duration, ParameterValue.duration)
    case .probability: Self.wrapping(.probability, ParameterValue.probability)
    case .rate: Self.wrapping(.rate, ParameterValue.rate)
    // The limit is low because every node may hold copies of the data.
    case .size:
      Self.wrapping(.byteSizeInRange(0...(64 << 20), "0 B to 64 MiB"), ParameterValue.size)
    case .boolean: Self.wrapping(.boolean, ParameterValue.boolean)
    case .word(let words):
      Self.wrapping(.nameDeclaredBySystem("word", .unknownWord) { _ in words }, ParameterValue.word)
    case .nodes: Self.wrapping(.nodes, ParameterValue.nodes)
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  private static func wrapping<Value>(
    _ type: FieldType<Value>, _ wrap: @escaping @Sendable (Value) -> ParameterValue
  ) -> FieldType<ParameterValue> {
    FieldType(
      shape: type.shape, read: { type.read($0, $1).map(wrap) },
      write: { value, context in
        (value.content as? Value).map { type.write($0, context) } ?? .scalar("")
      })
  }
}

extension ParameterValue {
  var content: Any {
    switch self {
    case .count(let number), .size(let number): number
    case .duration(let time): time
    case .probability(let chance): chance
    case .rate(let rate): rate
    case .boolean(let flag): flag
    case .word(let word): word
    case .nodes(let nodes): nodes
    }
  }
}
