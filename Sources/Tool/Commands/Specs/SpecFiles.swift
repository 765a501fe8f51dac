import NocturneDiagnostics
import NocturneHost
import NocturneRunner
import NocturneShippedSpecs
import NocturneTLAPlus

/// A module and a configuration that a `spec` command line names.
struct SpecFiles {
  let module: SourceText
  /// Nil unless the command line names one.
  let configuration: SourceText?
  /// The configuration's short name, if the module was given by its name.
  private(set) var caseName: String?
  /// The folders in which imports are looked for first, in order.
  private let folders: [String]
  private let copies: SpecCopies

  /// Returns the files of one search, or of each configuration of a shipped module.
  static func all(_ arguments: ParsedArguments) throws(RunFailure) -> [SpecFiles] {
    let libraries = arguments.stringValues(.library)
    if let missing = libraries.first(where: { FileSystem.kind(of: $0) != .folder }) {
      throw error(missing, .module, "there is no such folder", hint: "correct --library")
    }
    let operand = arguments.operands[1]
    if FileSystem.kind(of: operand) != .file, let name = SpecLibrary.checkedModule(spelled: operand)
    {
      let folders = arguments.stringValues(.config).map(Path.parent) + libraries
      return try cases(of: name, arguments, SpecCopies(alsoIn: folders))
    }
    let copies = SpecCopies()
    let isConfiguration = operand.hasSuffix(".cfg")
    let configurationPath = isConfiguration ? operand : arguments.stringValue(.config)
    let configuration = try configurationPath.map { path throws(RunFailure) in
      try read(path, .configuration, copies, hint: "check the path")
    }
    let module = try read(
      isConfiguration ? modulePath(of: operand) : operand, .module, copies,
      hint: operand.contains(".")
        ? "give the path of the module's .tla file, and the configuration with --config"
        : "give the path of a .tla file, or a shipped module. "
          + DidYouMean.hint(for: operand, among: SpecLibrary.checkedModules, kind: "modules"))
    let beside = FileSystem.kind(of: module.name) == nil ? [] : [Path.parent(of: module.name)]
    return [
      Self(
        module: module, configuration: configuration, folders: beside + libraries, copies: copies)
    ]
  }

  private static func cases(of name: String, _ arguments: ParsedArguments, _ copies: SpecCopies)
    throws(RunFailure) -> [SpecFiles]
  {
    let root: SourceText?
    var configurations: [SourceText]
    do {
      root = try copies.file("MC\(name).tla")
      configurations = try copies.configurations(of: name)
    } catch { throw .file(error) }
    guard let root else { preconditionFailure("specs/ has no MC\(name).tla") }
    func shortName(_ text: SourceText) -> String {
      String(Path.name(of: text.name).trimmingPrefix("MC\(name)_").dropLast(".cfg".count))
    }
    let chosen = arguments.stringValue(.config)
    if let chosen {
      let known = configurations.map(shortName)
      configurations.removeAll { shortName($0) != chosen }
      if configurations.isEmpty {
        let hint = DidYouMean.hint(for: chosen, among: known, kind: "configurations")
        configurations = [try read(chosen, .configuration, copies, hint: hint)]
      }
    } else {
      // These only record that TLC cannot check a formula.
      configurations.removeAll { (try? SpecExpectation(in: $0))?.verdict == .refused }
      // An edit is most likely about the repaired design, so its failure is shown first.
      let isRepaired = { (text: SourceText) in shortName(text).hasPrefix("repaired") }
      configurations = configurations.filter(isRepaired) + configurations.filter { !isRepaired($0) }
    }
    return configurations.map {
      Self(
        module: root, configuration: $0, caseName: chosen ?? shortName($0),
        folders: arguments.stringValues(.library), copies: copies)
    }
  }

  /// The configuration that was named, or else the one with the module's name.
  func requireConfiguration() throws(RunFailure) -> SourceText {
    if let configuration { return configuration }
    let folder = Path.parent(of: module.name)
    let names = (try? FileSystem.entryNames(in: folder.isEmpty ? "." : folder)) ?? []
    let others = names.filter { $0.hasSuffix(".cfg") }
    let stem = module.name.dropLast(module.name.hasSuffix(".tla") ? 4 : 0)
    let name = String(Path.name(of: String(stem)).trimmingPrefix("MC"))
    let hint =
      if SpecLibrary.checkedModules.contains(name) {
        "'nocturne spec check \(name)' checks the module with its shipped configurations"
      } else if others.isEmpty {
        "write one with the lines 'SPECIFICATION Spec' and 'INVARIANT Name'"
      } else {
        "choose one with --config. " + DidYouMean.formatKnownNames(others, kind: "files")
      }
    return try Self.read(stem + ".cfg", .configuration, copies, hint: hint)
  }

  /// Throws if a shipped module was given by its name, and the user's copy of a text is not used.
  func refuseUnusedCopies(of used: [SourceText]) throws(SpecError) {
    guard caseName != nil, let error = UnusedCopies(besides: copies).error(beside: used) else {
      return
    }
    throw SpecError([error])
  }

  func loadModules() throws(SpecError) -> ModuleSet {
    var failure: FileError?
    let hasShippedName = SpecLibrary.file(Path.name(of: module.name)) != nil
    // This place is for layouts with one folder for each module, as in `specs/`.
    let sibling = caseName == nil && FileSystem.kind(of: module.name) != nil ? folders.first : nil
    do {
      return try ModuleSet(root: module) { name in
        let places = folders + (sibling.map { [Path.join($0, "../" + name)] } ?? [])
        let paths = places.map { Path.join($0, name + ".tla") }
        do throws(FileError) {
          let path = paths.first { FileSystem.kind(of: $0) != nil }
          let text = try path.map { path throws(FileError) in try InputFile(path, as: .module).text
          }
          guard hasShippedName, text.map(SpecLibrary.isShipped) != false else { return text }
          let copy = try copies.file(name + ".tla")
          return copy.map(SpecLibrary.isShipped) == false ? copy : text ?? copy
        } catch {
          failure = error
        }
        return nil
      }
    } catch {
      throw failure.map { SpecError([$0.diagnostic]) } ?? error
    }
  }

  /// For `M_a_b.cfg`, the first of `M_a_b.tla`, `M_a.tla` and `M.tla` that exists, or the last.
  private static func modulePath(of configuration: String) -> String {
    var name = Path.name(of: configuration).dropLast(4)
    while true {
      let path = Path.join(Path.parent(of: configuration), name + ".tla")
      let exists = FileSystem.kind(of: path) != nil || SpecLibrary.paths.contains(path)
      guard !exists, let end = name.lastIndex(of: "_") else { return path }
      name = name[..<end]
    }
  }

  private static func read(
    _ path: String, _ code: SpecDiagnostic, _ copies: SpecCopies, hint: String
  ) throws(RunFailure) -> SourceText {
    do throws(FileError) {
      if FileSystem.kind(of: path) != nil {
        return try InputFile(path, as: code == .module ? .module : .configuration).text
      }
      // The files of `specs/` are compiled in, so their paths work in any folder.
      if SpecLibrary.paths.contains(path), let text = try copies.file(Path.name(of: path)) {
        return text
      }
    } catch { throw .file(error) }
    throw error(path, code, "there is no such file", hint: hint)
  }

  private static func error(_ path: String, _ code: SpecDiagnostic, _ message: String, hint: String)
    -> RunFailure
  {
    let start = SourcePosition(line: 1, column: 1)
    return .diagnostics([
      Diagnostic(file: path, position: start, code: code, message: message, hint: hint)
    ])
  }
}
