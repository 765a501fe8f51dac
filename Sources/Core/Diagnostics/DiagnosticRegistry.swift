/// All diagnostic codes of a program, for `nocturne explain CODE`.
package struct DiagnosticRegistry: Sendable {
  /// Every code with its explanation, sorted by code.
  package let entries: [(code: String, explanation: Explanation)]

  /// Collects the codes of several enumerations.
  ///
  /// - Precondition: No two codes have the same name.
  package init(_ kinds: [any DiagnosticCode.Type]) {
    var entries: [(code: String, explanation: Explanation)] = []
    for kind in kinds { entries += Self.entries(of: kind) }
    entries.sort { $0.code.utf8.lexicographicallyPrecedes($1.code.utf8) }
    for (one, next) in zip(entries, entries.dropFirst()) {
      precondition(one.code != next.code, "two kinds of diagnostic are called \(one.code)")
    }
    self.entries = entries
  }

  /// The page that `nocturne explain` prints; ends in a newline.
  package func explanationText(for code: String) -> String? {
    guard let (_, explanation) = entries.first(where: { $0.code == code }) else { return nil }
    var page = "\(code): \(explanation.summary)\n\n\(explanation.text)\n\nExample:\n"
    for line in explanation.example.split(separator: "\n", omittingEmptySubsequences: false) {
      page += line.isEmpty ? "\n" : "    \(line)\n"
    }
    return page
  }

  private static func entries<Code: DiagnosticCode>(
    of kind: Code.Type
  ) -> [(code: String, explanation: Explanation)] {
    kind.allCases.map { ($0.rawValue, $0.explanation) }
  }
}
