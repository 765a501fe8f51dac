import NocturneOutcomes

/// Says in words what a monitor has found.
///
/// A monitor's sentence binds the formula's variables, and gives the value of each atom. It goes
/// into the JSON and into stored results, and `--verbose` prints it.
///
/// ```text
/// v = 7: chose(v) holds, by chose(value: 7) at replica 1; exists n: proposed(n, v) fails
/// replica 1 emitted chose(value: 7), but there is no proposed(n, 7)
/// ```
struct ViolationWords {
  private var bindings: [Substring: Substring] = [:]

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
    let last: String = known[known.count - 1]
    let isNegative: Bool = last.hasPrefix("there is no ") || last.hasSuffix(" does not hold")
    if known.count == 1 { return last }
    return known.dropLast().joined(separator: ", ") + (isNegative ? ", but " : ", and ") + last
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
    if let mark = clause.firstRange(of: " holds, by ") ?? clause.firstRange(of: " fails, by ") {
      let atom: Substring = clause[..<mark.lowerBound]
      let isTooFew: Bool = atom.contains(" >") && clause[mark].hasPrefix(" fails")
      return emitters(of: clause[mark.upperBound...]).map { (isTooFew ? "only " : "") + $0 }
    }
    if clause.contains(" fails, as ") || clause.contains(" holds, as ") { return bound(clause) }
    guard clause.hasSuffix(" holds") || clause.hasSuffix(" fails") else { return nil }
    let atom: Substring = clause.dropLast(" holds".count)
    let name: Substring = atom.prefix { $0 != "(" }
    let isFact: Bool = !name.contains(" ")
    if !isFact, name == atom { return "" }
    if clause.hasSuffix(" holds") { return isFact ? String(clause) : bound(clause) }
    if isFact { return atom + " does not hold" }
    guard name.hasPrefix("exists "), let colon = atom.firstRange(of: ": ") else {
      return bound(clause)
    }
    return "there is no " + bound(atom[colon.upperBound...])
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
    return pending.isEmpty ? texts.joined(separator: " and ") : nil
  }

  /// The text with values in place of the variables.
  private func bound(_ text: Substring) -> String {
    String(text).replacing(/\w+/) { bindings[$0.output] ?? $0.output }
  }
}
