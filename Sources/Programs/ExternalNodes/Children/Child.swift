import NocturneScenarios
import NocturneHost
import NocturneOutcomes

/// The command of `--node`, and how long its child may take for a reply.
package struct NodeCommand: Sendable {
  var words: [String]
  /// The commands of `--role`. The other roles run this command.
  package var roles: [(name: String, command: NodeCommand)] = []
  package var disks = NodeDisks()
  /// The folders of `--real`.
  package var realFolders: [String] = []
  /// Nil unless the command starts a kernel.
  var binary: LinuxBinary?
  /// Whether it has no nodes of its own.
  var onlyDeclares: Bool = false
  let timeoutMilliseconds: UInt64

  init(words: [String], timeoutMilliseconds: UInt64) {
    self.words = words
    self.timeoutMilliseconds = timeoutMilliseconds
  }

  /// Splits a command into words, with quotes and backslashes as in a shell. Expands nothing.
  ///
  /// - Returns: Nil if there is no word, or if a quote does not end.
  package init?(_ text: String, timeoutMilliseconds: UInt64) {
    var words = [String]()
    var word = nil as String?
    var quote = nil as Character?
    var rest = text[...]
    while var character = rest.popFirst() {
      if character == quote {
        quote = nil
      } else if quote == nil, character == "'" || character == "\"" {
        quote = character
        word = word ?? ""
      } else if quote == nil, character.isWhitespace {
        if let finished = word.take() { words.append(finished) }
      } else {
        if character == "\\", let next = rest.first,
          quote == nil || quote == "\"" && #""\$`"#.contains(next)
        {
          character = rest.removeFirst()
        }
        word = (word ?? "") + String(character)
      }
    }
    self.words = words + (word.map { [$0] } ?? [])
    self.timeoutMilliseconds = timeoutMilliseconds
    if quote != nil || self.words.first?.isEmpty != false { return nil }
  }

  /// The command of a role's `--role`; nil if it has none.
  func own(of role: String) -> NodeCommand? { roles.first { $0.name == role }?.command }

  /// Starts a process, and reads its first line.
  func start(_ environment: [String: String]) throws(ChildFailure) -> (
    process: LineProcess, hello: [UInt8]
  ) {
    try LostProcesses.repeating { _ throws(ChildFailure) in try startOnce(environment) }
  }

  private func startOnce(_ environment: [String: String], mayRepeat: Bool = true)
    throws(ChildFailure) -> (
      process: LineProcess, hello: [UInt8]
    )
  {
    let process: LineProcess
    do {
      // Without a fixed seed, Python iterates over sets in another order in each process.
      let seed = Subprocess.environmentVariable("PYTHONHASHSEED") ?? "0"
      let common = ["PYTHONHASHSEED": seed, "TZ": NodeMachine.zone, "NOCTURNE_WIRE": "1"]
      process = try LineProcess(words, variables: common.merging(environment) { _, own in own })
    } catch {
      throw ChildFailure(
        .invalid, "your program cannot start: '\(error.path)': \(error.reason)",
        details: [
          "hint: name a program on the PATH or by its path, as in 'python3 node.py' or './node'"
        ])
    }
    do {
      return (process, try process.exchange([], timeoutMicroseconds: timeoutMilliseconds * 1_000))
    } catch {
      // Ctrl-C also hits a child that has not yet left our process group. That is not its fault.
      if case .ended(let code?) = error, code < 0, mayRepeat, Interrupt.isRequested {
        return try startOnce(environment, mayRepeat: false)
      }
      var failure = process.describe(error)
      failure.summary += ", before its hello"
      if failure.kind == .exited { failure.kind = .invalid }
      if case .ended(0) = error {
        failure.details.append("hint: the program must call its adapter's 'serve' or 'Main'")
      }
      throw failure
    }
  }
}

