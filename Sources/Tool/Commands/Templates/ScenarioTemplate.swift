import NocturneDiagnostics
import NocturneHost
import NocturneRunner
import NocturneScenarios

extension Template {
  /// A fault-free scenario for the program's first system.
  static func scenario(for schema: SystemSchema?) -> Template {
    let system = schema?.name ?? "my-system"
    let load = "clients: {count: 1, load: {commands: 20}}\nduration: 30 s\n"
    let text = """
      name: {{NAME}}
      about: >-
        What this scenario shows, in a sentence or two.
      system: \(system)
      links:
        default: {delay: {uniform: [1 ms, 20 ms]}}
      \(schema?.hasNodeGroup(.clients) == true ? load : "")seeds: 1..100

      # Add your properties under 'formulas'. 'list --propositions \(system)' shows the facts.

      """
    return Template(files: [("scenarios/{{NAME}}.yaml", text)])
  }

  /// The scenario with this name or path, with its comments, under another name.
  static func copy(of source: String, _ arguments: ParsedArguments) throws(RunFailure) -> Template {
    func error(_ message: String, hint: String) -> RunFailure {
      .optionError(.from, arguments, OptionDiagnostic.badValue, message, hint: hint)
    }
    guard let path = ScenarioLocator.resolvePath(source) else {
      let hint = DidYouMean.hint(for: source, among: ScenarioLocator.names, kind: "scenarios")
      throw error("there is no scenario '\(source)'", hint: hint)
    }
    let bytes: [UInt8]
    do { bytes = try ScenarioLocator.read(path).bytes } catch { throw .file(error) }
    var lines = String(decoding: bytes, as: UTF8.self)
      .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    guard bytes.count <= ScenarioFile.maxBytes,
      let index = lines.firstIndex(where: { $0.hasPrefix("name:") })
    else { throw error("'\(path)' is not a scenario with a line 'name:'", hint: "copy it by hand") }
    lines[index] = "name: {{NAME}}"
    return Template(files: [("scenarios/{{NAME}}.yaml", lines.joined(separator: "\n"))])
  }
}
