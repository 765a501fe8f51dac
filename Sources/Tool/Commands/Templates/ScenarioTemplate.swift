import Scenarios

extension Template {
  /// A fault-free scenario for the program's first system.
  static func scenario(for schema: SystemSchema?) -> Template {
    let text = schema.flatMap { $0.name == "nocturne" ? nil : scenarioText($0) } ?? ledgerScenario
    return Template(files: [("scenarios/{{NAME}}.yaml", text)])
  }

  private static func scenarioText(_ schema: SystemSchema) -> String {
    """
    name: {{NAME}}
    about: >-
      What this scenario shows, in a sentence or two.
    system: \(schema.name)
    links:
      default: {delay: {uniform: [1 ms, 20 ms]}}
    seeds: 1..100

    # Add your properties under 'formulas'. 'list --propositions \(schema.name)' shows the facts.

    """
  }

  private static let ledgerScenario = """
    name: {{NAME}}
    about: >-
      What this scenario shows, in a sentence or two.
    system: nocturne
    n: 4
    f: 1

    clients:
      count: 1
      load: {rate: 1/s, commands: 20}
    links:
      default: {delay: 10 ms}
      clients-to-replicas: {from: clients, to: replicas, delay: 25 ms}
      replicas-to-clients: {from: replicas, to: clients, delay: 25 ms}
    stores:
      wal: {delay: 0 ms}
      ledger: {delay: 100 ms}
    duration: 30 s

    # What must come true, else the run ends with exit code 1.
    expect:
      Agreement: holds
      Validity: holds
      completed: 20
    """ + "\n"
}
