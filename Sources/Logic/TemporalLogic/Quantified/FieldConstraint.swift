/// The values that a formula cannot check in a field that holds numbers or strings.
///
/// A string has no order. And a formula about `"7"` would miss every fact with `7`. So the source
/// of the facts must refuse such values.
package struct FieldConstraint: Sendable {
  /// The index of the proposition in its schema.
  package let proposition: Int
  /// The index of the field in its proposition.
  package let field: Int
  /// The value to refuse; nil for every string.
  let value: FactDatum?
  /// The error message for a refused value.
  package let refusal: String
}

extension [FieldConstraint] {
  /// Returns an error message if a fact breaks a constraint.
  package func refusal(of data: [FactDatum], in proposition: Int) -> String? {
    first {
      $0.proposition == proposition
        && ($0.value == nil ? data[$0.field].isText : data[$0.field] == $0.value)
    }?.refusal
  }
}

extension PropertyParser {
  /// Checks that the property compares strings only with strings, and only for equality.
  func checkStrings(of name: String, at range: Range<Int>) throws(ParseError) -> [FieldConstraint] {
    let patterns = atoms.flatMap(\.allPatterns)
    var numeric = orderedVariables + domains.indices.filter { domains[$0] != nil }
    for case .variable(let index, let plus) in patterns.flatMap(\.arguments) where plus != 0 {
      numeric.append(index)
    }
    for pattern in patterns where [schema.crashed, schema.byzantine].contains(pattern.proposition) {
      numeric += pattern.arguments.compactMap(\.variableIndex)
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
    var constraints: [FieldConstraint] = []
    for pattern in patterns {
      let fact = schema.propositions[pattern.proposition]
      for field in fact.fields.indices where fact.fields[field].kind == .value {
        func refuse(_ value: FactDatum?, _ reason: String) {
          constraints.append(
            FieldConstraint(
              proposition: pattern.proposition, field: field, value: value,
              refusal: "the field '\(fact.fields[field].name)' of '\(fact.name)' is \(reason)"))
        }
        if pattern.arguments[field].variableIndex.map(numeric.contains) == true {
          refuse(nil, "a string, but \(name) uses it as a number")
        }
        let named = patterns.filter { $0.proposition == pattern.proposition }
          .flatMap { constants(comparedWith: field, of: $0) }
        for constant in constants(comparedWith: field, of: pattern) {
          guard let other = constant.inOtherType, !named.contains(other) else { continue }
          refuse(other, "\(other), but \(name) compares it with \(constant), of another type")
        }
      }
    }
    return constraints
  }

  /// Returns the constants that stand in a field, or that are compared with its variable.
  private func constants(comparedWith field: Int, of pattern: FactPattern) -> [FactDatum] {
    var codes: [UInt64] = []
    if case .constant(let code) = pattern.arguments[field] { codes.append(code) }
    if let variable = pattern.arguments[field].variableIndex {
      for (left, _, right) in comparisons {
        for (one, other) in [(left, right), (right, left)]
        where one.soleVariable == variable && other.parts.isEmpty {
          codes.append(UInt64(bitPattern: other.constant))
        }
      }
    }
    return codes.map { code in
      strings.map(FactDatum.text).first { $0.code == code } ?? FactDatum(Int64(bitPattern: code))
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

extension FactDatum {
  /// `"7"` for `7`, and the reverse; nil for a string that is no number.
  fileprivate var inOtherType: Self? {
    switch self {
    case .number, .negative: .text(description)
    case .text(let text): Int64(text).flatMap { String($0) == text ? Self($0) : nil }
    }
  }
}
