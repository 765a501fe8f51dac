import NocturneHost
import NocturneKit
import NocturneOutcomes

/// The processes of a child whose nodes are programs: one for each instance. Not thread-safe.
///
/// It learns everything from the lines, so it can also repeat the tape of another child.
final class NodeProcesses {
  private let command: NodeCommand
  /// False if the first process forks the nodes that have no command of their own.
  private let spawnsAll: Bool
  private var processes: [Int: LineProcess] = [:]
  /// The process that has got the latest input; nil if that input was not for a node.
  private(set) var current: LineProcess?
  private var sequenceNumber = 0

  init(_ command: NodeCommand, spawnsAll: Bool) {
    self.command = command
    self.spawnsAll = spawnsAll
  }

  deinit { end(Array(processes.keys)) }

  func end(_ instances: [Int]) {
    for instance in instances { processes.removeValue(forKey: instance)?.terminate() }
    current = nil
  }

  /// Makes the addressee of a line the current process. A `start` gets a new one.
  func select(for line: [UInt8]) throws(ChildFailure) {
    let input = JSON(trusting: line[...])
    let members = input.members
    // The answer to a question goes to the process that has asked.
    guard members.count > 2, members[0].key.isString("seq") else { return }
    sequenceNumber = members[0].value.intValue ?? 0
    current = nil
    guard members[1].key.isString("id"), let instance = members[1].value.intValue else { return }
    if members[2].value.isString("start") {
      if let crashed = input["replaces"]?.intValue { end([crashed]) }
      processes[instance] = try start(input)
    }
    current = processes[instance]
  }

  private func start(_ input: JSON) throws(ChildFailure) -> LineProcess? {
    let name = input["role"]?["args"]?.parts.first?.stringValue
    let own = command.roles.first { $0.name == name }?.command
    guard own != nil || spawnsAll else { return nil }
    // Libraries use all this before they could read a line.
    let machine = input["machine"]
    let values =
      ["seed", "me", "now", "monotonic"].map { input[$0]?.text ?? "0" }
      + ["date", "pid", "uid"].map { machine?[$0]?.text ?? "0" }
    var environment = ["NOCTURNE_NODE": values.joined(separator: " ")]
    environment["NOCTURNE_HOST"] = machine?["host"]?.stringValue
    let lists = [
      ("NOCTURNE_ARGS", input["role"]?["args"]), ("NOCTURNE_ENVIRONMENT", input["environment"]),
    ]
    for case (let variable, let list?) in lists {
      let words = list.parts.compactMap(\.stringValue).map { $0 + "\0" }.joined()
      environment[variable] = hexadecimalText(Array(words.utf8))
    }
    return try (own ?? command).start(environment).process
  }

  /// Returns the reply that stands for the end of the current process; nil for other failures.
  func reply(after failure: LineProcess.Failure) -> [UInt8]? {
    guard current != nil, case .ended(let code?) = failure else { return nil }
    let ending = code < 0 ? "was killed by signal \(-code)" : "exited with code \(code)"
    let text = "the program \(ending)"
    return Array(JSON(object: [("seq", JSON(sequenceNumber)), ("panic", JSON(text))]).bytes)
  }

  /// The start of the panic with which the Go adapter ends a busy loop that allocates.
  static let outOfHeap = "fatal error: the program has allocated 2 GiB"

  /// Returns ` (main.go:7)` from such a panic or from the details of a hang; or else nothing.
  ///
  /// It is only a hint for the reader: where a signal finds a loop differs from run to run.
  static func placeOfBusyLoop(_ panic: String, _ details: [String]) -> String {
    if let place = panic.firstMatch(of: /\s\([^()]+\.go:\d+\)$/) { return String(place.output) }
    let internals = ["runtime/", "internal/", "sync/", "log/", "nocturne@", "nocturne/"]
    let lines = details.flatMap { $0.split(separator: "\n") }
    let frame = lines.drop { !$0.contains("[running") && !$0.contains("[runnable") }.first { line in
      line.first?.isWhitespace == true && line.contains(/\.go:\d/)
        && !internals.contains(where: line.drop(while: \.isWhitespace).hasPrefix)
    }
    return frame?.firstMatch(of: /[^\/\s]+\.go:\d+/).map { " (\($0.output))" } ?? ""
  }
}
