/// An invalid cost name. Valid names look like `sign` or `verify.cmd`.
package enum CostNameError: Error, Equatable, Sendable, CustomStringConvertible {
  /// The part before the dot is not a ``CostModel/Operation``.
  case unknownOperation(String)
  /// The part after the dot is not 1 to 8 printable ASCII characters.
  case badTag(String)
  case duplicate(String)

  package var description: String {
    switch self {
    case .unknownOperation(let name):
      "'\(name)' names no operation; the operations are \(Self.operations)"
    case .badTag(let name): "the tag in '\(name)' is not 1 to 8 printable ASCII characters"
    case .duplicate(let name): "'\(name)' is set twice"
    }
  }

  private static var operations: String {
    CostModel.Operation.allCases.map(\.rawValue).joined(separator: ", ")
  }
}
