import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension FailurePage {
  /// Writes the page to `<results>/<subject>/pages/`, and prints its path.
  ///
  /// - Parameter details: What distinguishes this failure from others of the subject.
  func save(
    subject: String, details: [String], _ arguments: ParsedArguments, _ console: any Console
  ) {
    let name = ([property] + details.filter { $0 != "default" } + (isShort ? ["short"] : []))
      .joined(separator: ",")
    let path = "\(FileName.percentEncoded(subject))/pages/\(FileName.percentEncoded(name)).html"
    save(as: path, below: arguments.resultsFolder, console)
  }

  /// The verdict does not depend on the page, so a failed write is only a warning.
  private func save(as name: String, below root: String, _ console: any Console) {
    let path = Path.join(root, name)
    do {
      try ChecksummedFile.writeHTML(page: html, at: ResultPath.resolve(name, below: root))
      console.writeErrorLine("page: \(path)")
    } catch {
      console.writeErrorLine(
        "warning: the failure has no page at '\(path)': \(error.diagnostic.message)")
    }
  }

  /// Writes the page of a saved run beside its file, and prints its path.
  func save(beside file: String, _ console: any Console) {
    let name = Path.name(of: file.hasSuffix(".yaml") ? String(file.dropLast(".yaml".count)) : file)
    save(as: name + ".html", below: Path.parent(of: file), console)
  }
}

extension LoadedScenario {
  /// Writes the page of a case's most important failure, if it has one, and prints its path.
  func save(
    _ page: FailurePage?, of scenarioCase: ScenarioCase, _ item: CaseReport,
    _ arguments: ParsedArguments,
    _ console: any Console
  ) {
    let seed = item.mainFailure?.firstSeed.map { ["seed=\($0)"] } ?? []
    page?.save(
      subject: scenarioCase.scenario.name, details: seed + [scenarioCase.name] + changes, arguments,
      console)
  }
}

extension ChecksummedFile {
  /// Writes the scenario of a failure, and returns its path.
  static func saveFailure(
    _ text: String, named name: String, suffix: String = ".yaml", in folder: String
  ) throws(FileError) -> String {
    let path = Path.join(folder, FileName.percentEncoded(name) + suffix)
    if isUserCreatedOrEdited(path) {
      throw FileError("replace", path, reason: "somebody has changed it; move it, or use --out")
    }
    try write(text, to: path)
    return path
  }
}
