import NocturneDiagnostics

/// The errors in a module or a configuration.
package struct SpecError: Error, Sendable {
  package var diagnostics: [Diagnostic]

  package init(_ diagnostics: [Diagnostic]) { self.diagnostics = diagnostics }

  init(
    in source: SourceText, at range: Range<Int>, _ code: SpecDiagnostic, _ message: String,
    hint: String?
  ) {
    diagnostics = [Diagnostic(in: source, at: range, code: code, message: message, hint: hint)]
  }

  /// Throws if the file is in UTF-16 or UTF-32.
  static func checkEncoding(of source: SourceText) throws(SpecError) {
    let code = SpecDiagnostic.syntax
    if let error = Diagnostic(wideEncodingOf: source.bytes, in: source.name, code: code) {
      throw SpecError([error])
    }
  }
}

/// The diagnostic codes of TLA+ modules and configurations.
package enum SpecDiagnostic: String, DiagnosticCode {
  case syntax = "tla-syntax"
  case unknownName = "tla-unknown-name"
  case duplicate = "tla-duplicate"
  case arguments = "tla-arguments"
  case module = "tla-module"
  case configuration = "tla-configuration"
  case level = "tla-level"
  case unsupported = "tla-unsupported"
  case evaluation = "tla-evaluation"
  case assertion = "tla-assertion"
  case falseFormula = "tla-false"
  case tooLarge = "tla-too-large"

  package var explanation: Explanation {
    switch self {
    case .syntax: Self.badSyntax
    case .unknownName: Self.missingName
    case .duplicate: Self.repeatedName
    case .arguments: Self.wrongArguments
    case .module: Self.missingModule
    case .configuration:
      Explanation(
        "The configuration does not fit the module",
        "It must give each constant a value, and name a SPECIFICATION, or an INIT and a NEXT.",
        example: "CONSTANT N = 3\nSPECIFICATION Spec\nINVARIANT TypeOK")
    case .level:
      Explanation(
        "A formula has the wrong level",
        "An invariant cannot have primes, an action cannot have temporal operators, and no "
          + "expression can be primed twice.",
        example: "Inv == x' > x   \\* write the PROPERTY [][x' > x]_x")
    case .unsupported:
      Explanation(
        "The specification uses something that Nocturne cannot check",
        "Nocturne has no real numbers, random values, hidden variables or input and output. "
          + "A configuration can replace such a definition with `Name <- Other`.",
        example: "Next == x' = RandomElement(S)   \\* write x' \\in S")
    case .evaluation:
      Explanation(
        "An expression has no value",
        "The trace leads to the state in which it was evaluated.",
        example: "Next == x' = Head(<<>>)")
    case .assertion:
      Explanation(
        "The condition of an Assert is false",
        "The trace leads to the state in which it was evaluated.",
        example: "Next == Assert(x < 3, \"too large\") /\\ x' = x + 1")
    case .falseFormula:
      Explanation(
        "The conjunct that makes a formula false",
        "It is the first false conjunct of a violated property, or of the action that came "
          + "nearest to a step.",
        example: "Inv == x > 0 /\\ x < 3   \\* for x = 3, the note points at x < 3")
    case .tooLarge:
      Explanation(
        "An evaluation needs too much memory, time or stack",
        "Use smaller constants, and check that each recursion ends.",
        example: "Init == x \\in SUBSET (1..100)")
    }
  }

  private static let badSyntax = Explanation(
    "The module is not valid TLA+",
    "In a bulleted list, each item must stay to the right of its bullet.",
    example: "Init == x = (1 + 2")

  private static let missingName = Explanation(
    "A name is not defined",
    "Define each name before its use, or add its module to EXTENDS.",
    example: "Size == Cardinality({1})   \\* needs EXTENDS FiniteSets")

  private static let repeatedName = Explanation(
    "A name is defined twice",
    "TLA+ has no shadowing: a parameter or a bound name must differ from every name in scope.",
    example: "VARIABLE x\nInv == \\A x \\in S : x > 0   \\* rename the bound x")

  private static let wrongArguments = Explanation(
    "An operator or an instance gets the wrong arguments",
    "An operator needs one argument for each parameter. An instance needs a value for each "
      + "constant and variable of its module: from WITH, or from the same name in scope.",
    example: "Longer == Append(log)   \\* write Append(log, entry)")

  private static let missingModule = Explanation(
    "A module cannot be loaded",
    "Module M must be in the file M.tla, beside the root module or in a --library folder. "
      + "Modules cannot import each other in a cycle.",
    example: "EXTENDS Graphs   \\* needs --library CommunityModules/modules")
}