/// A child process that has sent its hello.
///
/// It is `Sendable` because only one conversation at a time uses it.
final class Child: @unchecked Sendable {
  let hello: [UInt8]
  /// The instances for the `drop` field of the next input.
  private var droppedInstances: [Int] = []
  /// Whether the child had ended while it was idle, before its input was closed.
  private var hadEnded = false
  private let firstProcess: LineProcess
  /// Nil if the first process hosts the nodes.
  private let nodes: NodeProcesses?
  private let isSpawned: Bool
  let isProgram: Bool
  private let timeoutMilliseconds: UInt64
  private var gdb: GDBSession?

  init(_ command: NodeCommand, environment: [String: String] = [:]) throws(ChildFailure) {
    timeoutMilliseconds = command.timeoutMilliseconds
    (firstProcess, hello) = try command.start(environment)
    let json: JSON? = try? JSON(parsing: hello)
    let program = json?["program"]
    let kernel: NodeCommand? = try command.kernel(for: firstProcess, json)
    isProgram = program != nil
    isSpawned = program?.isString("spawned") == true || kernel != nil
    nodes =
      isSpawned || !command.roles.isEmpty
      ? NodeProcesses(command, hello: hello, spawnsAll: isSpawned, kernel: kernel) : nil
  }

  /// The process that has got the latest input.
  var process: LineProcess { nodes?.current ?? firstProcess }

  /// The runtimes for Go and asyncio have fewer system calls than the kernel for binaries.
  var hintAfterRefusal: [String] {
    guard isProgram, nodes?.isCurrentKernel != true else { return [] }
    return ["hint: '--binary ROLE=PATH' runs an ordinary build of a server, on a fuller machine"]
  }

  /// Frees instances that will get no more inputs.
  func drop(_ instances: [Int]) {
    nodes?.end(instances)
    if !isSpawned { droppedInstances += instances }
  }

  /// Sends one JSON object, and returns the child's next line.
  func exchange(_ input: [UInt8], shouldStop: () -> Bool) throws(ChildFailure) -> [UInt8] {
    try nodes?.select(for: input)
    var line = input
    if let first = droppedInstances.first, nodes?.current == nil {
      line.removeLast()
      line.add(",\"drop\":[", first)
      for instance in droppedInstances.dropFirst() { line.add(",", instance) }
      line.add("]}")
      droppedInstances = []
    }
    line.append(0x0A)
    do {
      if let isLate = gdb?.watch(forMilliseconds: timeoutMilliseconds) {
        let limit: UInt64 = GDBSession.timeoutMilliseconds * 1_000
        return try process.exchange(line, timeoutMicroseconds: limit, shouldStop: isLate)
      }
      return try process.exchange(
        line, timeoutMicroseconds: timeoutMilliseconds * 1_000, shouldStop: shouldStop)
    } catch {
      if let reply = nodes?.reply(after: error) { return reply }
      if isProgram, case .timedOut = error { process.quit() }
      var failure = process.describe(error)
      if failure.kind == .exited, nodes?.isCurrentKernel == true {
        failure.kind = .invalid
        failure.summary = "your program's kernel has failed, which is not your program's fault"
      }
      if failure.kind == .timedOut, isProgram {
        failure.details[0] = "hint: time stands still until the program waits; look for a busy loop"
      }
      failure.details.insert("input: " + excerpt(input), at: 0)
      throw failure
    }
  }

  /// Gives a binary's process to gdb, and returns when that lets it go on.
  func debug(_ instance: Int?) throws(ChildFailure) {
    guard let kernel = instance.flatMap({ nodes?.process(of: $0) }) else {
      throw ChildFailure(
        .invalid, "your program has no process of '--binary' at that step",
        details: ["hint: take a later step, or another node"])
    }
    gdb = try GDBSession(kernel)
  }

  /// Asks a kernel for the tasks of Swift that wait. Its program takes no step.
  func waitingTasks(of instance: Int) -> [String] {
    let line: [UInt8]? = try? nodes?.process(of: instance)?.exchange(
      Array((LinuxBinary.tasksRequest + "\n").utf8),
      timeoutMicroseconds: timeoutMilliseconds * 1_000)
    return line.flatMap { try? JSON(parsing: $0) }?.parts.compactMap(\.stringValue) ?? []
  }

  /// Waits for the end of gdb, if that has been started. End the nodes first.
  func awaitDebugger() { gdb?.awaitEnd() }

