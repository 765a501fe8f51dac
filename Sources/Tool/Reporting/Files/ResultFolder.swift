import Determinism
public import Outcomes

/// The folder of a result: where it stands and what is in it, for someone else to write.
public struct ResultFolder: Sendable {
  /// A file of the folder.
  public struct File: Equatable, Sendable {
    /// Its name.
    public var name: String
    /// What is in it.
    public var bytes: [UInt8]

    /// A file that was read.
    public init(_ name: String, _ bytes: [UInt8]) { (self.name, self.bytes) = (name, bytes) }

    init(_ name: String, _ text: String) { self.init(name, Array(text.utf8)) }
  }

  /// The path below the folder of all results: `<scenario>/<variant>/<case>/<seed>`.
  ///
  /// A seed sweep stands under the range of its seeds, `1-200`; what the command line has changed goes with the
  /// case, `n=4,mutant=skipWAL`. The path depends on nothing else, so a second run finds the first.
  public let path: String
  /// The files in the order in which they are to be written.
  public let files: [File]

  /// The file that holds the command, and the seal of all.
  public static let commandFile = "run.txt"
  /// The names that its other files can have.
  public static let otherFiles =
    ["result.json", "report.txt", "report.html", "figures.csv", recordFile]
    + TraceForm.allCases.map(\.fileName)
  /// The file that holds the plan and the whole result, histograms included.
  public static let recordFile = "record.bin"

  /// A folder with one record and its command.
  public init(record: [UInt8], at path: String, settings: RunSettings) {
    self.init(path, settings, [File(Self.recordFile, record)])
  }

  /// Where the result of a case stands.
  public static func path(
    scenario: String, variant: String, caseName: String, changes: [String], from: UInt64, to: UInt64
  ) -> String {
    // A scenario's only case is called `default` unless it has a name, and so is its folder.
    let name = caseName == "default" ? [] : [caseName]
    return [
      FileName.of(scenario), FileName.of(variant),
      FileName.of((name + changes).joined(separator: ",")),
      from == to ? "\(from)" : "\(from)-\(to)",
    ].joined(separator: "/")
  }

  /// What the name of a folder ends with if not all seeds ran, so that it does not replace a whole result.
  public static func suffix(of report: RunReport) -> String {
    report.isCut ? ".interrupted" : report.hasFailedFast ? ".partial" : ""
  }

  /// The result of one case.
  ///
  /// - Parameters:
  ///   - report: The report; its other cases are left out.
  ///   - index: The case.
  ///   - exit: The exit code for this case alone.
  ///   - changes: What the command line has changed about the scenario, `key=value`.
  ///   - settings: The command of the case, for `run.txt`.
  ///   - record: The content of the ``recordFile``.
  ///   - trace: The trace, where one is asked for or something failed.
  ///   - form: A form of the trace besides text and JSON Lines.
  ///   - page: The page, where one is asked for.
  public init(
    _ report: RunReport, case index: Int, exit: Int, changes: [String] = [], settings: RunSettings,
    record: [UInt8] = [], trace: [TraceEntry]? = nil, form: TraceForm? = nil, page: Page? = nil
  ) {
    var report = report
    report.cases = [report.cases[index]]
    let place = Self.path(
      scenario: report.scenario, variant: report.variant, caseName: report.cases[0].name,
      changes: changes, from: report.seeds.first, to: report.seeds.last)
    let path = place + Self.suffix(of: report)
    let document = RunDocument([report], exit: exit)
    var files = [
      File("result.json", document.json(command: "run", isPretty: true)),
      File("report.txt", TextReport(report).text),
      File("figures.csv", FigureTable.csv(report)),
      File(Self.recordFile, record),
    ]
    if let page { files.append(File("report.html", page.html)) }
    for each in TraceForm.allCases where [.text, .jsonl, form].contains(each) {
      var writer = TraceWriter(each)
      if let trace { files.append(File(each.fileName, writer.finish(trace, of: report.cases[0]))) }
    }
    self.init(path, settings, files)
  }

  /// The result of an exploration. It stands where a seed would, as `check`.
  ///
  /// What the search cost is left out, so that a second one gives the same files.
  ///
  /// - Parameters:
  ///   - document: What was found.
  ///   - exit: The exit code.
  ///   - changes: The case, and the options that decide the result, `key=value`.
  ///   - settings: The command, for `run.txt`.
  public init(_ document: CheckDocument, exit: Int, changes: [String], settings: RunSettings) {
    var document = document
    (document.cpuUs, document.peakBytes, document.saved) = (0, 0, nil)
    let record = document.record
    let names = [record.model, record.variant, changes.joined(separator: ",")]
    let last = record.limit == "interrupt" ? "check.interrupted" : "check"
    self.init(
      (names.map { FileName.of($0) } + [last]).joined(separator: "/"), settings,
      [
        File("result.json", document.json(exit: exit) + "\n"), File("report.txt", document.text),
        File("report.html", document.html(command: ShellWord.line(settings.command))),
      ])
  }

  private init(_ path: String, _ settings: RunSettings, _ files: [File]) {
    self.path = path
    let command = Seal.sealed(settings.text, comment: "#", with: files)
    self.files = [File(Self.commandFile, command)] + files
  }
}
