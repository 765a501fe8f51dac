import NocturneOutcomes

/// The answer of `run`, `hunt`, `check` or `capacity`. All four have these parts, in this order.
struct Screen {
  /// The most lines, apart from the evidence. A command may add two that name its files.
  static let height = 23

  /// The first word of the answer.
  let word: String
  let subject: String
  /// The answer in a few words; may be empty.
  let gist: String
  /// One sentence for each failure.
  var failures: [Block] = []
  /// A trace or a drawing.
  var evidence: [Block] = []
  /// Returns the figures that fit in so many lines. Only this part gives way to the others.
  var details: (_ height: Int) -> [Block] = { _ in [] }
  /// The answer's limits and assumptions.
  var scope: [Block] = []
  /// The lines for scripts, and then the command to go on.
  var ending: [String] = []
  /// The path of the full report.
  var report: String?
  /// Whether `--verbose` would print more.
  var hasMore = true

  var text: String {
    let head =
      [.title("\(word) \(subject)" + (gist.isEmpty ? "" : ": " + gist)), .gap]
      + failures + [.gap]
    let more = "More: --verbose, 'nocturne explain WORD'" + (report.map { ", or \($0)" } ?? "")
    let foot = scope + [.gap, .lines(ending + (hasMore ? [more] : []))]
    return (head + evidence + [.gap] + details(Self.height - head.height - foot.height) + foot).text
  }
}

extension OverallResult {
  /// The first word of an answer.
  package var word: String { word(showsFailure: false) }

  /// The same for an answer that may show nothing but failures.
  func word(showsFailure: Bool) -> String {
    switch self {
    case .met: showsFailure ? "EXPECTED FAILURE" : "PASSED"
    case .unmet: "FAILED"
    case .inconclusive: "INCONCLUSIVE"
    }
  }
}

extension Block {
  /// A row with the first items that fit in so many lines, and the number of the others.
  static func list(_ label: String, _ items: [String], separator: String = ", ", lines: Int = 2)
    -> Block
  {
    func row(_ count: Int) -> Block {
      let rest = count < items.count ? ["and \(items.count - count) more"] : []
      return .row(label, (items.prefix(count) + rest).joined(separator: separator))
    }
    return row((0...min(items.count, 60)).last { $0 <= 1 || [row($0)].height <= lines } ?? 0)
  }

  /// The one line about cases that violate properties on purpose.
  static func expectedFailures(_ properties: [[String]]) -> Block {
    var names = properties.compactMap(\.first).withoutDuplicates
    guard !names.isEmpty else { return .lines([]) }
    names[0] =
      NumberFormat.pluralised(properties.count, "case violates ", "cases violate ") + names[0]
    return .list("as expected", names, lines: 1)
  }
}

extension [Block] {
  /// The first blocks that fit in so many lines.
  func fitting(_ height: Int) -> [Block] {
    var used = 0
    return Array(
      prefix {
        used += [$0].height
        return used <= height
      })
  }
}
