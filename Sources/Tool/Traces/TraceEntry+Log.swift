import NocturneFormatting
import NocturneOutcomes

extension TraceEntry {
  package var logLines: [String] { keepingLosses(12).log.map { "log: " + $0 } }

  /// The step with at most so many lines about what a power loss has taken.
  func keepingLosses(_ count: Int) -> Self {
    let losses = log.indices.filter { log[$0].hasPrefix("lost: ") }
    guard losses.count > count else { return self }
    var short = self
    for index in losses[count...].reversed() { short.log.remove(at: index) }
    short.log[losses[count - 1]] = "lost: \(losses.count - count + 1) more"
    return short
  }

  /// The step without the help text that many programs print after an error.
  var withoutUsageText: Self {
    guard let start = log.firstIndex(where: { $0.lowercased().hasPrefix("usage:") }), start > 0
    else { return self }
    var short: Self = self
    short.log =
      log[..<start]
      + log[(start + 1)...].filter { $0.first?.isWhitespace == false && !$0.hasSuffix(":") }
    return short
  }

  /// The log lines of a step that has panicked. A Byzantine node has no fact that says so.
  package var traceback: [String] {
    let hasPanicked =
      facts.contains { $0.hasPrefix("+panicked(") }
      || log.contains { $0.hasPrefix("Traceback (") || $0.hasPrefix("panic: ") }
    let lines: [String] = hasPanicked ? withoutUsageText.logLines : []
    // Some servers write a report of hundreds of lines as they crash.
    let kept: Int = 30
    guard lines.count > 2 * kept + 1 else { return lines }
    let gap: String = "log: … \(lines.count - 2 * kept) more lines; 'replay --trace log' has them"
    return lines.prefix(kept) + [gap] + lines.suffix(kept)
  }
}
