import NocturneDiagnostics
import NocturneReporting
import NocturneRunner

/// A statement of a paper, with the experiments that decide it.
struct Claim {
  enum Kind: String {
    case testable
    /// The evidence decides only a related statement.
    case nearest
    /// A slip in the text, which reading or arithmetic shows.
    case editorial
    case notTestable = "not-testable"

    /// Rewords a verdict for a claim of this kind. A nearest test cannot prove or refute its claim.
    func word(_ verdict: some RawRepresentable<String>) -> String {
      guard self == .nearest else { return verdict.rawValue }
      return verdict.rawValue.replacing("holds", with: "supported")
        .replacing("refuted", with: "questioned")
    }
  }

  enum Design: String, CaseIterable { case published, repaired }

  enum Verdict: String {
    case holds, refuted
    /// The evidence is vacuous, inconclusive, contradictory, or did not run. Never a prediction.
    case undecided
  }

  /// The evidence about one design.
  struct Side {
    let design: Design
    let predicted: Verdict
    let evidence: [ClaimEvidence]
  }

  let id: String
  let paper: String
  let section: String
  let statement: String
  var kind = Kind.testable
  /// The statement that `nearest` tests instead, or the reason why there is no evidence.
  var reason: String?
  /// Our reading of the paper. It is not a result.
  var note: String?
  /// A few words for the summary; only the most important claims have them.
  var headline: String?
  var flaws: [String] = []
  var sides: [Side] = []

  var evidence: [ClaimEvidence] { sides.flatMap(\.evidence) }

  subscript(design: Design) -> Side? { sides.first { $0.design == design } }
}

/// A defect of a paper, and what the repaired design does instead.
struct Flaw {
  let id: String
  let paper: String
  let section: String
  let problem: String
  let repair: String
}

/// A command whose result can decide claims.
struct ClaimExperiment: Hashable {
  enum Method: String, CaseIterable { case run, check, spec, audit }

  let method: Method
  /// A scenario, or a TLC configuration without its suffix.
  let name: String
  let caseName: String?

  /// The scenario and the case, as arguments of a command.
  var arguments: [String] { [name] + (caseName.map { ["--case", $0] } ?? []) }

  /// The command line that repeats the experiment in a checkout.
  var command: String {
    func line(_ words: [String]) -> String {
      ShellQuoting.commandLine([CommandLineText.program] + words)
    }
    switch method {
    case .run, .check: return line([method.rawValue] + arguments)
    case .audit:
      return line(["run"] + arguments + ["--ledger", "ledger"]) + " && "
        + line(["audit", "ledger"])
    case .spec:
      return line(["spec", "check", ShippedModel(name)?.file.name ?? name])
    }
  }
}

/// One result of an experiment that a claim needs.
struct ClaimEvidence {
  enum Subject {
    /// A property, a TLA+ operator, a figure under `paper:`, or an audit's `PASS`.
    case name(String)
    /// A figure that must meet a bound, such as `below 200 ms`.
    case bound(figure: String, String)
    /// A curve under `scaling:` that must grow no faster than the paper says.
    case growth(figure: String, curve: String)
  }

  let experiment: ClaimExperiment
  /// The evidence as it is written, such as `not Agreement`.
  let text: String
  let subject: Subject
  /// Whether the claim needs the subject to be violated.
  let isNegated: Bool
  let source: SourceText
  let range: Range<Int>

  init(_ text: String, of experiment: ClaimExperiment, in source: SourceText, at range: Range<Int>)
  {
    self.text = text
    self.experiment = experiment
    self.source = source
    self.range = range
    isNegated = text.hasPrefix("not ")
    let words = text.split(separator: " ").dropFirst(isNegated ? 1 : 0).map(String.init)
    if words.count == 5, words[0] == "growth", words[1] == "of", words[3] == "in" {
      subject = .growth(figure: words[2], curve: words[4])
    } else if words.count > 1 {
      subject = .bound(figure: words[0], words.dropFirst().joined(separator: " "))
    } else {
      subject = .name(words.first ?? "")
    }
  }

  /// The name of the property or figure.
  var name: String {
    switch subject {
    case .name(let name), .bound(let name, _), .growth(let name, _): name
    }
  }

  /// The operator, such as `Teleport!I1`, if the experiment checks a specification.
  var tla: String? {
    experiment.method == .spec ? ShippedModel.module(of: experiment.name) + "!" + name : nil
  }
}

/// The diagnostic codes of `claims` and `spec xref`.
enum ClaimDiagnostic: String, DiagnosticCode {
  case unknownClaim = "unknown-claim"
  case badClaim = "bad-claim"
  case dangling = "dangling-reference"

  var explanation: Explanation {
    switch self {
    case .unknownClaim:
      Explanation(
        "There is no such claim or flaw", "'nocturne claims' lists all of them.",
        example: "nocturne claims NOC-034 FN-01")
    case .badClaim:
      Explanation(
        "An entry under specs/claims is malformed",
        "A claim has evidence with a prediction, or else the reason why it has none. "
          + "The guide ShippedSystems.md describes the fields.",
        example: "published:\n  predicted: refuted\n  run noc-s1-fork published-two-writers: S1")
    case .dangling:
      Explanation(
        "A reference leads nowhere",
        "A file cites a claim that is not listed. Or a claim or a property names a scenario, case, "
          + "property, figure, configuration or operator that does not exist or is never checked.",
        example: "nocturne spec xref")
    }
  }
}
