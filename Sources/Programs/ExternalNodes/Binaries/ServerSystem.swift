import NocturneKit
import NocturneOutcomes

/// The system `server`, which stands in for the program of `--node` if all roles have their own.
enum ServerSystem {
  /// Each fact has this field first. Unless a pattern reads it, it gets the node's index.
  private static let nodeField: String = "replica"

  /// The hello of the system with these facts.
  static func hello(for outline: RoleOutline) -> JSON {
    var fields: OrderedMap<String, [String]> = OrderedMap()
    for pattern in outline.patterns {
      let named: [String] = LogPattern.fieldNames(in: pattern.value.text)
      fields[pattern.name] = ((fields[pattern.name] ?? [nodeField]) + named).withoutDuplicates
    }
    let facts: [JSON] = fields.map { fact in
      let lifetime: Proposition.Lifetime? =
        outline.patterns.filter { $0.name == fact.key }.compactMap(\.value.lifetime).first
      return JSON(
        object: [("name", JSON(fact.key)), ("fields", JSON(list: fact.value.map { JSON($0) }))]
          + (lifetime.map { [("lifetime", JSON($0.rawValue))] } ?? []))
    }
    return JSON(object: [
      ("nocturne", JSON(Int(Hello.version))), ("release", JSON("its own")),
      ("name", JSON("server")), ("about", JSON("Programs whose logs give the facts")),
      ("faultModel", JSON(outline.isByzantine ? "byzantine" : "crash")),
      ("program", JSON("spawned")),
      ("files", JSON(true)), ("timers", JSON(list: [JSON(LinuxBinary.timerName)])),
      ("implements", JSON(list: [JSON("tasks")])), ("facts", JSON(list: facts)),
    ])
  }
}

extension NodeCommand {
  /// A command that only declares the system `server`. Each role needs a command of its own.
  package init(declaring outline: RoleOutline, timeoutMilliseconds: UInt64) {
    let script: String = #"printf '%s\n' "$0"; read -r line; exit 0"#
    self.init(
      words: ["sh", "-c", script, ServerSystem.hello(for: outline).text],
      timeoutMilliseconds: timeoutMilliseconds)
    onlyDeclares = true
  }
}