  /// Asks the child to end.
  func closeInput() {
    hadEnded = process.waitForExit(microseconds: 0) != nil
    process.closeInput()
  }

  /// Waits for the child to end, after its input was closed. Returns its error, if it has one.
  ///
  /// A sanitizer or a leak check reports its result in this way, and may take a moment.
  func failureAtExit() -> String? {
    guard let code = process.waitForExit(microseconds: timeoutMilliseconds * 1_000) else {
      return "your program did not end after its last input"
    }
    if code == 0 { return nil }
    let failure = process.describe(.ended(code: code))
    if failure.suspicion != nil, hadEnded {
      LostProcesses.countOne()
      return nil
    }
    let output = failure.details.last.map { " (\($0.drop(while: \.isWhitespace)))" }
    return "\(failure.summary) after its last input" + (output ?? "")
  }
}

extension LineProcess {
  private static let minErrorLines = 12

  /// Ends the child, and adds its last standard error to a failure.
  func terminate(after failure: ChildFailure) -> ChildFailure {
    terminate()
    var failure = failure
    // The output of the last step stays whole, because its first line may name the cause.
    let recent = lines(of: recentErrors)
    let last =
      recent.count > Self.minErrorLines
      ? recent[...] : lines(of: errorTail).suffix(Self.minErrorLines)
    if !last.isEmpty { failure.details += ["its last standard error:"] + last.map { "  " + $0 } }
    return failure
  }

  fileprivate func describe(_ error: Failure) -> ChildFailure {
    let failure =
      switch error {
      case .ended(nil): ChildFailure(.exited, "your program closed its standard output")
      case .ended(let code?) where code < 0:
        ChildFailure(.exited, "your program was killed by signal \(-code)")
      case .ended(let code?): ChildFailure(.exited, "your program exited with code \(code)")
      case .timedOut(let microseconds):
        ChildFailure(
          .timedOut, "your program wrote no line for \(microseconds / 1_000) ms",
          details: ["hint: it must flush each line; '--node-timeout' gives it more time"])
      case .lineTooLong:
        ChildFailure(
          .invalid, "your program wrote a line of more than \(Self.maxLineBytes >> 20) MiB")
      case .logTooLong:
        ChildFailure(
          .timedOut, "your program logged more than \(Self.maxLogBytes >> 20) MiB in one step",
          details: ["hint: look for a loop that logs"])
      }
    return terminate(after: failure)
  }
}

private func lines(of bytes: [UInt8]) -> [String] {
  LogText.shownLines(of: bytes).map { excerpt($0) }
}

/// Returns at most 300 bytes of a line as text, including the byte at `position`.
func excerpt(_ line: [UInt8], around position: Int = 0) -> String {
  let start = position < 240 ? 0 : position - 150
  let part = line.dropFirst(start).prefix(300)
  return (start > 0 ? "…" : "") + String(decoding: part, as: UTF8.self)
    + (part.endIndex < line.count ? "…" : "")
}

extension ChildFailure {
  /// - Parameter name: The line's name in the diagnostic, such as `reply`.
  init(_ error: WireError, in line: [UInt8], called name: String) {
    let position = min(error.range.lowerBound, line.count)
    let label = "\(name): "
    let column = (label + excerpt(Array(line[..<position]), around: position)).count
    self.init(
      .invalid, "your program wrote an invalid \(name): \(error.message)",
      details: [
        label + excerpt(line, around: position), String(repeating: " ", count: column) + "^",
      ]
        + (error.hint.map { ["hint: " + $0] } ?? []))
  }

  /// - Parameter names: The labels of `first` and `second`. Equal lengths align the two lines.
  init(
    _ kind: Kind, _ summary: String, input: [UInt8], _ first: [UInt8], _ second: [UInt8],
    names: (String, String) = ("first reply: ", "second reply:")
  ) {
    let position = zip(first, second).prefix(while: ==).count { _ in true }
    self.init(
      kind, summary,
      details: [
        "input: " + excerpt(input), "\(names.0) " + excerpt(first, around: position),
        "\(names.1) " + excerpt(second, around: position),
      ])
  }
}
