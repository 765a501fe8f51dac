import NocturneDiagnostics

@testable import NocturneTLAPlus

func moduleText(_ body: String, named name: String = "M") -> SourceText {
  SourceText(name: name + ".tla", text: "---- MODULE \(name) ----\n\(body)\n====\n")
}

/// Loads the module `M` with this body. `others` holds the bodies of further modules.
func load(_ body: String, _ others: [String: String] = [:]) throws(SpecError) -> ModuleSet {
  try ModuleSet(root: moduleText(body)) { name in others[name].map { moduleText($0, named: name) } }
}

/// The diagnostics that a call throws.
func diagnostics(_ call: () throws -> Any?) -> [Diagnostic] {
  do {
    _ = try call()
    return []
  } catch {
    return (error as? SpecError)?.diagnostics ?? []
  }
}

/// Parses a whole text as an expression, and writes its tree with all parentheses.
func tree(of text: String) throws(SpecError) -> String {
  let source = SourceText(name: "e", text: text)
  var parser = Parser(source: source, file: 0, tokens: try Lexer.tokens(in: source))
  let expression = try parser.expression()
  guard parser.next.kind == .end else { throw parser.expected("the end") }
  return expression.tree
}

extension NocturneTLAPlus.Expression {
  var tree: String {
    func list(_ head: String, _ parts: [Self], _ bounds: [Bound] = []) -> String {
      let bounds = bounds.map { bound in
        bound.names.map(\.text).joined(separator: ",") + (bound.set.map { ":" + $0.tree } ?? "")
      }
      return "(" + ([head] + bounds + parts.map(\.tree)).joined(separator: " ") + ")"
    }
    func text(_ call: Call) -> String {
      call.arguments.isEmpty ? call.name.text : list(call.name.text, call.arguments)
    }
    return switch kind {
    case .number(let value): "\(value)"
    case .string(let value): "\"\(value)\""
    case .apply(let call, let instances): (instances + [call]).map(text).joined(separator: "!")
    case .and(let parts): list("and", parts)
    case .or(let parts): list("or", parts)
    case .product(let parts): list("product", parts)
    case .conditional(let condition, let one, let other): list("if", [condition, one, other])
    case .cases(let arms, let other):
      list("case", arms.flatMap { [$0.guard, $0.value] } + [other].compactMap(\.self))
    case .local(let units, let body): list("let\(units.count)", [body])
    case .lambda(let names, let body): list("lambda", [body], [Bound(names: names)])
    case .forAll(let bounds, let body): list("all", [body], bounds)
    case .exists(let bounds, let body): list("some", [body], bounds)
    case .choose(let bound, let body): list("choose", [body], [bound])
    case .set(let parts): list("set", parts)
    case .filter(let bound, let body): list("filter", [body], [bound])
    case .map(let body, let bounds): list("map", [body], bounds)
    case .tuple(let parts): list("tuple", parts)
    case .record(let fields): list("record", [], fields.map { Bound(names: [$0], set: $1) })
    case .recordSet(let fields): list("records", [], fields.map { Bound(names: [$0], set: $1) })
    case .function(let bounds, let body): list("function", [body], bounds)
    case .functionSet(let one, let other): list("functions", [one, other])
    case .subscripted(let one, let other): list("at", [one, other])
    case .except(let base, let updates): list("except", [base] + updates.flatMap { $0 + [$1] })
    case .actionOrStutter(let action, let variables): list("square", [action, variables])
    case .actionWithChange(let action, let variables): list("angle", [action, variables])
    case .fairness(let isStrong, let action, let variables):
      list(isStrong ? "SF" : "WF", [action, variables])
    case .item(let name, let number): "(item \(name.text) \(number))"
    case .unsupported: "unsupported"
    }
  }
}
