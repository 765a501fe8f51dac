import NocturneOutcomes

/// Joins the entries of a whiteboard into sentences that fit a number of lines.
struct Layout {
  typealias Sentence = Whiteboard.Sentence

  /// One for each series of entries of the same nodes. A deviation stands alone.
  private var sentences: [Sentence] = []
  private let rowWidth: Int

  /// - Parameter last: The step that violates the property.
  init(_ entries: [Entry], _ cast: Cast, last: UInt64?) {
    rowWidth = (entries.map(\.row.count).max() ?? 0) + 2
    var previous = ""
    for entry in entries {
      let subject = entry.subject(cast)
      var predicate = entry.predicate(cast)
      while predicate.hasSuffix(" ") { predicate.removeLast() }
      defer { previous = subject }
      guard let known = sentences.last, subject == previous, known.row == entry.row,
        !entry.isInput && max(known.weight, entry.weight) <= .plain
          && rowWidth + known.text.count + predicate.count + 4 <= Text.width
          || known.step == entry.step && entry.weight == .conflict
      else {
        let text = subject.isEmpty ? predicate : "\(subject) \(predicate)"
        sentences.append(
          Sentence(row: entry.row, text: text, weight: entry.weight, step: entry.step))
        continue
      }
      sentences[sentences.count - 1] = Sentence(
        row: known.row, text: "\(known.text), \(predicate)",
        weight: max(known.weight, entry.weight),
        step: entry.step)
    }
    for index in sentences.indices where sentences[index].weight == .conflict {
      sentences[index].text += sentences[index].step == last ? " ← the violation" : " ← in conflict"
    }
  }

  static func lines(of text: String, row: String, _ rowWidth: Int) -> [String] {
    // The arrow stays with its words.
    let joined = text.replacing("← the ", with: "←_the_").replacing("← in ", with: "←_in_")
    let margin = "  " + row + Text.spaces(rowWidth - row.count)
    return Text.wrapped(joined, after: margin, hanging: rowWidth + 4).map {
      $0.replacing("←_the_", with: "← the ").replacing("←_in_", with: "← in ")
    }
  }

  /// All sentences, each in its own line if there is room; nil if they do not fit.
  func fitting(_ height: Int) -> [Sentence]? {
    guard sentences.count < 8 * height else { return nil }
    return [sentences, packed].first { $0.map(lineCount).reduce(0, +) <= height }
  }

  /// Leaves out those sentences that are furthest from a deviation or a conflict.
  func folded(to height: Int) -> [Sentence] {
    if let all = fitting(height) { return all }
    let all = packed
    var kept = Set<Int>()
    var used = 0
    for index in Self.byImportance(all, height: height) {
      let neighbours = [index - 1, index + 1].count {
        kept.contains($0) || !all.indices.contains($0)
      }
      let cost = lineCount(of: all[index]) + 1 - neighbours
      if used + cost >= height, all[index].weight < .conflict || used >= height { continue }
      kept.insert(index)
      used += cost
    }
    var result: [Sentence] = []
    for index in all.indices where kept.contains(index) || index == 0 || kept.contains(index - 1) {
      let count = all.indices[index...].prefix { !kept.contains($0) }.count
      let gap = Sentence(row: "", text: "… \(count, of: "line") left out", weight: .minor, step: 0)
      result.append(count <= 1 && lineCount(of: all[index]) == 1 || count == 0 ? all[index] : gap)
    }
    return result
  }

  /// The conflicts, the last deviations, and then what leads to them or follows them.
  private static func byImportance(_ all: [Sentence], height: Int) -> [Int] {
    let conflicts = all.indices.filter { all[$0].weight == .conflict }
    let deviations = all.indices.filter { all[$0].weight == .deviation }.suffix(height / 3)
    let marked =
      (conflicts.isEmpty ? all.indices.suffix(1) : []) + conflicts.reversed()
      + deviations.reversed()
    let distances = all.indices.map { index in
      marked.map { $0 >= index ? 2 * ($0 - index) : 3 * (index - $0) }.min() ?? 0
    }
    return marked.withoutDuplicates
      + all.indices.filter { distances[$0] > 0 }.sorted {
        (distances[$0], $1) < (distances[$1], $0)
      }
  }

  private var packed: [Sentence] {
    sentences.reduce(into: []) { result, next in
      guard let last = result.last, last.row == next.row, max(last.weight, next.weight) <= .plain,
        rowWidth + last.text.count + next.text.count + 4 <= Text.width
      else { return result.append(next) }
      result[result.count - 1].text += "; " + next.text
      result[result.count - 1].step = next.step
    }
  }

  private func lineCount(of sentence: Sentence) -> Int {
    rowWidth + 2 + sentence.text.count <= Text.width
      ? 1 : Self.lines(of: sentence.text, row: "", rowWidth).count
  }
}
