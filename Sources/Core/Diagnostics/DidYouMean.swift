/// Spelling suggestions for unknown names.
package enum DidYouMean {
  /// Longer words get no suggestion, because edit distance takes quadratic time.
  static let maxWordLength = 64
  static let maxListedNames = 40

  /// The closest candidate within an edit distance of `max(1, length / 3)`, ignoring case.
  ///
  /// Ties are broken by case-sensitive distance, then by the order of `candidates`.
  package static func closestSpelling(to word: String, among candidates: [String]) -> String? {
    let letters = Array(word.unicodeScalars)
    guard !letters.isEmpty, letters.count <= maxWordLength else { return nil }
    let lowered = letters.map(lowercased)
    var best: (candidate: String, distance: Int, exact: Int)?
    for candidate in candidates {
      let other = Array(candidate.unicodeScalars)
      guard other.count <= maxWordLength else { continue }
      let distance = Self.editDistance(lowered, other.map(lowercased))
      guard distance <= max(1, letters.count / 3), distance < other.count else { continue }
      let exact = Self.editDistance(letters, other)
      if let best, (best.distance, best.exact) <= (distance, exact) { continue }
      best = (candidate, distance, exact)
    }
    return best?.candidate
  }

  /// A hint such as `did you mean 'x'? Known faults: a, b, x`, where `kind` is `faults`.
  package static func hint(for word: String, among candidates: [String], kind: String) -> String {
    guard !candidates.isEmpty else { return "there are no \(kind) here" }
    let suggestion =
      closestSpelling(to: word, among: candidates).map { "did you mean '\($0)'? " } ?? ""
    return suggestion + formatKnownNames(candidates, kind: kind)
  }

  /// A list such as `Known faults: a, b, x`, truncated after 40 names.
  package static func formatKnownNames(_ candidates: [String], kind: String) -> String {
    let shown = candidates.prefix(maxListedNames).joined(separator: ", ")
    let rest = candidates.count - maxListedNames
    return "Known \(kind): \(shown)" + (rest > 0 ? " and \(rest) more" : "")
  }

  /// The restricted Damerau–Levenshtein distance (optimal string alignment). It counts insertions,
  /// deletions, substitutions and adjacent transpositions.
  ///
  /// - Source: F. J. Damerau, *A technique for computer detection and correction of spelling
  ///   errors* (CACM 1964).
  /// - Complexity: O(product of the lengths).
  package static func editDistance(_ left: [Unicode.Scalar], _ right: [Unicode.Scalar]) -> Int {
    var beforeLast: [Int] = []
    var last = Array(0...right.count)
    for (row, letter) in left.enumerated() {
      var current = [row + 1]
      for (column, other) in right.enumerated() {
        let substitution = last[column] + (letter == other ? 0 : 1)
        var cost = min(substitution, last[column + 1] + 1, current[column] + 1)
        if row > 0, column > 0, letter == right[column - 1], left[row - 1] == other {
          cost = min(cost, beforeLast[column - 1] + 1)
        }
        current.append(cost)
      }
      beforeLast = last
      last = current
    }
    return last[right.count]
  }

  /// Lower-cases ASCII letters only.
  private static func lowercased(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
    guard ("A"..."Z").contains(scalar) else { return scalar }
    return Unicode.Scalar(UInt8(scalar.value) + 32)
  }
}
