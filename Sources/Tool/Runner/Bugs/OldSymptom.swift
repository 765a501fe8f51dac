import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// The rules by which the releases before 0.3.0 wrote the symptom of a saved failure.
///
/// An old symptom has too little to compute today's. So the file's own runs supply that: each
/// failure counts that the old program would have described in the same way.
enum OldSymptom {
  /// Whether an earlier release or its adapter gave this failure the symptom of `bug`.
  static func describes(_ bug: SavedBug, _ run: FailingRun, log: () -> [String]) -> Bool {
    let old = bug.symptom
    guard run.symptom.property == old.property else { return false }
    guard let signature = old.signature else { return run.symptom.verdict == .presumablyViolated }
    let lines = log()
    let text = run.violation.explanation.replacing(#/^.*? panicked: /#, with: "")
    return OldPythonFrame.describe(signature, as: run.symptom.signature ?? "", log: lines)
      || bug.version.isEmpty && isOfFirstRelease(signature, text: text, log: lines)
  }

  /// Whether the signature is what 0.1.0 wrote for a panic with this text and this log.
  private static func isOfFirstRelease(_ signature: String, text: String, log lines: [String])
    -> Bool
  {
    let plain = kindAndPlace(of: text)
    guard plain != signature, let place = plain.firstMatch(of: /([^ (]+):(\d+)\)$/) else {
      return plain == signature
    }
    let start = plain[..<place.2.startIndex]
    guard signature.hasPrefix(start) else { return false }
    // Python prints the statement below the place, and Go the function above it.
    let pairs = zip(lines, lines.dropFirst())
    let statement = pairs.first { above, _ in above.contains("\(place.1)\", line \(place.2),") }?.1
    let call = pairs.first { ($1 + " ").contains("/\(place.1):\(place.2) ") }?.0
    guard let code = statement ?? call?.replacing(/\([^()]*\)$/, with: "") else { return false }
    return signature == "\(start) \(code.drop(while: \.isWhitespace).prefix(200)))"
  }

  /// The type of an exception, or else the first plain words, and the place in brackets.
  private static func kindAndPlace(of text: String) -> String {
    if text.hasPrefix("your program ") { return text }
    if let exit = text.prefixMatch(of: #/the program exited with code \d+: /#) {
      let words = text[exit.range.upperBound...].split { $0.isWhitespace || "\",:".contains($0) }
      return exit.output
        + words.filter { $0.allSatisfy(\.isLetter) }.prefix(16).joined(separator: " ")
    }
    let start = text.hasSuffix(")") ? text.ranges(of: " (").last?.lowerBound : nil
    let place = start.map { text[$0...] }.flatMap { $0.contains(/:\d+\)$/) ? $0 : nil } ?? ""
    let words = text.dropLast(place.count).split(whereSeparator: \.isWhitespace)
    if let type = words.first, words.count == 1 || type.hasSuffix(":") {
      return String(type.prefix { $0 != ":" } + place)
    }
    let plain = words.filter { $0.allSatisfy { $0.isLetter || ":,".contains($0) } }
    return plain.prefix(8).joined(separator: " ") + place
  }

}

extension LoadedScenario {
  /// The ``bug`` with the symptom that it has today. That may take some runs.
  var currentBug: SavedBug? {
    guard let written = bug else { return nil }
    // A later version may have saved it with a copied adapter of 0.2.0.
    let mayBeOldPanic =
      written.symptom.signature != nil && (written.version.isEmpty || written.isKnown)
    guard mayBeOldPanic || mayBeOldStall else { return written }
    var bug = written
    let scenario = cases[0].scenario
    let executor = executor(for: cases[0]).part("old symptom")
    let request = executor.request(for: scenario, seed: seeds.first)
    var rerunner = Rerunner(executor)
    let seeds = request.seed.seeds(at: 0...(bug.isKnown ? bug.furtherSeeds : 0))
    var seen: [Symptom] = []
    var found: Symptom?
    let unchanged: Symptom? = rerunner.search(scenario, request, seeds: seeds) { outcome in
      for new in outcome.record.symptoms where !seen.contains(new) {
        if new == written.symptom { return new }
        seen.append(new)
        guard found == nil, let run = FailingRun(scenario, outcome, showing: new) else { continue }
        let isMeant = OldSymptom.describes(written, run) {
          executor.panickingStep(of: run)?.log ?? []
        }
        if isMeant { found = new }
      }
      return nil
    }
    bug.symptom = unchanged ?? found ?? written.symptom
    return bug
  }

  /// 0.1.0 wrote no verdict for a stall, and 0.2.0 none for a violation. If the property can fail
  /// in both ways, only the header of a file from 0.1.0 shows that a stall may be meant.
  private var mayBeOldStall: Bool {
    let scenario = cases[0].scenario
    guard let symptom = bug?.symptom, bug?.version == "", symptom.verdict == .violated,
      scenario.liveness != nil
    else { return false }
    let demand = system(of: scenario).variant(for: scenario).demand(scenario, symptom.property)
    return demand.canOnlyStall
      || String(decoding: source.text, as: UTF8.self).contains("one of them shows the bug")
  }
}

extension HuntedRun {
  /// Takes the run's panic for a known one of an earlier release, if that would have done so.
  ///
  /// A panic of 0.1.0 has fewer frames, so it can stand for several of today's.
  mutating func acceptOldPanic(among known: [KnownBug], _ whole: Executor) {
    let executor = whole.part("old panic")
    let converted = known.filter { $0.input.bug?.symptom != $0.bug.symptom }
    guard !converted.isEmpty, !endsAtKnownPanic,
      let index = failures.firstIndex(where: { $0.symptom.signature != nil }),
      var classifier = BugClassifier(
        failures[index], of: self, kept: [], keepsPartition: false, executor),
      let run = classifier.repeatRun()
    else { return }
    let old = converted.first { old in
      guard let written = old.input.bug, written.symptom.signature != nil else { return false }
      return OldSymptom.describes(written, run) { executor.panickingStep(of: run)?.log ?? [] }
        && classifier.isOne(of: [HuntReport.Bug(run.symptom, needs: old.bug.needs)])
    }
    guard let old else { return }
    failures[index] = Failure(old.bug.symptom, explanation: old.failure.explanation)
    failures[index].needs = old.bug.needs.compactMap(SavedBug.Need.init)
    failures.removeAll { $0.verdict == .presumablyViolated }
    endsAtKnownPanic = true
  }
}
