import NocturneKit
import NocturneHost
import NocturneModelChecking
import NocturneOutcomes
import Synchronization

/// The program of `--node`: it starts the children, and lends one to each run or search.
package final class ExternalProgram: NodeHost {
  private struct State {
    var idleChildren: [Child] = []
    /// The children that only repeat the conversations of others.
    var idleVerifiers: [Child] = []
    var failure: RuntimeFailure?
    var verification: VerificationPolicy
    /// The kinds of input on which a node has hung.
    var hangs: Set<String> = []
    /// The first error with which a child has ended after its last input.
    var failureAtExit: String?
    /// The loaded files whose digests are not those of a saved run.
    var changedFiles: Set<String> = []
  }

  /// A second process repeats only this many bytes of a search's conversation.
  private static let searchTapeBytes = 4 << 20
  /// The time for the tests after a search's time is over, in microseconds.
  private static let gracePeriod: UInt64 = 800_000

  private let process = getpid()
  private let command: NodeCommand
  private let helloLine: [UInt8]
  /// The time that the first child took to start.
  private let startMicroseconds: UInt64
  private let declared: ExternalSystem
  private let onWalkFailure: @Sendable (ChildFailure) -> Void
  private let state: Mutex<State>

  /// Takes over the first child. A process can have only one such program.
  ///
  /// `onWalkFailure` must end the process. It is called if the child fails during `check --explore`
  /// or `--graph`, which cannot throw.
  package init(
    _ started: StartedChild, verifiesEveryRun: Bool,
    onWalkFailure: @escaping @Sendable (ChildFailure) -> Void
  ) throws(ChildFailure) {
    let command = started.command
    let child = started.child
    startMicroseconds = started.microseconds
    started.hello.makeCurrent()
    do {
      declared = try ExternalSystem(Hello.current, command: command)
    } catch {
      throw child.process.terminate(after: ChildFailure(error, in: child.hello, called: "hello"))
    }
    self.command = command
    self.onWalkFailure = onWalkFailure
    helloLine = child.hello
    let verification = VerificationPolicy(verifiesEveryRun: verifiesEveryRun)
    state = Mutex(State(idleChildren: [child], verification: verification))
  }

  /// The child's system.
  package var system: SystemEntry {
    let plain = declared.entry(nil)
    var schema = plain.schema
    schema.hello = helloLine
    // Omit `panicked`, so that `hunt` does not list it among the facts that it has missed.
    schema.emittedFacts = Hello.current.facts.map(\.name)
    return plain.hosted(by: self, schema: schema)
  }

  package var failure: RuntimeFailure? { state.withLock(\.failure) }

  package var changedFiles: [String] { state.withLock(\.changedFiles).sorted() }

  package var lostProcesses: Int { LostProcesses.count }

  package func endChildren() -> [Requirement] {
    let children = state.withLock { state in
      defer {
        state.idleChildren = []
        state.idleVerifiers = []
      }
      return state.idleChildren + state.idleVerifiers
    }
    for child in children { child.closeInput() }
    let failure = children.compactMap { $0.failureAtExit() }.first
    let reason = state.withLock {
      $0.failureAtExit = $0.failureAtExit ?? failure
      return $0.failureAtExit
    }
    return reason.map { [Requirement("your program", uncheckedBecause: $0)] } ?? []
  }

  package func identifyCode() throws(ChildFailure) -> [UInt8] { try command.identifyCode() }

  private func startChild() throws(ChildFailure) -> Child {
    let child = try Child(command)
    guard child.hello == helloLine else {
      throw child.process.terminate(
        after: ChildFailure(
          .nondeterministic, "your program is not deterministic: a new process said another hello",
          input: Array("none".utf8), helloLine, child.hello))
    }
    return child
  }

  private func startConversation(maxTapeBytes: Int, isNew: Bool = false) throws(ChildFailure)
    -> Conversation
  {
    // A fork that probes for traps must not use the pipes of its parent's children.
    let idle = getpid() == process && !isNew ? state.withLock { $0.idleChildren.popLast() } : nil
    let child = if let idle { idle } else { try startChild() }
    return Conversation(with: child, maxTapeBytes: maxTapeBytes)
  }

  /// Ends a conversation, and perhaps lets a second process repeat it.
  ///
  /// - Parameter lacksTime: Whether work of so many microseconds would end too late.
  /// - Returns: The failure or the first difference, and the number of exchanges before it.
  private func finish(
    _ conversation: Conversation, hasViolation: Bool, isHunted: Bool = false,
    lacksTime: (UInt64) -> Bool = { _ in false }
  ) -> Conversation.Difference? {
    if let failure = conversation.failure { return (conversation.exchangeCount - 1, failure) }
    if getpid() != process { return nil }
    let child = conversation.finish()
    let length = conversation.tape.count
    let (choice, idle) = state.withLock {
      if let child { $0.idleChildren.append(child) }
      let choice = $0.verification.verifier(
        forRunOfLength: length, hasViolation: hasViolation, isHunted: isHunted)
      return (choice, choice == nil ? nil : $0.idleVerifiers.popLast())
    }
    guard let choice, !lacksTime(startMicroseconds) else { return nil }
    return LostProcesses.repeating { isRepeat -> Conversation.Difference? in
      do throws(ChildFailure) {
        let verifier = if choice == .reused, !isRepeat, let idle { idle } else { try startChild() }
        let difference = conversation.findDifference(in: verifier) { lacksTime(0) }
        if difference == nil, !lacksTime(0) { state.withLock { $0.idleVerifiers.append(verifier) } }
        return difference
      } catch {
        return (.max, error)
      }
    } suspicion: {
      $0?.failure.suspicion
    }
  }

  private func remember(_ failure: RuntimeFailure) -> RuntimeFailure {
    state.withLock {
      if ![.timedOut, .nondeterministic].contains($0.failure?.child?.kind) { $0.failure = failure }
    }
    return failure
  }

  // MARK: Runs

  private func attempt(_ scenario: Scenario, _ request: RunRequest) throws(ChildFailure)
    -> RunAttempt
  {
    let conversation = try startConversation(
      maxTapeBytes: Conversation.maxTapeBytes, isNew: request.needsNewProcess)
    let describes =
      request.until != nil || request.keepsValues
      || request.comparesStates && request.keptEvents?.isEmpty == false
    let session = Session(
      conversation, scenario, isSearch: false, seed: request.seed, describes: describes,
      tracesCalls: request.tracesCalls, declared: declared, checksSpec: !request.specs.isEmpty)
    // One full timeout has shown the hang. Without this, each further run would wait as long.
    let hangs = request.cutsKnownHangsShort ? state.withLock(\.hangs) : []
    conversation.shouldStop = { [unowned conversation] in hangs.contains(conversation.kindOfHang)
    }
    let result = conversation.sharingProcessor {
      session.debugging(request) { request in
        Result { () throws(RunError) in try declared.run(scenario, request, in: session) }
      }
    }
    if request.debugStop != nil { conversation.finish()?.awaitDebugger() }
    let changed: [String] = (try? result.get())?.files(changedSince: scenario) ?? []
    state.withLock { $0.changedFiles.formUnion(changed) }
    return RunAttempt(conversation: conversation, session: session, result: result)
  }

  /// Makes the run again in a new child if the machine may have killed or frozen the first.
  private func lastAttempt(_ scenario: Scenario, _ request: RunRequest) throws(ChildFailure)
    -> RunAttempt
  {
    // The events that have been passed on cannot be taken back.
    if request.stream != nil || request.onEvent != nil || request.debugStop != nil {
      return try attempt(scenario, request)
    }
    var again = request
    again.needsNewProcess = true
    again.progress = nil
    return try LostProcesses.repeating { isRepeat in
      Result { () throws(ChildFailure) in try attempt(scenario, isRepeat ? again : request) }
    } suspicion: {
      try? $0.get().suspicion
    }.get()
  }

  package func run(_ scenario: Scenario, _ request: RunRequest) throws(RunError) -> RunOutcome {
    let last: RunAttempt
    do { last = try lastAttempt(scenario, request) } catch {
      throw .child(remember(RuntimeFailure(seed: request.seed, event: nil, child: error)))
    }
    let conversation = last.conversation
    let session = last.session
    let result = last.result
    let hasViolation = (try? result.get())?.record.properties.contains {
      $0.result.verdict == .violated
    }
    if session.hasAborted {
      let kind = conversation.kindOfHang
      if conversation.failure?.kind == .timedOut { state.withLock { _ = $0.hangs.insert(kind) } }
    } else if request.debugStop != nil, conversation.failure == nil {
      // The person may have changed the program's memory, so no second process repeats this run.
    } else if let (index, failure) = finish(
      conversation, hasViolation: hasViolation == true, isHunted: request.cutsKnownHangsShort)
    {
      let event = event(ofExchange: index, in: conversation, scenario, request)
      throw .child(remember(RuntimeFailure(seed: request.seed, event: event, child: failure)))
    }
    guard let (panic, index) = session.firstPanic else { return try result.get() }
    // The panic is the reason why a later step of the schedule cannot happen, so stop before that.
    if case .failure(.schedule(let error)) = result,
      let steps = (request.schedule ?? scenario.schedule)?.steps, error.step < steps.count
    {
      var shorter = request
      shorter.schedule = Schedule(Array(steps[..<error.step]))
      return try run(scenario, shorter)
    }
    var outcome = try result.get()
    outcome.panic = panic.signature
    outcome.hasOnlyByzantinePanics = session.hasOnlyByzantinePanics
    if let reason = last.excuse(for: panic.text, scenario) {
      outcome.record.leavePanicUndecided(reason)
      return outcome
    }
    outcome.record.addUnseenPanic(panic, isByzantine: session.hasOnlyByzantinePanics) {
      event(ofExchange: index, in: conversation, scenario, request)
    }
    if var abort = conversation.failure, index == conversation.exchangeCount - 1 {
      if abort.kind == .timedOut, request.cutsKnownHangsShort {
        abort.details.append(ChildFailure.shortWait)
      }
      outcome.record.addEvidence(of: abort)
    }
    return outcome
  }

  /// Repeats a run with the recorded replies, to find the event of an exchange.
  private func event(
    ofExchange index: Int, in conversation: Conversation, _ scenario: Scenario,
    _ original: RunRequest
  ) -> TraceEntry? {
    guard index <= conversation.tape.count else { return nil }
    let tape = conversation.tape[..<index]
    let last = Mutex<(event: TraceEntry?, isFinal: Bool)>((nil, false))
    var request = RunRequest(seed: original.seed, crypto: original.crypto, captured: 1..<UInt64.max)
    request.schedule = original.schedule
    request.property = original.property
    request.onEvent = { event in last.withLock { if !$0.isFinal { $0.event = event } } }
    let session = Session(
      Conversation(playing: tape), scenario, isSearch: false, seed: original.seed,
      declared: declared
    ) { _ in
      last.withLock { $0.isFinal = true }
    }
    _ = try? declared.run(scenario, request, in: session)
    return last.withLock { $0.isFinal ? $0.event : nil }
  }

  // MARK: Searches

  package func explore(_ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest)
    throws(ModelCheckError) -> CheckOutcome
  {
    try Self.refusePrograms()
    var request = request
    if !request.properties.contains(Panic.property) { request.properties.append(Panic.property) }
    let conversation: Conversation
    do { conversation = try startConversation(maxTapeBytes: Self.searchTapeBytes) } catch {
      throw failed(error)
    }
    conversation.startChild = { try? self.startChild() }
    let checksSpec = request.properties.contains { $0.hasPrefix(SpecResult.propertyPrefix) }
    let session = Session(
      conversation, scenario, isSearch: true, adversary: check.byzantine.nodes,
      declared: declared, checksSpec: checksSpec)
    let shouldStop = request.options.limits.shouldStop
    request.options.limits.shouldStop = { session.hasFailed || shouldStop() }
    request.options.limits.otherBytes = { session.memoryBytes }
    request.onOneThread = session.sharingProcessor
    if request.options.checkpoints == nil { conversation.shouldStop = shouldStop }
    let result = Result { () throws(ModelCheckError) in
      try declared.entry(session).explore(scenario, check, request)
    }
    conversation.shouldStop = { false }
    let found = try? result.get()
    if found?.record.reductions == ["sets"], !request.keepsToDuplicateBudget,
      let failure = conversation.failure, [.invalid, .undescribed].contains(failure.kind)
    {
      // Perhaps only a duplicate beyond the budget has caused the failure.
      request.keepsToDuplicateBudget = true
      request.options.limits.shouldStop = shouldStop
      let outcome = try explore(scenario, check, request)
      var record = outcome.record
      record.searchNotes.append("with duplicates beyond the budget, \(failure.summary)")
      return CheckOutcome(record: record, scripts: outcome.scripts)
    }
    var premise = "your program's description of its state is complete"
    // If the time ran out during a slow step, the search has left that step out.
    if conversation.failure?.kind != .timedOut || !shouldStop() || found?.record.limit == nil
      || found?.scripts.isEmpty != true
    {
      do { premise = try verifySearch(session, conversation, request, shouldStop) } catch {
        throw failed(error)
      }
    }
    // A child's CPU time is known only after it has ended, and the report needs it.
    let gaps = endChildren()
    let outcome = try result.get()
    var record = outcome.record
    record.gaps += gaps
    record.completePanicVerdict(
      isExpected: check.expectations.contains { $0.subject == Panic.property },
      firstPanic: session.firstPanic?.report.text)
    for (index, property) in record.properties.enumerated()
    where property.verdict != .violated && !record.unexplored.contains(property.name) {
      record.properties[index].addPremise(premise)
    }
    return CheckOutcome(record: record, scripts: outcome.scripts)
  }

  private static func refusePrograms() throws(ModelCheckError) {
    guard Hello.current.isProgram else { return }
    throw .unsupported(
      "system", "'check' must copy and compare states, and a program's state is a whole process",
      hint: "use 'hunt'")
  }

  private func failed(_ failure: ChildFailure) -> ModelCheckError {
    // Only a search needs the states, so the child can still make runs.
    if failure.kind != .undescribed {
      _ = remember(RuntimeFailure(seed: CheckOutcome.seed, event: nil, child: failure))
    }
    return .child(failure)
  }

  /// Tests the child's descriptions and its determinism, and returns the premise of the verdicts.
  private func verifySearch(
    _ session: Session, _ conversation: Conversation, _ request: ModelCheckRequest,
    _ shouldStop: () -> Bool
  ) throws(ChildFailure) -> String {
    let exchanges = conversation.exchangeCount
    let least = min(request.search == .random ? exchanges : .max, MergeSampling.minEffort)
    let effort = MergeSampling.effort(after: exchanges, atLeast: least)
    let hasSearchFailed = session.hasFailed
    var deadline: UInt64?
    func lacksTime(for microseconds: UInt64) -> Bool {
      let now = ProcessClock.elapsedMicroseconds
      if deadline == nil, shouldStop() { deadline = now + Self.gracePeriod }
      return now + microseconds >= deadline ?? .max
    }
    // Half of the grace period is left for the second process.
    let premise = session.testMerges(maxExchanges: effort) { lacksTime(for: Self.gracePeriod / 2) }
    // Merged states of a nondeterministic child differ too, but its description is not the cause.
    if session.hasFailed, !hasSearchFailed, !lacksTime(for: startMicroseconds),
      let verifier = try? startChild(),
      let difference = conversation.findDifference(in: verifier, shouldStop: { lacksTime(for: 0) })
    {
      throw difference.failure
    }
    if let (_, failure) = finish(conversation, hasViolation: false, lacksTime: lacksTime) {
      throw failure
    }
    return premise
  }

  package func walk(_ scenario: Scenario, _ check: CheckSettings, _ properties: [String])
    throws(ModelCheckError) -> any SteppableModel
  {
    try Self.refusePrograms()
    let conversation: Conversation
    do { conversation = try startConversation(maxTapeBytes: 0) } catch { throw .child(error) }
    let session = Session(
      conversation, scenario, isSearch: true, declared: declared,
      onFailure: onWalkFailure)
    return try declared.entry(session).walk(scenario, check, properties)
  }
}
