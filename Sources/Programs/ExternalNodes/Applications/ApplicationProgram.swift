import NocturneHost
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import Synchronization

/// The program of `--node`, if it is a ledger's application. The ledger's own nodes call it.
///
/// The child keeps no state. So its replies are cached, and all replicas and seeds share it.
package final class ApplicationProgram: NodeHost {
  /// Makes the system of the ledger with an application.
  package typealias Ledger = @Sendable (any LedgerApplication.Type) throws -> SystemEntry

  private struct State {
    var child: Child?
    /// The process that repeats every call.
    var verifier: Child?
    /// The processes that repeat every call with further orders of sets.
    var reorderers: [Child] = []
    var calls = 0
    /// The child's reply to each sequence of inputs, by the hash of that sequence.
    var replies = LookupTable<Fingerprint128, ApplicationReply>()
    var replyBytes = 0
    var failure: ChildFailure?
  }

  private static let maxReplyBytes = 64 << 20
  /// With the verifier, they miss the order of two elements once in 1,024 sets.
  private static let reordererCount: Int = 9
  private static let registered = Mutex<ApplicationProgram?>(nil)

  /// An application is a type, so a process can have only one such program.
  static var current: ApplicationProgram {
    guard let program = registered.withLock(\.self) else {
      preconditionFailure("no application has started")
    }
    return program
  }

  let hello: Hello
  private let helloLine: [UInt8]
  private let command: NodeCommand
  private let process = getpid()
  private let state: Mutex<State>
  private let ledger = Mutex<SystemEntry?>(nil)

  package var application: any LedgerApplication.Type { ExternalApplication.self }

  package init(_ started: StartedChild, ledger makeLedger: Ledger?) throws(ChildFailure) {
    command = started.command
    hello = started.hello
    helloLine = started.child.hello
    state = Mutex(State(child: started.child))
    Self.registered.withLock { $0 = self }
    do {
      guard let entry = try makeLedger?(application) else {
        throw ApplicationError("this program has no ledger")
      }
      ledger.withLock { $0 = entry }
    } catch {
      throw ChildFailure(
        .invalid, "your program has an invalid application: \(error)",
        details: (error as? ApplicationError)?.hint.map { ["hint: " + $0] } ?? [])
    }
  }

  private var entry: SystemEntry {
    guard let entry = ledger.withLock(\.self) else { preconditionFailure("there is no ledger") }
    return entry
  }

  package var system: SystemEntry {
    var schema = entry.schema
    schema.hello = helloLine
    return entry.hosted(by: self, schema: schema)
  }

  // MARK: Calls

  /// Returns the child's result. After the child has failed once, every call fails.
  func call(_ input: JSON, _ rows: ApplicationState) throws(ApplicationError) -> ApplicationReply {
    var line = Array(input.bytes)
    var key = Fingerprint128(high: 0, low: 0)
    while true {
      key = Self.key(of: line, after: key)
      guard let reply = state.withLock({ [key] in $0.replies[key] }) else { break }
      guard let answer = reply.answer(from: rows) else { return reply }
      line = answer
    }
    // A fork that probes for traps must not use the pipes of its parent's children.
    guard getpid() == process else { throw ApplicationError("your program is out of reach") }
    return try state.withLock { state throws(ApplicationError) in
      do throws(ChildFailure) {
        if let failure = state.failure { throw failure }
        return try LostProcesses.repeating { isRepeat throws(ChildFailure) in
          if isRepeat {
            state.child = nil
            state.verifier = nil
            state.reorderers = []
          }
          return try converse(Array(input.bytes), rows, &state)
        }
      } catch {
        state.failure = error
        throw ApplicationError(([error.summary] + error.details).joined(separator: "\n"))
      }
    }
  }

  private static func key(of line: [UInt8], after earlier: Fingerprint128) -> Fingerprint128 {
    Fingerprint.hash128([earlier.high, earlier.low].canonicalBytes + line)
  }

  private func converse(_ input: [UInt8], _ rows: ApplicationState, _ state: inout State)
    throws(ChildFailure) -> ApplicationReply
  {
    state.calls += 1
    // A new process knows no earlier event, so it exposes a state outside the ledger.
    if state.calls.nonzeroBitCount == 1 { state.verifier = nil }
    let child = if let child = state.child { child } else { try start(hashSeed: 0) }
    let verifier = if let old = state.verifier { old } else { try start(hashSeed: state.calls) }
    state.child = child
    state.verifier = verifier
    while hello.isUnordered, state.reorderers.count < Self.reordererCount {
      state.reorderers.append(try start(hashSeed: Int(UInt32.max) - state.reorderers.count))
    }
    if state.replyBytes > Self.maxReplyBytes {
      state.replies = LookupTable()
      state.replyBytes = 0
    }
    var line = input
    var key = Fingerprint128(high: 0, low: 0)
    var tape: [(input: [UInt8], reply: [UInt8])] = []
    while true {
      let first = try child.exchange(line) { false }
      let reply: ApplicationReply
      do { reply = try ApplicationReply(first) } catch {
        throw ChildFailure(error, in: first, called: "reply")
      }
      if case .nondeterministic(let cause) = reply {
        throw ChildFailure(
          .nondeterministic, "your program is not deterministic",
          details: [cause, "input: " + excerpt(input)])
      }
      tape.append((line, first))
      key = Self.key(of: line, after: key)
      state.replies.insert(key, reply)
      state.replyBytes += first.count + 200
      guard let answer = reply.answer(from: rows) else {
        // The second time, a child that remembers the event gives another result.
        try play(tape + tape, in: verifier)
        for other in state.reorderers { try play(tape, in: other) }
        return reply
      }
      line = answer
    }
  }

  private func play(_ tape: [(input: [UInt8], reply: [UInt8])], in verifier: Child)
    throws(ChildFailure)
  {
    for (input, first) in tape {
      let second = try verifier.exchange(input) { false }
      if first == second { continue }
      throw ChildFailure(
        .nondeterministic,
        "your program is not deterministic: the same event and state gave two results",
        input: tape[0].input, first, second)
    }
  }

  /// Real replicas do not share the order in which Python iterates over a set.
  private func start(hashSeed: Int) throws(ChildFailure) -> Child {
    try Child(command.setting("PYTHONHASHSEED=\(hashSeed)"))
  }

  // MARK: Runs and searches

  package var failure: RuntimeFailure? {
    state.withLock(\.failure).map { RuntimeFailure(seed: CheckOutcome.seed, event: nil, child: $0) }
  }

  package var lostProcesses: Int { LostProcesses.count }

  package func endChildren() -> [Requirement] {
    let children = state.withLock { state in
      defer { state.reorderers = [] }
      return [state.child.take(), state.verifier.take()].compactMap(\.self) + state.reorderers
    }
    for child in children { child.closeInput() }
    guard failure == nil else { return [] }
    return children.compactMap { $0.failureAtExit() }.prefix(1).map {
      Requirement("your program", uncheckedBecause: $0)
    }
  }

  package func identifyCode() throws(ChildFailure) -> [UInt8] { try command.identifyCode() }

  package func run(_ scenario: Scenario, _ request: RunRequest) throws(RunError) -> RunOutcome {
    let result = Result { () throws(RunError) in
      try (request.specs.isEmpty ? entry : entry.checkingSpecs()).run(scenario, request)
    }
    guard let child = failure?.child else { return try result.get() }
    throw .child(RuntimeFailure(seed: request.seed, event: nil, child: child))
  }

  package func explore(_ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest)
    throws(ModelCheckError) -> CheckOutcome
  {
    var request = request
    if !request.properties.contains(Panic.property) {
      request.properties.append(Panic.property)
    }
    let result = Result { () throws(ModelCheckError) in try entry.explore(scenario, check, request)
    }
    guard let child = failure?.child else { return try result.get() }
    throw .child(child)
  }

  package func walk(_ scenario: Scenario, _ check: CheckSettings, _ properties: [String])
    throws(ModelCheckError) -> any SteppableModel
  { try entry.walk(scenario, check, properties) }
}
