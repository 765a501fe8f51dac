import NocturneDiagnostics
import NocturneHost
import NocturneRunner
import NocturneShippedSpecs
import NocturneTLAPlus

/// The module and the configuration that a `spec` command line names.
struct SpecFiles {
  let module: SourceText
  /// Nil unless the command line names one.
  let configuration: SourceText?
  /// The folders in which imports are looked for, in order.
  private let folders: [String]

  init(_ arguments: ParsedArguments) throws(RunFailure) {
    let operand = arguments.operands[1]
    let isConfiguration = operand.hasSuffix(".cfg")
    let configurationPath = isConfiguration ? operand : arguments.stringValue(.config)
    configuration = try configurationPath.map { path throws(RunFailure) in
      try Self.read(path, .configuration, hint: "check the path")
    }
    module = try Self.read(
      isConfiguration ? Self.modulePath(of: operand) : operand, .module,
      hint: "give the path of the module's .tla file, and the configuration with --config")
    let libraries = arguments.stringValues(.library)
    if let missing = libraries.first(where: { FileSystem.kind(of: $0) != .folder }) {
      throw Self.error(missing, .module, "there is no such folder", hint: "correct --library")
    }
    folders = [Path.parent(of: module.name)] + libraries
  }

  /// The configuration that was named, or else the one with the module's name.
  func requireConfiguration() throws(RunFailure) -> SourceText {
    if let configuration { return configuration }
    let names = (try? FileSystem.entryNames(in: folders[0].isEmpty ? "." : folders[0])) ?? []
    let others = names.filter { $0.hasSuffix(".cfg") }
    return try Self.read(
      module.name.dropLast(module.name.hasSuffix(".tla") ? 4 : 0) + ".cfg", .configuration,
      hint: others.isEmpty
        ? "write one with the lines 'SPECIFICATION Spec' and 'INVARIANT Name'"
        : "choose one with --config. " + DidYouMean.formatKnownNames(others, kind: "files"))
  }

  func loadModules() throws(SpecError) -> ModuleSet {
    var failure: FileError?
    do {
      return try ModuleSet(root: module) { name in
        // The last place is for layouts with one folder for each module, as in `specs/`.
        let places = folders + [Path.join(folders[0], "../" + name)]
        let paths = places.map { Path.join($0, name + ".tla") }
        if FileSystem.kind(of: module.name) == nil { return SpecLibrary.module(name) }
        guard let path = paths.first(where: { FileSystem.kind(of: $0) != nil }) else { return nil }
        do throws(FileError) { return try InputFile(path, as: .module).text } catch {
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

  private static func read(_ path: String, _ code: SpecDiagnostic, hint: String) throws(RunFailure)
    -> SourceText
  {
    guard FileSystem.kind(of: path) != nil else {
      // The files of `specs/` are compiled in, so their paths work in any folder.
      if SpecLibrary.paths.contains(path), let shipped = SpecLibrary.file(path) { return shipped }
      throw error(path, code, "there is no such file", hint: hint)
    }
    let kind: InputFile.Kind = code == .module ? .module : .configuration
    do { return try InputFile(path, as: kind).text } catch { throw .file(error) }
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
