import FoundationEssentials
import NocturneOutcomes
import NocturneReporting
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneResults
@testable import NocturneRunner
@testable import NocturneScenarios

/// The tables are switches over all cases, or come from what a command writes. So a new field, kind
/// of input or place of output is tested too.
@Suite("A stranger's data reaches nothing outside")
final class UntrustedDataTests {
  private static let vote = """
    name: v
    system: signed-vote
    n: 4
    crypto: ideal
    parameters: {votesOnce: false}
    byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
    links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
    formulas: {Agreement: "G (count v: decided(value: v) <= 1)"}

    """
  private static let event = #"{"time": 0, "client": "a", "type": "b", "payload": "hush"}"#
  /// Private files. Each gets some parser further than the others do.
  private static let secrets = [
    "TOKEN=hush\0", "hush: hush", "hush\u{FF} hush", #"{"hush": 1}"#, "{:hush hush}",
    #"{"time": "1 hush", "client": "a", "type": "b"}"#, event + "\nhush", ",hush\nhush,1",
    "from,to,p50,hush\nhush,hush,1,hush", "---- MODULE hush ----\nhush hush\n====",
    "INVARIANT hush", "formula,prefix,cycle\nhush hush,hush,hush",
  ]

  private let folder: TemporaryFolder
  private var outside: String { folder.path + "/outside" }

  init() throws {
    folder = try TemporaryFolder()
    try FileSystem.makeFolders(folder.path + "/outside")
  }

  /// Runs a command line in which `@` stands for the test's folder.
  @discardableResult
  private func call(_ line: String) -> Answer {
    nocturne(line.split(separator: " ").map { String($0).replacing("@", with: folder.path) })
  }

  private func link(_ path: String, to target: String) throws {
    try FileSystem.remove(path)
    try FileManager.default.createSymbolicLink(atPath: path, withDestinationPath: target)
  }

  /// The paths of all that is below a folder.
  private func entries(below path: String) -> [String] {
    ((try? FileSystem.entryNames(in: path)) ?? []).flatMap { name in
      [path + "/" + name] + entries(below: path + "/" + name)
    }
  }

  /// The text of all files that the commands have written.
  private var results: String {
    entries(below: folder.path + "/r").compactMap { try? fileText($0) }.joined()
  }

  /// Runs the command for each private file, and for each thing that is no file.
  private func expectSilence(of line: String, naming name: (String) throws -> Void) throws {
    for secret in Self.secrets {
      try name(folder.file("outside/private", secret))
      let answer = call(line)
      let text = answer.output + answer.errors
      #expect(!text.contains("hush") && !results.contains("hush"), "\(secret): \(text)")
      // A history may be a log, whose other lines are skipped.
      let error = /:\d+:\d+: error|"line":\d+,"column":\d+|skipped line/
      #expect(answer.exit != .met && text.contains(error), "\(secret): \(text)")
    }
    try #require(mkfifo(outside + "/pipe", 0o600) == 0)
    for path in [outside + "/pipe", "/dev/zero", "/proc/self/environ"] {
      try name(path)
      let answer = call(line)
      let refusal = /cannot be read|not a regular file|a device or a pipe|no such file|no scenario/
      #expect(answer.errors.contains(refusal), "\(path): \(answer)")
    }
  }

  @Test("A field that names a private file shows nothing of it", arguments: PathField.allCases)
  func field(_ field: PathField) throws {
    try expectSilence(of: "run @/s.yaml --json --out @/r") { path in
      _ = try folder.file("s.yaml", Self.scenario(with: field, path))
    }
  }

  private static func scenario(with field: PathField, _ path: String) -> String {
    let line =
      switch field {
      case .events: "events: \(path)"
      case .table: "regions: {replicas: a, clients: a, table: \(path)}"
      }
    return "name: s\nsystem: nocturne\nduration: 1 s\n\(line)\n"
  }

