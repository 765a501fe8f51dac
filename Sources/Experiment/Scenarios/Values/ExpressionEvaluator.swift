import NocturneDiagnostics

/// Evaluates a linear expression such as `160.064 ms + 3 * $replicaDelay`.
///
/// Each term is a product in which at most one factor has a unit. The variables are those of
/// `let:`, plus `n` and `f`. The `$` is optional.
struct ExpressionEvaluator {
  /// A plain number, or a quantity in base units.
  private typealias Factor = (value: Decimal, isQuantity: Bool)

  /// The maximum number of factors in the whole expression.
  private static let maxFactors = 100

  private let text: String
  private let dimension: QuantityKind
  /// The variables with their unparsed values.
  private let names: [Named<String>]
  private var rest: Substring
  private var factors = 0

  /// Evaluates an expression, in the base units of `dimension`.
  static func evaluate(
    of text: String, in dimension: QuantityKind, names: [Named<String>]
  ) throws(ScalarParseError) -> Int64 {
    var expression = ExpressionEvaluator(
      text: text, dimension: dimension, names: names, rest: text[...])
    return try expression.parseSum()
  }

  private mutating func parseSum() throws(ScalarParseError) -> Int64 {
    var total = Decimal(0)
    var isNegative = skipSymbol("-")
    repeat {
      let term = try parseProduct()
      guard let sum = total.plus(isNegative ? term.negated : term) else { throw tooLarge }
      total = sum
      skipSpaces()
      guard let sign = rest.unicodeScalars.first else { break }
      guard sign == "+" || sign == "-" else {
        throw syntaxError("expected '+', '-' or '*' before '\(rest.prefix(30))'")
      }
      rest = Substring(rest.unicodeScalars.dropFirst())
      isNegative = sign == "-"
    } while true
    switch total.exactInteger(times: dimension.unit(spelled: "")?.numerator ?? 1, over: 1) {
    case .number(let value): return value
    case .tooLarge: throw tooLarge
    case .fraction:
      throw ScalarParseError(
        .notWhole, "'\(text.prefix(60))' is not a whole number of steps of \(dimension.baseUnit)")
    }
  }

  private mutating func parseProduct() throws(ScalarParseError) -> Decimal {
    var value = Decimal(1)
    var hasQuantity = dimension.unit(spelled: "") != nil  // Counts need no unit.
    repeat {
      let factor = try parseFactor()
      if factor.isQuantity {
        guard !hasQuantity else { throw syntaxError("two quantities cannot be multiplied") }
        hasQuantity = true
      }
      guard let product = value.times(factor.value) else { throw tooLarge }
      value = product
    } while skipSymbol("*")
    guard hasQuantity else {
      throw syntaxError("'\(text.prefix(60))' has a term without a unit")
    }
    return value
  }

  private mutating func parseFactor() throws(ScalarParseError) -> Factor {
    factors += 1
    guard factors <= Self.maxFactors else { throw syntaxError("the expression is too long") }
    skipSpaces()
    if let (number, after) = Decimal.parsePrefix(of: rest) {
      rest = after
      skipSpaces()
      let word = readWord()
      if word.isEmpty { return (number, isQuantity: false) }
      let unit = try dimension.parseUnit(after: text, rest: word)
      return makeFactor(baseUnits: try dimension.valueInBaseUnits(of: number, in: unit, text: text))
    }
    if rest.utf8.first?.isDigit == true {
      throw ScalarParseError(
        .outOfRange, "'\(rest.prefix(30))' has too many digits",
        hint: "a number has at most \(Decimal.maxDigits) digits")
    }
    let hasSign = skipSymbol("$")
    let name = readWord()
    guard !name.isEmpty else {
      throw syntaxError(
        "expected \(dimension.noun) or a name"
          + (rest.isEmpty ? "" : ", found '\(rest.prefix(30))'"))
    }
    guard let value = names.first(where: { $0.name == name })?.value else {
      throw ScalarParseError(
        .unknownLet, "unknown name '\(hasSign ? "$" : "")\(name.prefix(60))'",
        hint: DidYouMean.hint(for: name, among: names.map(\.name), kind: "names"))
    }
    if let (number, after) = Decimal.parsePrefix(of: value[...]), after.isEmpty {
      return (number, isQuantity: false)
    }
    return makeFactor(baseUnits: try dimension.parse(value))
  }

  /// Where no unit is needed, a value with a unit is a plain number too: `5 %` is 0.05.
  private func makeFactor(baseUnits: Int64) -> Factor {
    var value = Decimal(Int128(baseUnits))
    guard let one = dimension.unit(spelled: "") else { return (value, isQuantity: true) }
    // The base unit is a power of ten.
    value.scale = String(one.numerator).count - 1
    while value.scale > 0, value.coefficient.isMultiple(of: 10) {
      value.coefficient = value.coefficient / 10
      value.scale -= 1
    }
    return (value, isQuantity: false)
  }

  private mutating func skipSpaces() { rest = rest.drop { $0 == " " } }

  private mutating func skipSymbol(_ symbol: Unicode.Scalar) -> Bool {
    skipSpaces()
    guard rest.unicodeScalars.first == symbol else { return false }
    rest = Substring(rest.unicodeScalars.dropFirst())
    return true
  }

  /// Consumes a variable name or a unit.
  private mutating func readWord() -> String {
    let word = rest.unicodeScalars.prefix {
      $0.isPartOfWord || ["%", "/", "_"].contains($0)
    }
    rest = Substring(rest.unicodeScalars.dropFirst(word.count))
    return String(word)
  }

  private func syntaxError(_ message: String) -> ScalarParseError {
    ScalarParseError(
      .badExpression, message, hint: "write sums of products, as in '160 ms + 3 * $delay'")
  }

  private var tooLarge: ScalarParseError {
    ScalarParseError(
      .outOfRange, "'\(text.prefix(60))' is too large", hint: "allowed: \(dimension.rangeText)")
  }
}
