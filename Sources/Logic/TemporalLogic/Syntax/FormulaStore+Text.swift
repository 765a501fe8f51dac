import Diagnostics

extension FormulaStore {
  /// The use of parentheses in a printed formula.
  public enum ParenthesisStyle: Sendable {
    /// Parentheses only around nested binary operators, so that all dialects group alike.
    case readable
    /// Parentheses around every operand, like Spot's `-p` option.
    case full
    /// Parentheses around every operand except literals, as in `(F p) U q`.
    case spin
  }

  /// Prints a formula, truncated after about `longest` characters.
  public func formatFormula(
    _ root: FormulaID, _ style: ParenthesisStyle = .readable, maxLength: Int = .max
  ) -> String {
    var text = ""
    // An explicit stack avoids recursion on deep formulas.
    var pending: [FormulaTextFragment] = [.formula(root)]
    while let piece = pending.popLast() {
      if maxLength < .max, text.count > maxLength { return String(text.prefix(maxLength)) + "…" }
      switch piece {
      case .words(let words): text += words
      case .formula(let id): pending += textFragments(of: id, style).reversed()
      }
    }
    return text
  }

  private enum FormulaTextFragment {
    case words(String)
    case formula(FormulaID)
  }

  private func textFragments(of id: FormulaID, _ style: ParenthesisStyle) -> [FormulaTextFragment] {
    let op = topOperator(id)
    if let number = atomIndex(id) { return [.words(Self.quotedIfNeeded(atoms[number]))] }
    if op.arity == 0 { return [.words(op == .true ? "1" : "0")] }
    let sign = Self.operatorSymbol(op)
    if op.arity == 1 {
      let part = leftOperand(id)
      switch style {
      case .full: return [.words(sign + "("), .formula(part), .words(")")]
      case .spin, .readable:
        let space = op == .not ? "" : " "
        return [.words(sign + space)] + parenthesisedIfNeeded(part, style)
      }
    }
    var pieces: [FormulaTextFragment] = []
    for part in operands(id) {
      if !pieces.isEmpty { pieces.append(.words(" \(sign) ")) }
      pieces +=
        style == .full
        ? [.words("("), .formula(part), .words(")")] : parenthesisedIfNeeded(part, style)
    }
    return pieces
  }

  private func parenthesisedIfNeeded(_ part: FormulaID, _ style: ParenthesisStyle)
    -> [FormulaTextFragment]
  {
    let op = topOperator(part)
    let isBare =
      switch style {
      case .readable: op.arity <= 1
      case .spin, .full:
        op.arity == 0 || op == .not && topOperator(leftOperand(part)).arity == 0
      }
    return isBare ? [.formula(part)] : [.words("("), .formula(part), .words(")")]
  }

  /// Quotes a proposition's name unless it would parse as a plain name.
  private static func quotedIfNeeded(_ name: String) -> String {
    var lexer = Lexer(.init(name: "", text: name), .nocturne)
    let tokens = lexer.tokenise()
    return tokens.count == 2 && tokens[0].kind == .name(name)
      && name.utf8.first != UInt8(ascii: "\"")
      ? name : Automaton.quoted(name)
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