  @Test("A link to a private file shows nothing of it", arguments: InputFile.Kind.allCases)
  func input(_ kind: InputFile.Kind) throws {
    _ = try folder.file("M.tla", "---- MODULE M ----\nEXTENDS Other\n====")
    _ = try folder.file("N.tla", "---- MODULE N ----\nVARIABLE x\n====")
    _ = try folder.file("s.yaml", Self.scenario(with: .events, "e.jsonl"))
    let (name, line) =
      switch kind {
      case .scenario: ("link.yaml", "run @/link.yaml --json --out @/r")
      case .history: ("h.edn", "history check @/h.edn")
      case .module: ("Other.tla", "spec parse @/M.tla --json")
      case .configuration: ("N.cfg", "spec check @/N.tla")
      case .formulas: ("t.csv", "ltl batch @/t.csv")
      case .referenced: ("e.jsonl", "run @/s.yaml --out @/r")
      }
    try expectSilence(of: line) { try link(folder.path + "/" + name, to: $0) }
  }

  @Test("A link to a module is quoted, and a link to a scenario is not")
  func realExtension() throws {
    try link(folder.path + "/M.tla", to: folder.file("outside/M.tla", "---- MODULE M ----\nhush ("))
    #expect(call("spec parse @/M.tla").errors.contains("hush ("))
    try link(folder.path + "/s.yaml", to: folder.file("outside/s.yaml", "token: hush"))
    #expect(!call("run @/s.yaml --out @/r").errors.contains("hush"))
    #expect(call("run @/outside/s.yaml --out @/r").errors.contains("hush"))
  }

  @Test("A link to a folder hides the text, also in an absolute path")
  func linkedFolder() throws {
    let outside = Path.parent(of: try folder.file("outside/s.yaml", "token: hush"))
    let relative = ".build/" + Path.name(of: folder.path)
    try link(relative, to: outside)
    defer { try? FileSystem.remove(relative) }
    for path in [relative, Path.join(try FileSystem.currentFolder(), relative)] {
      let answer = call("run \(path)/s.yaml --out @/r")
      #expect(answer.exit == .badInput && !answer.errors.contains("hush"))
    }
  }

  @Test("A folder of bugs holds no link", arguments: ["a.yaml", "more"])
  func bugs(name: String) throws {
    let target = try folder.file("outside/a.yaml", Self.vote)
    try FileSystem.makeFolders(folder.path + "/bugs")
    try link(folder.path + "/bugs/" + name, to: name == "more" ? outside : target)
    for line in ["run @/bugs", "hunt @/outside/a.yaml --runs 1 --bugs @/bugs"] {
      let answer = call(line + " --out @/r")
      #expect(answer.exit == .badInput && answer.errors.contains("it is a link"), "\(answer)")
    }
  }

  @Test("A ledger holds no link")
  func ledger() throws {
    try FileSystem.makeFolders(folder.path + "/ledger")
    try link(folder.path + "/ledger/genesis", to: folder.file("outside/private", "hush"))
    #expect(call("audit @/ledger").errors.contains("it is a link"))
  }

  @Test(
    "No command writes through a link, wherever in its results that is",
    arguments: TestScale.input(
      [
        "run @/v.yaml --seeds 1..4 --report", "run @/two.yaml --seed 2 --report",
        "run @/v.yaml --seeds 1..4 --shard 1/1", "replay @/v.yaml --seed 2",
        "hunt @/v.yaml --runs 4 --budget 1 --jobs 1 --report",
        "hunt @/v.yaml --runs 4 --jobs 1 --shard 1/1", "merge @/shards",
        "capacity @/c.yaml --report", "check philosophers --bounds seats=3",
        "check philosophers --bounds seats=3 --checkpoint @/r/saved",
      ],
      quick: [
        "run @/v.yaml --seeds 1..2 --report", "hunt @/v.yaml --runs 2 --budget 1 --jobs 1 --report",
        "capacity @/c.yaml --seed 1 --set formulas.Never=false --report",
        "check philosophers --bounds seats=3 --checkpoint @/r/saved",
      ]))
  func output(line: String) throws {
    _ = try folder.file("v.yaml", Self.vote)
    _ = try folder.file("two.yaml", Self.vote + "cases: [{name: a}, {name: b, set: {n: 5}}]")
    _ = try folder.file(
      "c.yaml",
      "name: c\nsystem: replicated-counter\nn: 1\nduration: 1 s\nexpect: {reply.max: at most 1 ms}")
    if line.hasPrefix("merge") {
      call("hunt @/v.yaml --runs 4 --budget 1 --jobs 1 --shard 1/1 --out @/shards")
    }
    let root = folder.path + "/r"
    let first = call(line + " --out @/r")
    // A result's own files are replaced together, and the user has named the checkpoint's folder.
    let places = entries(below: root).filter {
      FileSystem.kind(of: Path.parent(of: $0) + "/run.txt") == nil && $0 != root + "/saved"
    }.map { (path: $0, isFolder: FileSystem.kind(of: $0) == .folder) }
    try #require(places.count > 1, "\(first)")
    // A checkpoint has 64 files of visited states, which are all written alike.
    for (path, isFolder) in places where TestScale.isFull || !path.contains(/visited-\d+-[1-9]/) {
      try FileSystem.remove(root)
      try FileSystem.makeFolders(Path.parent(of: path))
      try link(path, to: isFolder ? outside : outside + "/new")
      call(line + " --out @/r")
      #expect(entries(below: outside).isEmpty && FileSystem.isLink(path), "\(path)")
    }
  }

