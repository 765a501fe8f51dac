import Scenarios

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
}
