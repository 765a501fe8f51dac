/// Checks `properties:` and `acc-name:` against the body. Other tools trust these headers, and
/// would misread an automaton that contradicts them.
extension HOAReader {
  /// The kinds of labels and acceptance marks that the body uses.
  struct SyntaxUsedInBody {
    var (stateLabels, edgeLabels, implicitLabels) = (false, false, false)
    var (stateMarks, edgeMarks) = (false, false)
  }

  func checkDeclaredProperties(of automaton: inout Automaton, starts: Int) throws(ParseError) {
    func checkProperty(_ name: String, _ holds: @autoclosure () -> Bool) throws(ParseError) {
      guard let claim = declaredProperties.first(where: { $0.kind == .word(name) }), !holds() else {
        return
      }
      if automaton.diagrams.isExhausted { throw labelsTooLargeError() }
      throw malformedError("the body contradicts the property '\(name)'", at: claim.range)
    }
    try checkProperty("state-labels", !usage.edgeLabels && !usage.implicitLabels)
    try checkProperty("trans-labels", !usage.stateLabels)
    try checkProperty("implicit-labels", !usage.stateLabels && !usage.edgeLabels)
    try checkProperty("explicit-labels", !usage.implicitLabels)
    try checkProperty("state-acc", !usage.edgeMarks)
    try checkProperty("trans-acc", !usage.stateMarks)
    try checkProperty("deterministic", starts <= 1 && automaton.isDeterministic())
    try checkProperty("complete", starts == 0 || automaton.hasEdgeForEveryInput())
  }

  /// - Parameter sets: The mark bit of each acceptance set; 0 if the condition does not use the
  ///   set.
  func checkAcceptanceName(_ sets: [UInt64]) throws(ParseError) {
    guard let first = acceptanceName.first, case .word(let name) = first.kind else { return }
    let (asked, parameter) = (sets.count { $0 != 0 }, acceptanceName.last?.kind)
    let fits =
      switch name {
      case "all": asked == 0
      case "Buchi": asked == 1
      case "generalized-Buchi": parameter == .number(asked)
      case "Streett": parameter == .number(0) && asked == 0
      // These conditions need `Fin` or `f`, which the parser has already rejected.
      case "none", "co-Buchi", "generalized-co-Buchi", "Rabin", "generalized-Rabin": false
      default: true
      }
    if !fits {
      throw malformedError("'Acceptance:' contradicts the name '\(name)'", at: first.range)
    }
  }
}
