import NocturneOutcomes
import NocturneHost
import NocturneReporting
import NocturneRunner

/// Writes the result folder of one search.
///
/// An "undecided" placeholder is written first. Otherwise a killed search would leave an earlier
/// pass as the latest result.
struct CheckResultWriter {
  private let job: CheckJob
  private let root: String
  private var wasAlreadyMarked = false

  init(starting job: CheckJob, below root: String) {
    self.job = job
    self.root = root
    wasAlreadyMarked = markerPath.flatMap { FileSystem.kind(of: $0) } != nil
    // If this write fails, the final write fails too and reports the error.
    if !wasAlreadyMarked { try? makeResultFolder(for: job.unfinishedDocument).write(below: root) }
  }

  /// Removes the placeholder result, after an error stopped the search.
  func removePlaceholder() {
    if !wasAlreadyMarked, let markerPath { try? FileSystem.remove(markerPath) }
  }

  /// Writes the result, and returns the path of its page.
  func writeFinalResult(_ document: ModelCheckReport) throws(FileError) -> String {
    let result = makeResultFolder(for: document)
    try result.write(below: root)
    if document.record.limit != "interrupt", let markerPath,
      (try? StoredResult.checkReplaceable(markerPath)) != nil
    {
      try? FileSystem.remove(markerPath)
    }
    return Path.join(root, result.path + "/report.html")
  }

  /// Nil if it is behind a link.
  private var markerPath: String? {
    try? ResultPath.resolve(makeResultFolder(for: job.unfinishedDocument).path, below: root)
  }

  private func makeResultFolder(for document: ModelCheckReport) -> ResultFolder {
    var words = job.arguments + job.options.properties.flatMap { ["--property", $0] }
    if let time = job.options.maxMilliseconds { words += ["--time", "\(time) ms"] }
    if let bytes = job.options.maxBytes { words += ["--memory", "\(bytes) B"] }
    if job.options.ignoresExpectations { words.append("--no-expect") }
    // The folder of `--case a --reduce por` is `a,reduce=por`, as `run` would name it.
    let changes = words.indices.dropFirst().compactMap { index -> String? in
      guard words[index].hasPrefix("--"), words[index] != "--variant" else { return nil }
      let name = String(words[index].dropFirst(2))
      guard index + 1 < words.count, !words[index + 1].hasPrefix("--") else { return name }
      return (["case", "set", "bounds"].contains(name) ? "" : name + "=") + words[index + 1]
    }
    let bounds = document.record.bounds.map { ($0.name, "\($0.value)") }
    return ResultFolder(
      document, exit: Int(ExitCode(document.record.outcome).rawValue), changes: changes,
      settings: RunSettings(
        command: CommandLineText.recordedCommand(["check"] + words), settings: bounds))
  }
}
