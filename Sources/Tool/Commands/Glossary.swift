/// The terms of the program's output. They are the rows of the tables in the guides' glossary.
enum Glossary {
  /// A row such as ``| `run`, `seed` | The meaning. |`` has two terms.
  static let entries: [(terms: [String], meaning: String)] =
    String(decoding: PackageResources.Glossary_md, as: UTF8.self).split(separator: "\n").compactMap
  { line in
    guard let row = line.wholeMatch(of: /\| `(.+?)` \| (.+) \|/) else { return nil }
    let meaning = row.2.replacing(/\[([^\]]+)\]\([^)]+\)/) { $0.1 }.replacing("`", with: "'")
    return (row.1.split(separator: "`, `").map(String.init), String(meaning))
  }

  /// Returns the meanings of a term. Case, hyphens and a plural do not matter.
  static func meanings(of term: String) -> [String] {
    func plain(_ text: String) -> String {
      let words = text.lowercased().replacing("-", with: " ").filter { $0 != ":" }
      return words.hasSuffix("s") ? String(words.dropLast()) : words
    }
    let exact = entries.filter { $0.terms.contains(term) }
    return (exact.isEmpty ? entries.filter { $0.terms.map(plain).contains(plain(term)) } : exact)
      .map(\.meaning)
  }
}