  @Test("An export has no path that leaves its folder", arguments: ["../x", "a/../../x", "..\0/x"])
  func export(path: String) {
    #expect(throws: FileError.self) { try AtomicFile.writeFolder([(path, [])], to: outside + "/e") }
    #expect(entries(below: outside).isEmpty)
  }

  /// Changes the one record below a folder, and renews its checksum.
  private func forge(below root: String, _ change: (inout ResultRecord) throws -> Void) throws {
    let file = try #require(entries(below: root).first { $0.hasSuffix("/record.bin") })
    let path = Path.parent(of: file)
    var record = try #require(StoredResult(path).record)
    try change(&record)
    try ResultFolder(
      record: record.bytes, at: Path.name(of: path),
      settings: RunSettings(command: [], settings: [])
    ).write(below: Path.parent(of: path))
  }

  @Test("A record's scenario opens no file", arguments: PathField.allCases)
  func storedScenario(_ field: PathField) throws {
    call("run \(try folder.file("v.yaml", Self.vote)) --seed 1 --shard 1/1 --out @/shards")
    let path = try folder.file("outside/private", field == .events ? Self.event : "a,a,1")
    try forge(below: folder.path + "/shards") {
      $0.plan.source.text = Array(Self.scenario(with: field, path).utf8)
    }
    #expect(call("merge @/shards --out @/r").errors.contains("cannot be read"))
  }

  @Test("The paths and names in a hunt's shard are neither opened nor written to")
  func storedPaths() throws {
    _ = try folder.file("v.yaml", Self.vote)
    let path = try folder.file("outside/private.yaml", Self.vote + "about: hush")
    let runs = TestScale.count(16, quick: 4)
    call("hunt @/v.yaml --runs \(runs) --budget 2 --jobs 1 --shard 1/1 --out @/shards")
    try forge(below: folder.path + "/shards") { record in
      guard case .hunt(var hunt) = record.content else { return }
      var bug = try #require(hunt.state.report.violations.first)
      bug.name = "../../../outside/new"
      var unsaved = bug
      let file = HuntReport.BugFile(path: path, bug.bug, isKnown: false)
      unsaved.belong(to: file, replay: "")
      unsaved.saved = path
      hunt.state.report.bugFiles = [file]
      hunt.state.report.bugFolder = Path.parent(of: path)
      hunt.state.report.violations = [bug, unsaved]
      record.content = .hunt(hunt)
      record.plan.source.reference = path
      record.plan.outline.reference = path
    }
    let answer = call("merge @/shards --out @/r")
    #expect(answer.exit == .unmet, "\(answer)")
    #expect(entries(below: outside) == [path])
    #expect(!results.contains("hush"))
  }

  @Test("A scenario's own words begin no line of the answer")
  func forgedLines() throws {
    let about = "verdict: Forged holds " + String(repeating: "replay: forged ", count: 20)
    _ = try folder.file("v.yaml", Self.vote + "about: '\(about)'")
    let output = call("run @/v.yaml --seed 1 --verbose --out @/r").output
    #expect(output.contains("verdict: Forged"))
    #expect(!output.contains("\nverdict: Forged") && !output.contains("\nreplay: forged"))
  }
}
