import NocturneOutcomes

/// Says in words what a monitor has found.
///
/// A monitor's sentence binds the formula's variables, and gives the value of each atom. It goes
/// into the JSON and into stored results, and `--verbose` prints it.
///
/// ```text
/// v = 7: chose(v) holds, by chose(value: 7) at replica 1; exists n: proposed(n, v) fails
/// replica 1 emitted chose(value: 7), while there is no proposed(n, 7)
/// ```
struct ViolationWords {
  private var bindings: [Substring: Substring] = [:]

  private static let maxListedFacts: Int = 6
  private static let irregularPasts: Set<Substring> = [
    "bought", "chose", "found", "gave", "got", "held", "kept", "led", "made", "paid", "read", "saw",
    "sent", "sold", "spent", "took", "won", "wrote",
  ]

  /// Returns any other sentence as it is.
  static func text(of sentence: String) -> String {
    if sentence.utf8.count > 4_000 { return sentence }
    var words: ViolationWords = ViolationWords()
    let clauses: [String?] = words.takeBindings(from: sentence).split(separator: "; ")
      .map(words.text)
    let known: [String] = clauses.compactMap(\.self).filter { !$0.isEmpty }.withoutDuplicates
    if clauses.contains(nil) || known.isEmpty { return disagreement(in: sentence) ?? sentence }
    func isNegative(_ text: String) -> Bool {
      text.hasPrefix("there is no ") || text.hasSuffix(" does not hold")
    }
    return [known.filter { !isNegative($0) }, known.filter(isNegative)].filter { !$0.isEmpty }
      .map { $0.joined(separator: " and ") }.joined(separator: ", while ")
  }

  /// A headline has the name of a fact as its verb, which is English only in the past tense.
  private static func disagreement(in sentence: String) -> String? {
    let words: [Substring] = sentence.split(separator: " ")
    guard let index = words.firstIndex(of: "different"), index > 2, index < 7,
      words[index - 2].allSatisfy(\.isNumber), case let verb = words[index - 1],
      !verb.hasSuffix("ed"), !irregularPasts.contains(verb)
    else { return nil }
    return (words[..<(index - 1)] + ["emitted '\(verb)' with"] + words[index...])
      .joined(separator: " ")
  }

  /// Returns the rest of the sentence.
  private mutating func takeBindings(from sentence: String) -> Substring {
    var rest: Substring = sentence[...]
    guard sentence.contains(" = ") else { return rest }
    let binding: Regex<(Substring, Substring, Substring, Substring)> =
      #/(\w+) = ("(?:[^"\\]|\\.)*"|[^,:]+)([,:])\s/#
    while let match = rest.prefixMatch(of: binding) {
      bindings[match.1] = match.2
      rest = rest[match.range.upperBound...]
      if match.3 == ":" { return rest }
    }
    return sentence[...]
  }

  /// Empty for a comparison of variables, because the facts show their values. Nil if the clause
  /// is not about an atom.
  private func text(of clause: Substring) -> String? {
    if let sums = clause.firstRange(of: " fails, as ") {
      return "\(bound(clause[..<sums.upperBound]))\(clause[sums.upperBound...]) is false"
    }
    if clause.contains(" holds, as ") { return bound(clause) }
    let mark = clause.firstRange(of: " holds, by ") ?? clause.firstRange(of: " fails, by ")
    let head: Substring = mark.map { clause[..<$0.upperBound].dropLast(", by ".count) } ?? clause
    let holds: Bool = head.hasSuffix(" holds")
    guard holds || head.hasSuffix(" fails") else { return nil }
    let atom: Substring = head.dropLast(" holds".count)
    let name: Substring = atom.prefix { $0 != "(" }
    let isFact: Bool = !name.contains(" ")
    if !holds, name.hasPrefix("exists "), let colon = atom.firstRange(of: ": ") {
      return "there is no " + bound(atom[colon.upperBound...])
    }
    if let mark {
      guard let facts = emitters(of: clause[mark.upperBound...]) else { return nil }
      return isFact && holds ? facts : "\(facts), so \(bound(head))"
    }
    if isFact { return atom + (holds ? " holds" : " does not hold") }
    return name == atom && !name.contains(":") ? "" : bound(head)
  }

  /// Turns `a(…) at replica 0 and b(…) at replica 1` around; nil if these are no facts.
  private func emitters(of list: Substring) -> String? {
    var texts: [String] = []
    var pending: String = ""
    var previous: Substring = ""
    for part in list.split(separator: " and ") {
      pending += part
      guard let place = pending.ranges(of: ") at ").last else {
        // A string in a fact has this word.
        pending += " and "
        continue
      }
      let node: Substring = pending[place.upperBound...]
      let fact: Substring = pending[...place.lowerBound]
      texts.append(
        (node == previous ? "" : node + " emitted ") + fact.dropLast(fact.hasSuffix("()") ? 2 : 0))
      previous = node
      pending = ""
    }
    // The monitor lists no more than these.
    let rest: String = texts.count == Self.maxListedFacts ? " (and perhaps more)" : ""
    return pending.isEmpty ? texts.joined(separator: " and ") + rest : nil
  }

  /// The text with values in place of the variables. Strings, labels and names of facts stay.
  private func bound(_ text: Substring) -> String {
    String(text).replacing(#/"(?:[^"\\]|\\.)*"|\w+[:(]?/#) { bindings[$0.output] ?? $0.output }
  }
}
