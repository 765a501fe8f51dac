import Diagnostics
import ModelChecking
import Registration
import Runner

/// What a command line says of a model, held against what the model has.
struct CheckChoice {
  private let entry: ModelEntry
  private let arguments: ParsedArguments

  init(_ entry: ModelEntry, _ arguments: ParsedArguments) {
    (self.entry, self.arguments) = (entry, arguments)
  }

  /// The variant that was asked for; the first one unless said.
  func variant() throws(CheckRefusal) -> ModelVariant {
    guard let name = arguments.text(.variant) else { return entry.variants[0] }
    if let variant = entry.variants.first(where: { $0.name == name }) { return variant }
    throw refusal(
      .variant, name, CheckDiagnostic.unknownVariant, "'\(entry.name)' has no variant '\(name)'",
      DidYouMean.hint(for: name, among: entry.variants.map(\.name), kind: "variants"),
      exit: .badInput)
  }

  /// The names of the properties that were asked for; of all unless said.
  func properties() throws(CheckRefusal) -> [String] {
    let usual = entry.properties.map(\.name)
    // A model that may end expects its deadlocks, unless nothing is expected. Joined steps of nodes cannot show one.
    let isJoined = entry.isCluster && Self.reductions(arguments).contains("por")
    let deadlock = ModelProperty.noDeadlock.name
    let names = usual.contains(deadlock) || isJoined ? usual : usual + [deadlock]
    let chosen = arguments.texts(.property)
    for name in chosen where !names.contains(name) {
      throw refusal(
        .property, name, RunDiagnostic.unknownProperty, "'\(entry.name)' has no property '\(name)'",
        DidYouMean.hint(for: name, among: names, kind: "properties"), exit: .badInput)
    }
    return !chosen.isEmpty ? chosen : arguments.has(.noExpect) ? names : usual
  }

  /// What may be left out, where the model allows it.
  func reductions() throws(CheckRefusal) -> [String] {
    let (text, words) = (arguments.text(.reduce) ?? "", Self.reductions(arguments))
    for word in words where !entry.reductions.contains(word) {
      throw refusal(
        .reduce, text, CheckDiagnostic.noReduction,
        "'\(entry.name)' does not support the reduction '\(word)'",
        "it allows: \((["none"] + entry.reductions).joined(separator: ", "))")
    }
    return entry.isCluster ? Self.ofNodes(words) : words
  }

  /// What '--reduce' names.
  static func reductions(_ arguments: ParsedArguments) -> [String] {
    (arguments.text(.reduce) ?? "").split(separator: ",").map(String.init).filter { $0 != "none" }
  }

  /// Of nodes not both are left out at a time: orders of steps are by far the most.
  static func ofNodes(_ words: [String]) -> [String] {
    words.contains("hints") ? ["hints"] : words.contains("por") ? ["por"] : words
  }

  /// The values of all bounds, in their order.
  func bounds() throws(CheckRefusal) -> [Int] {
    var values = entry.bounds.map(\.usual)
    guard let text = arguments.text(.bounds) else { return values }
    let known = entry.bounds.map { bound in
      "\(bound.name) from \(bound.range.lowerBound) to \(bound.range.upperBound)"
    }
    let allowed = known.isEmpty ? "it has none" : "bounds: \(known.joined(separator: ", "))"
    var seen: Set<Int> = []
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      let sides = part.split(separator: "=", omittingEmptySubsequences: false).map(String.init)
      guard let place = entry.bounds.firstIndex(where: { $0.name == sides[0] }) else {
        let near = DidYouMean.nearest(to: sides[0], among: entry.bounds.map(\.name))
        throw refusal(
          .bounds, text, CheckDiagnostic.badBound, "'\(entry.name)' has no bound '\(sides[0])'",
          (near.map { "did you mean '\($0)'? " } ?? "") + allowed)
      }
      guard sides.count == 2, sides[1].utf8.allSatisfy({ (0x30...0x39).contains($0) }),
        let value = Int(sides[1]), entry.bounds[place].range.contains(value)
      else {
        throw refusal(
          .bounds, text, CheckDiagnostic.badBound, "'\(part)' is not a bound of '\(entry.name)'",
          allowed)
      }
      guard seen.insert(place).inserted else {
        throw refusal(
          .bounds, text, CheckDiagnostic.badBound, "'\(sides[0])' stands twice", allowed)
      }
      values[place] = value
    }
    return values
  }

  private func refusal(
    _ option: Option, _ text: String, _ code: some DiagnosticCode, _ message: String,
    _ hint: String,
    exit: ExitCode = .usage
  ) -> CheckRefusal {
    let line = CommandLineText(["check", entry.name, "--\(option.name)", text])
    return CheckRefusal(
      exit: exit, diagnostics: [line.diagnostic(code, at: 3, message, hint: hint)])
  }
}
