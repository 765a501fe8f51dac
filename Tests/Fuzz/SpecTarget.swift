import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import NocturneTLAModel
import NocturneTLAPlus

extension FuzzTarget {
  /// Parses, compiles and checks a TLA+ module. Its configuration follows the first `@` line.
  static let specification = FuzzTarget(name: "tla") { bytes in
    let separator = bytes.firstRange(of: Array("\n@\n".utf8)) ?? bytes.count..<bytes.count
    let module = SourceText(name: "M.tla", bytes: Array(bytes[..<separator.lowerBound]))
    let model = SourceText(name: "M.cfg", bytes: Array(bytes[separator.upperBound...]))
    var options = SearchOptions()
    options.limits = SearchLimits(states: 50, bytes: 64 << 20, depth: 6)
    do {
      _ = try SpecExpectation(in: model)
      let specification = try Specification(
        ModuleSet(root: module) { _ in nil }, Configuration(parsing: model), limits: .small)
      let check = try SpecCheck(specification, options)
      precondition(
        check.kind != .evaluation || check.diagnostics.hasErrors, "an error without a place")
      if case (let states, let backTo?)? = check.trace?.tlcForm {
        precondition(backTo >= 1 && backTo <= states.count, "a broken lasso")
      }
    } catch {
      var diagnostics = (error as? SpecError)?.diagnostics ?? []
      if case SpecCheckError.refused(let reasons) = error { diagnostics = reasons }
      precondition(
        diagnostics.hasErrors && !diagnostics.rendered.isEmpty, "rejected without a diagnostic")
    }
  }
}
