import NocturneHost
import NocturneKit
import NocturneOutcomes

/// The processes of a child whose nodes are programs: one for each instance. Not thread-safe.
///
/// It learns everything from the lines, so it can also repeat the tape of another child.
final class NodeProcesses {
  private let command: NodeCommand
  /// That of the first process, which has declared the system.
  private let hello: [UInt8]
  /// False if the first process forks the nodes that have no command of their own.
  private let spawnsAll: Bool
  /// Nil unless the nodes of the command run on the kernel for Linux programs.
  private let kernel: NodeCommand?
  private var processes: [Int: LineProcess] = [:]
  /// The process that has got the latest input; nil if that input was not for a node.
  private(set) var current: LineProcess?
  private var sequenceNumber = 0
  /// The processes that run a binary.
  private var kernels: Set<Int> = []
  private(set) var isCurrentKernel: Bool = false

  init(_ command: NodeCommand, hello: [UInt8], spawnsAll: Bool, kernel: NodeCommand?) {
    self.kernel = kernel
    self.command = command
    self.hello = hello
    self.spawnsAll = spawnsAll
  }

  deinit { end(Array(processes.keys)) }

  func end(_ instances: [Int]) {
    for instance in instances { processes.removeValue(forKey: instance)?.terminate() }
    kernels.subtract(instances)
    current = nil
  }

  func process(of instance: Int) -> LineProcess? { processes[instance] }

  /// Makes the addressee of a line the current process. A `start` gets a new one.
  func select(for line: [UInt8]) throws(ChildFailure) {
    let input = JSON(trusting: line[...])
    let members = input.members
    // The answer to a question goes to the process that has asked.
    guard members.count > 2, members[0].key.isString("seq") else { return }
    sequenceNumber = members[0].value.intValue ?? 0
    current = nil
    isCurrentKernel = false
    guard members[1].key.isString("id"), let instance = members[1].value.intValue else { return }
    if members[2].value.isString("start") {
      if let crashed = input["replaces"]?.intValue { end([crashed]) }
      let role: String? = input["role"]?["args"]?.parts.first?.stringValue
      processes[instance] = try start(input, role: role)
      if (role.flatMap(command.own(of:)) ?? kernel)?.binary != nil { kernels.insert(instance) }
    }
    current = processes[instance]
    isCurrentKernel = kernels.contains(instance)
  }

  private func start(_ input: JSON, role name: String?) throws(ChildFailure) -> LineProcess? {
    let own = name.flatMap(command.own(of:))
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
      environment[variable] = Array(words.utf8).hex
    }
    if let name, let own { return try start(own, ofRole: name, environment) }
    if let kernel { return try kernel.start(environment).process }
    let started = try command.start(environment)
    if started.hello == hello { return started.process }
    // Only the first hello decides what is checked, so a role's setting would be ignored.
    var failure = ChildFailure(
      .invalid, "your program declares another system as a node than in its first process",
      input: Array(input.bytes), hello, started.hello, names: ("first hello: ", "node's hello:"))
    failure.details.append(
      "hint: only a node has the variables and the 'args' of its role; "
        + "let the declarations depend only on the arguments in '--node'")
    throw started.process.terminate(after: failure)
  }

  /// A role's program starts only as a node, because its initialisation may need its settings.
  private func start(_ own: NodeCommand, ofRole name: String, _ environment: [String: String])
    throws(ChildFailure) -> LineProcess
  {
    do throws(ChildFailure) {
      let started = try own.start(environment)
      let kind: JSON? = (try? JSON(parsing: started.hello))?["program"]
      if kind?.stringValue == Hello.kernelProgram {
        let reason: String = "the program of '--role \(name)' works only under '--node'"
        throw started.process.terminate(after: ChildFailure(.invalid, reason))
      }
      if kind != nil { return started.process }
      throw started.process.terminate(
        after: ChildFailure(.invalid, "'--role \(name)' must be a program, and not step functions"))
    } catch {
      var failure = error
      failure.details.append(
        "hint: check the settings of the role '\(name)'; "
          + "a program in Go must be made with 'nocturne build'")
      throw failure
    }
  }

  /// Returns the reply that stands for the end of the current process; nil for other failures.
  func reply(after failure: LineProcess.Failure) -> [UInt8]? {
    guard current != nil, case .ended(let code?) = failure else { return nil }
    // A kernel reports the end of its program in a reply. Only the machine may have killed it.
    if isCurrentKernel, !LostProcesses.reportsKill("killed by signal \(-code)") { return nil }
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
