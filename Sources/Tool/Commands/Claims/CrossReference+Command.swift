import NocturneDiagnostics
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner
import NocturneShippedSpecs

extension Invocation {
  /// Performs `spec xref`.
  func crossReference() throws(RunFailure) -> ExitCode {
    let list = ClaimList(ClaimList.shippedFiles)
    let errors = list.diagnostics + SourceTree.diagnoseStaleSpecs()
    guard errors.isEmpty else { throw .diagnostics(errors) }
    // Without a checkout there are the claims and the modules, but no other files that cite them.
    var files: [SourceText] = []
    let word = arguments.operands.dropFirst().first
    if word == nil, let root = SourceTree.current {
      do { files = try CrossReference.texts(in: root) } catch { throw .file(error) }
    }
    var references = CrossReference(list, citedIn: files, program)
    if let word {
      let names = references.rows.flatMap(\.names)
      let known = (list.ids + SpecLibrary.checkedModules + names).withoutDuplicates
      guard let name = known.contains(word) ? word : SpecLibrary.checkedModule(spelled: word) else {
        throw line.inputError(
          ClaimDiagnostic.unknownClaim, at: 2, "there is no claim, property or module '\(word)'",
          hint: DidYouMean.closestSpelling(to: word, among: known).map { "did you mean '\($0)'?" }
            ?? "'nocturne spec xref' lists them all")
      }
      let selected = [name] + list.claims.filter { $0.flaws.contains(name) }.map(\.id)
      references.rows.removeAll { !$0.names.contains(where: selected.contains) }
    }
    let exit = references.dangling.isEmpty ? ExitCode.met : .unmet
    if arguments.has(.json) {
      console.writeLine(references.json(exit))
    } else {
      console.write(references.text(fileCount: files.count))
      console.writeError(references.dangling.rendered)
    }
    return exit
  }
}

extension CrossReference {
  /// The sources, guides, specifications, scenarios and reports of a checkout.
  static func texts(in root: String, under path: String = "") throws(FileError) -> [SourceText] {
    let suffixes = [".swift", ".md", ".tla", ".cfg", ".yaml", ".properties", ".py", ".csv"]
    let tops = [
      "README.md", "Package.swift", "Sources", "Tests", "specs", "scenarios", "results", ".github",
      ".ci",
    ]
    let holdsScripts = path.hasPrefix(".ci") && !path.hasSuffix("__pycache__")
    var found: [SourceText] = []
    for name in path.isEmpty ? tops : try FileSystem.entryNames(in: Path.join(root, path)) {
      let entry = path.isEmpty ? name : Path.join(path, name)
      switch FileSystem.kind(of: Path.join(root, entry), followsLink: false) {
      // The subfolders of `results` hold the user's own runs.
      case .folder where path != "results": found += try texts(in: root, under: entry)
      case .file where holdsScripts || suffixes.contains(where: name.hasSuffix):
        found.append(
          SourceText(name: entry, bytes: try FileSystem.content(of: Path.join(root, entry))))
      default: break
      }
    }
    return found
  }

  fileprivate func text(fileCount: Int) -> String {
    let table = Table(
      rows,
      [
        .left("claim", \.claim), .left("property", \.property), .left("TLA+ operator", \.tla),
        .left("published") { $0.recorded[.published] },
        .left("repaired") { $0.recorded[.repaired] },
        .left("scenario", \.scenario), .left("steps", \.step),
      ])
    let notes = [
      "The verdicts are TLC's, as recorded in the configurations; 'claims --run' computes them again.",
      "Steps are the actions that assign a variable which the operator reads.",
      "\(rows.count) \(rows.count == 1 ? "row" : "rows"), "
        + (fileCount > 0 ? "\(fileCount) files searched, " : "")
        + "\(dangling.count) dangling references",
    ]
    if rows.isEmpty { return "No evidence or property refers to that name.\n" }
    return [Block.lines(table.renderLines(indent: 0)), .gap, .lines(notes)].text
  }

  fileprivate func json(_ exit: ExitCode) -> String {
    let rows = rows.jsonObjects {
      [
        "claim": $0.claim, "property": $0.property, "step": $0.step, "tla": $0.tla,
        "scenario": $0.scenario, "verdictPublished": $0.recorded[.published],
        "verdictRepaired": $0.recorded[.repaired],
      ]
    }
    let json: JSONObject = [
      "rows": rows, "dangling": dangling.map { "\($0.file):\($0.line): \($0.message)" },
    ]
    return json.output(of: "spec", exit: exit.rawValue, diagnostics: dangling)
  }
}

extension CrossReference.Row {
  /// The words that select the row: its claim, its property, and its operator with the module.
  fileprivate var names: [String] {
    let parts = tla?.split(separator: "!").map(String.init) ?? []
    return [claim, property, tla].compactMap(\.self) + parts
  }

  fileprivate var step: String? { steps.isEmpty ? nil : steps.joined(separator: ", ") }
}
