import NocturneDiagnostics

extension FormulaStore {
  /// Prints a formula, truncated after about `maxLength` characters. Nested binary operators get
  /// parentheses, so that all dialects group them alike.
  package func formatFormula(_ root: FormulaID, maxLength: Int = .max) -> String {
    var text = ""
    // An explicit stack avoids recursion on deep formulas.
    var pending: [FormulaTextFragment] = [.formula(root)]
    while let piece = pending.popLast() {
      if maxLength < .max, text.count > maxLength { return String(text.prefix(maxLength)) + "…" }
      switch piece {
      case .words(let words): text += words
      case .formula(let id): pending += textFragments(of: id).reversed()
      }
    }
    return text
  }

  private enum FormulaTextFragment {
    case words(String)
    case formula(FormulaID)
  }

  private func textFragments(of id: FormulaID) -> [FormulaTextFragment] {
    let op = topOperator(id)
    if let number = atomIndex(id) { return [.words(Self.quotedIfNeeded(atoms[number]))] }
    if op.arity == 0 { return [.words(op == .true ? "1" : "0")] }
    let sign = Self.operatorSymbol(op)
    if op.arity == 1 {
      return [.words(op == .not ? sign : sign + " ")] + parenthesisedIfNeeded(leftOperand(id))
    }
    return Array(operands(id).map(parenthesisedIfNeeded).joined(separator: [.words(" \(sign) ")]))
  }

  private func parenthesisedIfNeeded(_ part: FormulaID) -> [FormulaTextFragment] {
    topOperator(part).arity <= 1 ? [.formula(part)] : [.words("("), .formula(part), .words(")")]
  }

  /// Quotes a proposition's name unless it would parse as a plain name.
  private static func quotedIfNeeded(_ name: String) -> String {
    var lexer = Lexer(.init(name: "", text: name), .nocturne)
    let tokens = lexer.tokenise()
    return tokens.count == 2 && tokens[0].kind == .name(name)
      && name.utf8.first != UInt8(ascii: "\"")
      ? name : Lexer.quoted(name)
  }

  static func operatorSymbol(_ op: Operator) -> String {
    switch op {
    case .true: "1"
    case .false: "0"
    case .atom: ""
    case .not: "!"
    case .and: "&"
    case .or: "|"
    case .xor: "xor"
    case .implies: "->"
    case .iff: "<->"
    case .next: "X"
    case .strongNext: "X[!]"
    case .weakNext: "X[?]"
    case .eventually: "F"
    case .always: "G"
    case .until: "U"
    case .weakUntil: "W"
    case .release: "R"
    case .strongRelease: "M"
    case .previous: "Y"
    case .weakPrevious: "Z"
    case .once: "O"
    case .historically: "H"
    case .since: "S"
    case .triggered: "T"
    }
  }
}
