/// A field that may hold strings, but whose values a formula orders or adds.
///
/// A string has no order, so the source of the facts must refuse one there.
public struct NumericField: Sendable {
  /// The index of the proposition in its schema.
  public let proposition: Int
  /// The index of the field in its proposition.
  public let field: Int
  /// The error message for a string in this field.
  public let refusal: String
}

extension [NumericField] {
  /// Returns an error message if a fact has a string in one of the fields.
  public func refusal(of data: [FactDatum], in proposition: Int) -> String? {
    first { $0.proposition == proposition && data[$0.field].isText }?.refusal
  }
}

extension PropertyParser {
  /// Checks that the property compares strings only with strings, and only for equality.
  func checkStrings(of name: String, at range: Range<Int>) throws(ParseError) -> [NumericField] {
    let patterns = atoms.flatMap(\.allPatterns)
    var numeric = orderedVariables
    for case .variable(let index, let plus) in patterns.flatMap(\.arguments) where plus != 0 {
      numeric.append(index)
    }
    let hint = "compare a string only with another string, by = or !="
    for (left, relation, right) in comparisons {
      let kinds = [left, right].map(kind)
      let isEquality = relation == .equal || relation == .different
      if kinds.contains(.name), !isEquality || kinds[0].unified(with: kinds[1]) == nil {
        throw makeError(range, "a string is compared like a number", hint)
      }
      for side in [left, right] where !isEquality || side.soleVariable == nil {
        for case .variable(let index) in side.parts.map(\.part) { numeric.append(index) }
      }
    }
    if let index = numeric.first(where: { variables[$0].kind == .name }) {
      throw makeError(range, "'\(variables[index].name)' is a string, and not a number", hint)
    }
    return patterns.flatMap { pattern in
      let fact = schema.propositions[pattern.proposition]
      return fact.fields.indices.filter {
        fact.fields[$0].kind == .value
          && pattern.arguments[$0].variableIndex.map(numeric.contains) == true
      }.map {
        NumericField(
          proposition: pattern.proposition, field: $0,
          refusal: "the field '\(fact.fields[$0].name)' of '\(fact.name)' is a string, "
            + "but \(name) uses it as a number")
      }
    }
  }

  private func kind(of side: LinearExpression) -> ValueKind {
    if let index = side.soleVariable { return variables[index].kind ?? .number }
    return side.constant >= FactDatum.firstTextCode ? .name : .number
  }
}

extension LinearExpression {
  /// The variable, if the expression is nothing else.
  fileprivate var soleVariable: Int? {
    guard constant == 0, parts.count == 1, case (1, .variable(let index)) = parts[0] else {
      return nil
    }
    return index
  }
}
