import NocturneDeterminism
import NocturneOutcomes

/// The path and the files of a result folder, in memory. The caller writes them to disk.
package struct ResultFolder: Sendable {
  /// A file's name and contents.
  package struct File: Equatable, Sendable {
    package var name: String
    package var bytes: [UInt8]

    package init(_ name: String, _ bytes: [UInt8]) {
      self.name = name
      self.bytes = bytes
    }

    init(_ name: String, _ text: String) { self.init(name, Array(text.utf8)) }
  }

  /// The path under the results folder: `<scenario>/<variant>/<case>/<seed>`.
  ///
  /// A seed sweep uses its range, such as `1-200`. Overrides are appended to the case, as in
  /// `n=4,mutant=skipWAL`. So repeating a command gives the same path.
  package let path: String
  /// The files in the order in which they are to be written.
  package let files: [File]

  /// The file that holds the command, and a checksum of the whole folder.
  package static let commandFile = "run.txt"
  /// All other file names that a result folder can contain.
  package static let otherFiles =
    ["result.json", "report.txt", "report.html", "figures.csv", recordFile]
    + TraceFormat.allCases.map(\.fileName)
  /// The binary file with the planned runs and their full results, including histograms.
  package static let recordFile = "record.bin"

  /// Creates a folder that holds only ``recordFile`` and ``commandFile``.
  package init(record: [UInt8], at path: String, settings: RunSettings) {
    self.init(path, settings, [File(Self.recordFile, record)])
  }

  /// Creates the folder for a result of `hunt`.
  package init(
    _ report: HuntReport, exit: Int, record: [UInt8], at path: String, settings: RunSettings
  ) {
    self.init(
      path, settings,
      [
        File("result.json", report.json(exit: exit) + "\n"), File("report.txt", report.text),
        File(Self.recordFile, record),
      ])
  }

  /// Returns the folder's path for a case and a range of seeds.
  package static func path(
    scenario: String, variant: String, caseName: String, changes: [String], from: UInt64, to: UInt64
  ) -> String {
    // An unnamed case is called `default`. That name is dropped if there are overrides.
    let name = caseName == "default" ? [] : [caseName]
    return [
      FileName.percentEncoded(scenario), FileName.percentEncoded(variant),
      FileName.percentEncoded((name + changes).joined(separator: ",")),
      from == to ? "\(from)" : "\(from)-\(to)",
    ].joined(separator: "/")
  }

  /// The folder suffix of an incomplete run, which keeps it from replacing a complete result.
  package static func incompleteRunSuffix(of report: RunReport) -> String {
    report.isInterrupted ? ".interrupted" : report.hasFailedFast ? ".partial" : ""
  }

  /// Creates the folder for one case of `run`.
  ///
  /// - Parameters:
  ///   - report: The report of the scenario.
  ///   - index: The index of the case in `report`.
  ///   - exit: The exit code for this case alone.
  ///   - changes: The command line's overrides, as `key=value`.
  ///   - settings: The contents of `run.txt`.
  ///   - record: The contents of ``recordFile``.
  ///   - trace: The events to write as text and JSON Lines.
  ///   - form: An additional trace format.
  ///   - page: The contents of `report.html`.
  package init(
    _ report: RunReport, case index: Int, exit: Int, changes: [String] = [], settings: RunSettings,
    record: [UInt8] = [], trace: [TraceEntry]? = nil, form: TraceFormat? = nil,
    page: FullReport? = nil
  ) {
    var report = report
    report.cases = [report.cases[index]]
    let basePath = Self.path(
      scenario: report.scenario, variant: report.variant, caseName: report.cases[0].name,
      changes: changes, from: report.seeds.first, to: report.seeds.last)
    let path = basePath + Self.incompleteRunSuffix(of: report)
    let document = RunJSONDocument([report], exit: exit)
    var files = [
      File("result.json", document.json(command: "run", isPretty: true)),
      File("report.txt", FullReport(report).text),
      File("figures.csv", MetricsCSV.render(report.cases)),
      File(Self.recordFile, record),
    ]
    if let page { files.append(File("report.html", page.html)) }
    for format in TraceFormat.allCases where [.text, .jsonl, form].contains(format) {
      var writer = TraceWriter(format)
      guard let trace else { break }
      var text = writer.renderFinalEvents(trace, of: report.cases[0])
      if format == .text, trace.count < report.cases[0].events {
        let steps = "\(trace.first?.step ?? 0) to \(trace.last?.step ?? 0)"
        text = "# Only the steps \(steps). '--trace text' writes all.\n" + text
      }
      files.append(File(format.fileName, text))
    }
    self.init(path, settings, files)
  }

  /// Creates the folder for a result of `check`. Its path has `check` in place of a seed.
  ///
  /// CPU time and peak memory are omitted, so that the files are reproducible. `changes` lists the
  /// case and the options that affect the result, as `key=value`.
  package init(_ document: ModelCheckReport, exit: Int, changes: [String], settings: RunSettings) {
    var document = document
    document.cpuUs = 0
    document.peakBytes = 0
    document.saved = nil
    let record = document.record
    let names = [record.model, record.variant, changes.joined(separator: ",")]
    let last = record.limit == "interrupt" ? "check.interrupted" : "check"
    self.init(
      (names.map { FileName.percentEncoded($0) } + [last]).joined(separator: "/"), settings,
      [
        File("result.json", ModelCheckReport.json([document], exit: exit) + "\n"),
        File("report.txt", document.text),
        File("report.html", document.html(command: ShellQuoting.commandLine(settings.command))),
      ])
  }

  /// Creates the folder for a result of `capacity`.
  package init(_ report: CapacityReport, exit: Int32, at path: String, settings: RunSettings) {
    self.init(
      json: report.json.output(of: "capacity", exit: exit), text: report.text, at: path,
      settings: settings)
  }

  /// Creates the folder for a result that is only a JSON document and a text.
  package init(json: String, text: String, at path: String, settings: RunSettings) {
    self.init(path, settings, [File("result.json", json + "\n"), File("report.txt", text)])
  }

  private init(_ path: String, _ settings: RunSettings, _ files: [File]) {
    self.path = path
    let command = ChecksumLine.appendingChecksum(
      settings.text + ProductVersion.comment, comment: "#", with: files)
    self.files = [File(Self.commandFile, command)] + files
  }
}
