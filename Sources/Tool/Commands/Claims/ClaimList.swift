import NocturneDiagnostics
import NocturneScenarios
import NocturneShippedSpecs

/// The claims and flaws of some files, with the errors in those files.
struct ClaimList {
  private(set) var claims: [Claim] = []
  private(set) var flaws: [Flaw] = []
  private(set) var diagnostics: [Diagnostic] = []
  /// The file that is being read.
  private var source = SourceText(name: "", text: "")

  /// The files under `specs/claims`. The main paper's comes first.
  static var shippedFiles: [SourceText] {
    SpecLibrary.paths.filter { $0.hasPrefix("specs/claims/") }.compactMap(SpecLibrary.file)
      .sorted { $0.name.hasSuffix("/nocturne.yaml") && !$1.name.hasSuffix("/nocturne.yaml") }
  }

  var ids: [String] { claims.map(\.id) + flaws.map(\.id) }

  init(_ files: [SourceText]) {
    for file in files {
      source = file
      let (tree, errors) = YAMLNode.parse(file)
      diagnostics += errors
      guard let tree else { continue }
      checkKeys(of: tree, ["paper", "claims", "flaws"])
      let paper = text("paper", of: tree)
      for entry in tree["claims"]?.entries ?? [] { readClaim(entry, of: paper) }
      for entry in tree["flaws"]?.entries ?? [] {
        checkNumber(entry)
        let node = entry.value
        checkKeys(of: node, ["section", "problem", "repair"])
        let flaw = Flaw(
          id: entry.key, paper: paper, section: text("section", of: node),
          problem: text("problem", of: node), repair: text("repair", of: node))
        flaws.append(flaw)
      }
    }
  }

  /// The fields that give a claim's reason, with the kind that each implies.
  private static let reasons: KeyValuePairs<String, Claim.Kind> = [
    "nearest": .nearest, "missing": .testable, "editorial": .editorial, "untestable": .notTestable,
  ]

  private mutating func readClaim(_ entry: YAMLEntry, of paper: String) {
    checkNumber(entry)
    let node = entry.value
    let keys = ["section", "claim", "flaws", "headline", "note", "like", "published", "repaired"]
    checkKeys(of: node, keys + Self.reasons.map(\.key))
    var claim = Claim(
      id: entry.key, paper: paper, section: text("section", of: node),
      statement: text("claim", of: node))
    claim.note = node["note"].map { text(of: $0) }
    claim.headline = node["headline"].map { text(of: $0) }
    claim.flaws = (node["flaws"]?.items ?? []).map { text(of: $0) }
    claim.sides = Claim.Design.allCases.compactMap { design in
      node[design.rawValue].map { readSide($0, design) }
    }
    if let like = node["like"] {
      if claim.sides.isEmpty, let other = claims.first(where: { $0.id == like.text }) {
        claim.sides = other.sides
        claim.kind = other.kind
        claim.reason = other.reason
      } else {
        report(like.range, "'like' needs an earlier claim", hint: "it replaces all own evidence")
      }
    }
    let given = Self.reasons.filter { node[$0.key] != nil }
    for (key, kind) in given {
      claim.kind = kind
      claim.reason = text(key, of: node)
    }
    if given.count > 1 || claim.sides.isEmpty == given.allSatisfy({ $0.value == .nearest }) {
      report(
        entry.range, "\(entry.key) needs either evidence, or one reason why it has none",
        hint: "give 'published' or 'repaired'; or one of 'missing', 'editorial' and 'untestable'")
    }
    claims.append(claim)
  }

  private mutating func readSide(_ node: YAMLNode, _ design: Claim.Design) -> Claim.Side {
    var evidence: [ClaimEvidence] = []
    for entry in node.entries where entry.key != "predicted" {
      let words = entry.key.split(separator: " ").map(String.init)
      guard let method = words.first.flatMap(ClaimExperiment.Method.init),
        words.count == 2 || words.count == 3 && method != .spec
      else {
        report(
          entry.range, "'\(entry.key)' is not an experiment",
          hint: "write 'run', 'check' or 'audit' with SCENARIO [CASE], or 'spec CONFIGURATION'")
        continue
      }
      let experiment = ClaimExperiment(
        method: method, name: words[1], caseName: words.dropFirst(2).first)
      for item in entry.value.items {
        evidence.append(ClaimEvidence(text(of: item), of: experiment, in: source, at: item.range))
      }
    }
    let predicted = [Claim.Verdict.holds, .refuted].first { $0.rawValue == node["predicted"]?.text }
    if predicted == nil || evidence.isEmpty {
      report(
        node.range, "'\(design)' needs a prediction and evidence",
        hint: "write 'predicted: holds' or 'predicted: refuted', and at least one experiment")
    }
    return Claim.Side(design: design, predicted: predicted ?? .holds, evidence: evidence)
  }

  private mutating func checkNumber(_ entry: YAMLEntry) {
    guard ids.contains(entry.key) else { return }
    report(entry.range, "\(entry.key) is listed twice", hint: "give it a new number")
  }

  private mutating func checkKeys(of node: YAMLNode, _ known: [String]) {
    for entry in node.entries where !known.contains(entry.key) {
      report(
        entry.range, "unknown field '\(entry.key)'",
        hint: DidYouMean.hint(for: entry.key, among: known, kind: "fields"))
    }
  }

  private mutating func text(_ key: String, of node: YAMLNode) -> String {
    if let value = node[key] { return text(of: value) }
    report(node.range, "'\(key)' is missing", hint: "add it; ShippedSystems.md has an example")
    return ""
  }

  private mutating func text(of node: YAMLNode) -> String {
    if let text = node.text, !text.isEmpty { return text }
    report(node.range, "expected a text", hint: "put a text with ': ' in double quotes")
    return ""
  }

  private mutating func report(_ range: Range<Int>, _ message: String, hint: String) {
    diagnostics.append(
      Diagnostic(
        in: source, at: range, code: ClaimDiagnostic.badClaim, message: message, hint: hint))
  }
}
