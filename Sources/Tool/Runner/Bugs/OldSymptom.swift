import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// The rules by which the releases before 0.3.0 wrote the symptom of a saved failure.
///
/// An old symptom has too little to compute today's. So the file's own runs supply that: each
/// failure counts that the old program would have described in the same way.
enum OldSymptom {
  /// Whether an earlier release wrote `old` for this failure, whose symptom is another one today.
  static func describes(_ old: Symptom, _ run: FailingRun, log: () -> [String]) -> Bool {
    guard run.symptom.property == old.property else { return false }
    guard let signature = old.signature else { return run.symptom.verdict == .presumablyViolated }
    let text = run.violation.explanation.replacing(#/^.*? panicked: /#, with: "")
    return isOfAnotherPython(signature, than: run.symptom.signature ?? "")
      || isOfFirstRelease(signature, text: text, log: log)
  }

  /// Whether the signature is what 0.1.0 wrote for a panic with this text and this log.
  private static func isOfFirstRelease(_ signature: String, text: String, log: () -> [String])
    -> Bool
  {
    let plain = kindAndPlace(of: text)
    guard plain != signature, let place = plain.firstMatch(of: /([^ (]+):(\d+)\)$/) else {
      return plain == signature
    }
    let start = plain[..<place.2.startIndex]
    guard signature.hasPrefix(start) else { return false }
    // Python prints the statement below the place, and Go the function above it.
    let lines = log()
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

  /// Whether two signatures of 0.2.0's form differ only as the versions of Python made them differ.
  ///
  /// Before 3.11, a function lacked its class, and equal statements were counted in the whole file.
  /// Before 3.12, a comprehension was a frame of its own, and so displaced the outermost one.
  private static func isOfAnotherPython(_ old: String, than new: String) -> Bool {
    let oldFrames = frames(of: old)
    let newFrames = frames(of: new)
    let isCut = (old + new).contains(/<(list|set|dict)comp>/)
    return (isCut || oldFrames.count == newFrames.count)
      && zip(oldFrames, newFrames).allSatisfy { one, other in
        if one.function == other.function { return one.rest == other.rest }
        let (short, long) = one.function.count < other.function.count ? (one, other) : (other, one)
        let inFile = numbered(short.rest)
        let inFunction = numbered(long.rest)
        return short.function.last == long.function.last
          && long.function.starts(with: short.function.dropLast()) && !one.rest.hasPrefix("(+")
          && inFile.statement == inFunction.statement && inFile.number >= inFunction.number
      }
  }

  /// Splits off the number that counts equal statements, as in `(assert ok #2)`.
  private static func numbered(_ text: Substring) -> (statement: Substring, number: Int) {
    let pattern = #/ #(\d+)\)/#
    return (
      text.replacing(pattern, with: ")"), text.firstMatch(of: pattern).flatMap { Int($0.1) } ?? 1
    )
  }

  /// Splits a signature before each function. The first part is the type, and has no function.
  private static func frames(of signature: String) -> [(function: [Substring], rest: Substring)] {
    let starts = signature.matches(of: /( in | < )([\w.<>]+) (?=\()/)
    let ends = starts.map(\.range.lowerBound) + [signature.endIndex]
    var frames = [(function: [Substring](), rest: signature[..<ends[0]])]
    var isComprehension = false
    for (start, end) in zip(starts, ends.dropFirst()) {
      let function = start.2.split(separator: ".")
      if isComprehension {
        frames[frames.count - 1].function = function
      } else {
        frames.append((function, signature[start.range.upperBound..<end]))
      }
      isComprehension = function.last?.hasSuffix("comp>") == true
    }
    // A last comprehension has lost the frame that would name its function.
    return isComprehension && frames.count > 2 ? frames.dropLast() : frames
  }
}

extension LoadedScenario {
  /// The ``bug`` with each symptom that it has today; empty without one. That may take some runs.
  ///
  /// A panic of 0.1.0 has fewer frames, so it can stand for several of today's.
  var currentBugs: [SavedBug] {
    guard let bug, bug.version.isEmpty, bug.symptom.signature != nil || mayBeOldStall else {
      return bug.map { [$0] } ?? []
    }
    let scenario = cases[0].scenario
    let simulator = simulator(for: "old symptom")
    let request = simulator.request(for: scenario, seed: seeds.first)
    var rerunner = simulator.rerunner(for: scenario, purpose: "seeds")
    let seeds = request.seed.seeds(at: 0...(bug.isKnown ? bug.furtherSeeds : 0))
    var seen: [Symptom] = []
    var found: [Symptom] = []
    let unchanged: Symptom? = rerunner.search(scenario, request, seeds: seeds) { outcome in
      for new in outcome.record.symptoms where !seen.contains(new) {
        if new == bug.symptom { return new }
        seen.append(new)
        guard let run = FailingRun(scenario, outcome, showing: new) else { continue }
        let isMeant = OldSymptom.describes(bug.symptom, run) {
          simulator.panickingStep(of: run)?.log ?? []
        }
        if isMeant { found.append(new) }
      }
      return nil
    }
    guard unchanged == nil, !found.isEmpty else { return [bug] }
    return found.map { symptom in
      var current = bug
      current.symptom = symptom
      return current
    }
  }

  /// 0.1.0 wrote no verdict for a stall, and 0.2.0 none for a violation. If the property can fail
  /// in both ways, only the comment of 0.1.0 shows that a stall may be meant.
  private var mayBeOldStall: Bool {
    let scenario = cases[0].scenario
    guard let symptom = bug?.symptom, symptom.verdict == .violated, scenario.liveness != nil
    else { return false }
    let demand = system(of: scenario).variant(for: scenario).demand(scenario, symptom.property)
    return demand.canOnlyStall
      || String(decoding: source.text, as: UTF8.self).contains("one of them shows the bug")
  }
}

extension BugClassifier {
  /// Returns the known panic of an earlier release that the failure is, under another symptom.
  ///
  /// The seeds of its file need not reach every caller that the release left out.
  mutating func oldPanic(among known: [KnownBug]) -> KnownBug? {
    let converted = known.filter {
      $0.bug.symptom.signature != nil && $0.input.bug?.symptom != $0.bug.symptom
    }
    guard failure.signature != nil, !converted.isEmpty, let run = repeatRun() else { return nil }
    return converted.first { old in
      guard let written = old.input.bug?.symptom else { return false }
      return OldSymptom.describes(written, run) { simulator.panickingStep(of: run)?.log ?? [] }
        && isOne(of: [HuntReport.Bug(run.symptom, needs: old.bug.needs)])
    }
  }
}
