import NocturneKit
import NocturneOutcomes
import Synchronization

/// The link between the nodes of one run or search and the child that holds their states.
///
/// It is `Sendable` because every use of its mutable state is under `lock`.
final class Session: @unchecked Sendable {
  /// A reference to a node's state in the child.
  struct StateHandle: Sendable {
    /// The node's instance, or its history if it is explored. Nil before its start.
    var index: Int?
    /// Whether the node was started by a search or by an adversary, which return to earlier states.
    var isExplored = false
    /// If the node is explored, equal keys mean equal states. Otherwise it is a hash of the node's
    /// effects, so that the digest covers the facts.
    var key = Fingerprint128(high: 0, low: 0)
  }

  let hello: Hello
  let reader: EffectReader
  /// The fields of `start` that are the same for every node.
  let configuration: [UInt8]
  /// The neighbours of each replica; empty if the child does not use the topology.
  let neighbours: [[NodeID]]
  /// The nodes that can start during the pause of one of their tasks.
  let pausedAtStart: NodeSet
  /// Whether each reply must have the node's part of the variables of the TLA+ module.
  let abstracts: Bool
  /// The files of a node before its start; nil if the system has none.
  private let volume: Volume?
  /// The role of each node that runs a program; empty if the scenario has none.
  let roles: [NodeRole]
  let binaryNodes: NodeSet
  let crashKinds: CrashKinds
  let date: CalendarTime
  /// Called once, as soon as the child has failed.
  private let onFailure: @Sendable (ChildFailure) -> Void
  private let describes: Bool
  /// Whether the kernels of binaries report each system call.
  let tracesCalls: Bool
  private let lock = Mutex(())
  private let conversation: Conversation
  private let isSearch: Bool
  private let byzantine: NodeSet
  /// The seed of a run; nil in a search.
  private let seed: UInt64?
  private let hasReliableLinks: Bool
  private let pausesTasks: Bool
  /// The running instance of each correct program.
  private var instances: [NodeID: Int] = [:]
  /// The requests that have reached a replica, if the clients send each only once.
  private var deliveredRequests: Set<Payload> = []
  /// The steps of the explored nodes.
  private var tree: InputTree
  private var panic: (report: PanicReport, exchangesBefore: Int)?
  private var panickedNodes = NodeSet()
  private var logWatcher: LogWatcher
  private var contacts = Contacts()
  private var signals: UInt64 = 0
  private var lacks: [String] = []
  private var aborted = false
  private var tasks = PausedTasks()
  private var binaries: BinaryWatch = BinaryWatch()
  private var busyNode: NodeID?
  private var attackers: Attackers?
  private let failed = Atomic(false)

  var hasFailed: Bool { failed.load(ordering: .relaxed) }

  var memoryBytes: Int { lock.withLock { _ in tree.bytes } }

  /// The first panic in a run, or of a Byzantine node in a search: no engine checks its facts.
  /// That of a correct node goes before any of a Byzantine one.
  var firstPanic: (report: PanicReport, exchangesBefore: Int)? { withConversation { panic } }

  /// Whether all panics were in Byzantine nodes.
  var hasOnlyByzantinePanics: Bool {
    withConversation { panickedNodes.subtracting(byzantine).isEmpty }
  }

  var pausedTasks: PausedTasks { withConversation { tasks } }

  var binaryWatch: BinaryWatch { withConversation { binaries } }

  /// The node of the first panic, if that is a busy loop in a binary, or during a task's pause.
  var busyWaitingNode: NodeID? { withConversation { busyNode } }

  /// Whether the child has exited or hung in a step of a run. That counts as the node's panic.
  var hasAborted: Bool { withConversation { aborted } }

  /// - Parameter describes: Whether a run asks for the nodes' states, to print them.
  init(
    _ conversation: Conversation, _ scenario: Scenario, isSearch: Bool, adversary: NodeSet = [],
    seed: UInt64? = nil, describes: Bool = false, tracesCalls: Bool = false,
    declared: ExternalSystem, checksSpec: Bool = false,
    onFailure: @escaping @Sendable (ChildFailure) -> Void = { _ in }
  ) {
    self.conversation = conversation
    self.seed = seed
    self.onFailure = onFailure
    self.tracesCalls = tracesCalls
    // A program must get the same lines whether or not somebody watches.
    self.describes = describes && !Hello.current.isProgram
    hasReliableLinks = scenario.faultModel.links == .reliable
    pausesTasks = !scenario.taskPauses.isEmpty
    pausedAtStart = scenario.nodesPausedAtStart
    hello = Hello.current
    byzantine = scenario.faultPlan.byzantine.union(adversary)
    self.isSearch = isSearch
    tree = InputTree(conversation)
    reader = EffectReader(
      hello: hello, replicaCount: scenario.cluster.replicas, clients: scenario.clientNodes,
      fieldConstraints: declared.fieldConstraints + scenario.formulas.flatMap(\.fieldConstraints))
    volume = hello.hasFiles ? Volume(scenario.faultModel, store: hello.fileStore) : nil
    crashKinds = CrashKinds(scenario.faultModel)
    date = scenario.date
    neighbours = hello.declared.settings.contains(.topology) ? scenario.neighbours() : []
    abstracts = checksSpec && hello.declared.spec?.stateVariables.isEmpty == false
    // Validation has seen any mistake.
    roles = (try? NodeRole.all(in: scenario, hello, declared.disks)) ?? []
    binaryNodes = declared.kernelNodes(roles, replicas: scenario.cluster.replicas)
    attackers = Attackers(scenario, hello)
    logWatcher = LogWatcher(roles)
    configuration = WireInput.Start.configuration(of: scenario, hello, hosts: roles.map(\.host))
  }

  /// The files of a node before its start. A client never restarts, so it needs no store.
  func volume(of node: NodeID) -> Volume? {
    node.index < reader.replicaCount
      ? volume : Volume(store: Volume.noStore, crashKinds: crashKinds)
  }

  /// Whether some node has emitted a fact for which a role waits.
  func hasSeen(_ fact: String) -> Bool { withConversation { !logWatcher.awaited.contains(fact) } }

  func note(lacks new: [String]) {
    withConversation { lacks = Measurements.merge(lacks: lacks, new) }
  }

  /// Returns nil unless the run watches its ``Attackers``.
  func startCopy(of node: NodeID) -> Attackers.Copy? { withConversation { attackers?.start(node) } }

  func note(_ effects: some Sequence<Effect<External>>, of copy: Attackers.Copy) {
    withConversation { attackers?.note(effects, of: copy) }
  }

  func note(_ new: Contacts) { withConversation { contacts.merge(new) } }

  func countSignal() { withConversation { signals += 1 } }

  /// Adds what only the programs show, so that a run without it does not count as checked.
  func complete(_ measured: inout RunRecord, of scenario: Scenario) {
    pausedTasks.complete(&measured, of: scenario)
    measured.spinPlaces += binaryWatch.spinPlaces.sorted()
    measured.lacks = withConversation { lacks }
    measured.sightings += withConversation { logWatcher.sightings + contacts.sightings(of: roles) }
    withConversation { attackers }?.complete(&measured, of: scenario)
    scenario.addRoles(to: &measured, signals: withConversation { signals }, hasSeen: hasSeen)
  }

  /// The places at which the tasks of each node wait, if the nodes are in async Swift.
  func waitingTasks() -> [(node: NodeID, places: [String])] {
    guard hello.needsKernel else { return [] }
    return withConversation {
      binaries.instances.sorted { $0.node < $1.node }.map {
        ($0, conversation.waitingTasks(of: $1))
      }
    }
  }

  /// Gives gdb the binary of a node, or else the one that has run last.
  func debug(_ node: NodeID?) {
    withConversation { conversation.debug(binaries.instance(of: node)) }
  }

  /// The facts of correct nodes whose values in the log have no end.
  var pendingFacts: [(name: String, node: NodeID)] {
    withConversation { logWatcher.pendingFacts.filter { !byzantine.contains($0.node) } }
  }

  /// Ends the last line in the log of a process that has crashed.
  func endLog(of handle: StateHandle, _ context: inout Context<External>) {
    withConversation { observeFacts(in: [], of: handle, hasEnded: true, &context) }
  }

  /// The seed for a node that starts now; nil if it gets none.
  func drawSeed(_ context: inout Context<External>) -> UInt64? {
    guard let seed, hello.isProgram || hello.isSeeded else { return nil }
    // The choice makes twins differ. Other nodes must make the same choices as in a search.
    let choice = hello.isProgram ? UInt64(context.choose(1 << 30)) : 0
    let parts = [UInt64(context.me.index), context.unreadClock.microseconds, choice]
    return 1 + Fingerprint.hash64(parts.canonicalBytes, seed: seed) >> 12
  }

  func makeSockets(for node: NodeID, seed: UInt64) -> SocketTable {
    SocketTable(
      of: node, hostCount: max(reader.replicaCount, roles.count), seed: seed,
      canTimeOut: !hasReliableLinks, resetsUnknownStreams: !byzantine.contains(node))
  }

  /// Returns false for the network's duplicate of a request that is sent only once.
  func admits(request: Payload) -> Bool {
    hello.clients?.sendsOnce != true
      || withConversation { deliveredRequests.insert(request).inserted }
  }

  /// Notes the start or the end of a pause, before the node gets it.
  func note(_ pause: TaskPause, at handle: StateHandle) {
    if let instance = handle.index { withConversation { tasks.note(pause, of: instance) } }
  }

  /// Sends one input to a node, and updates its `handle`. `body` reads the reply.
  ///
  /// - Parameter chooses: If false, the answer to each of the child's choices is 0.
  /// - Parameter perform: Returns the line that answers a call.
  func step(
    _ handle: inout StateHandle, _ fields: [UInt8], _ context: inout Context<External>,
    chooses: Bool, mayExit: (Int) -> Bool,
    perform: (Question.SystemCall, inout Context<External>) throws(WireError) -> [UInt8],
    body: (Conversation.Reply, inout Context<External>) throws(WireError) -> Void
  ) {
    withConversation {
      let node = context.me
      let hadFailed = conversation.failure != nil
      let isExplored = handle.index == nil ? isSearch || context.isExploring : handle.isExplored
      func answer(_ question: Question) throws(WireError) -> [UInt8] {
        switch question {
        case .choice(let json, let count):
          Question.answer(
            choosing: chooses ? try Question.choose(json, count, isExplored, &context) : 0)
        case .call(let call): try perform(call, &context)
        }
      }
      let reply: Conversation.Reply?
      if isExplored {
        let next = tree.step(from: handle.index, of: node, fields, answer: answer)
        if let next { handle = StateHandle(index: next.history, isExplored: true, key: next.key) }
        reply = next?.reply
      } else {
        let instance = handle.index ?? conversation.makeInstance()
        var fields = fields
        if hello.isProgram, handle.index == nil, !byzantine.contains(node),
          let crashed = instances.updateValue(instance, forKey: node)
        {
          fields.add(",\"replaces\":", crashed)
        }
        if pausesTasks { conversation.isInPause = tasks.isPausing(instance) }
        reply = conversation.call(instance, fields, describes: describes, answer: answer)
        let hash = Fingerprint.hash64(reply?.effectBytes ?? [], seed: handle.key.low)
        handle = StateHandle(index: instance, key: .init(high: 0, low: hash))
      }
      defer { if conversation.failure != nil { context.discardScriptedAnswers() } }
      guard let reply = reply?.allowingExit(if: mayExit) else {
        if !hadFailed, !isExplored { reportAbort(&context) }
        return
      }
      if conversation.isInPause, let report = reply.panic?.report,
        report.text.hasPrefix(NodeProcesses.outOfHeap)
      {
        return endRun(after: report, isBusyLoop: true, &context)
      }
      if isSearch, let reason = reply.undescribed {
        let text = reason.stringValue ?? reason.text
        return conversation.fail(ChildFailure(.undescribed, "your program \(text)"))
      }
      // A run does not answer for the steps that its adversary only tries. A search sees the
      // panic of a correct node as a fact, if the step is within its bounds.
      if isSearch ? byzantine.contains(node) : !isExplored, let report = reply.panic?.report {
        if attackers?.excuse(report, of: node) != true { notePanic(report, of: node) }
      }
      if pausesTasks { tasks.read(reply.effects, of: node, instance: handle.index) }
      if binaryNodes.contains(node) { binaries.read(reply, of: node, instance: handle.index) }
      accept(reply, of: handle, &context, body)
    }
  }

  private func accept(
    _ reply: Conversation.Reply, of handle: StateHandle, _ context: inout Context<External>,
    _ body: (Conversation.Reply, inout Context<External>) throws(WireError) -> Void
  ) {
    var log = LogText.withoutColours(conversation.log)
    if let code = reply.exitCode {
      log += "\n\(TraceEntry.processPrefix)exited with code \(code)\n".utf8
    }
    if context.logLines != nil {
      for call in reply.calls?.parts ?? [] {
        context.log(TraceEntry.callPrefix + (call.stringValue ?? ""))
      }
      for line in LogText.shownLines(of: log) { context.log(String(decoding: line, as: UTF8.self)) }
    }
    for line in log.split(separator: 0x0A) {
      attackers?.note(logged: line, by: context.me)
      if line.starts(with: TraceEntry.forgeryPrefix.utf8), !byzantine.contains(context.me) {
        return conversation.fail(Attackers.forgeryOfCorrectNode)
      }
    }
    do throws(WireError) { try body(reply, &context) } catch {
      return conversation.fail(error, in: reply.line)
    }
    logWatcher.note(reply.effects?.parts ?? [])
    observeFacts(
      in: log, of: handle, hasEnded: reply.panic != nil && !reply.survivesPanic, &context)
  }

  private func observeFacts(
    in log: [UInt8], of handle: StateHandle, hasEnded: Bool, _ context: inout Context<External>
  ) {
    guard let instance = handle.index else { return }
    for finding in logWatcher.read(log, of: context.me, instance: instance, hasEnded: hasEnded) {
      do throws(WireError) { try reader.observe(finding, &context) } catch {
        return conversation.fail(error, in: Array(finding.effect.bytes))
      }
    }
  }

  private func notePanic(_ report: PanicReport, of node: NodeID) {
    if panic == nil || !byzantine.contains(node) && panickedNodes.subtracting(byzantine).isEmpty {
      panic = (report, conversation.exchangeCount - 1)
    }
    panickedNodes.insert(node)
  }

  /// Turns an exit or a hang in the latest step into a panic that ends the run.
  private func reportAbort(_ context: inout Context<External>) {
    guard let report = conversation.abort else { return }
    aborted = true
    endRun(after: report, isBusyLoop: conversation.failure?.kind == .timedOut, &context)
  }

  private func endRun(
    after report: PanicReport, isBusyLoop: Bool, _ context: inout Context<External>
  ) {
    let mayWait: Bool = conversation.isInPause || binaryNodes.contains(context.me)
    if panic == nil, isBusyLoop, mayWait { busyNode = context.me }
    notePanic(report, of: context.me)
    context.observe(.panicked(report, endsRun: true))
  }

  /// Sends an input that changes no instance, and returns what `read` finds in the reply.
  ///
  /// - Parameter handle: The instance that gets the input; nil for the child's own model.
  func ask<Value>(
    at handle: StateHandle?, _ fields: [UInt8],
    read: (Conversation.Reply) throws(WireError) -> Value
  ) -> Value? {
    withConversation {
      let reply =
        if let history = handle?.index, handle?.isExplored == true {
          tree.ask(at: history, fields)
        } else {
          conversation.call(handle?.index, fields, isCounted: !hello.isProgram)
        }
      guard let reply else { return nil }
      do throws(WireError) {
        if let panic = reply.panic {
          throw panic.json.error("your program panicked outside a node's step")
        }
        return try read(reply)
      } catch {
        conversation.fail(error, in: reply.line)
        return nil
      }
    }
  }

  /// Tests a sample of the merged states, and returns the premise of the search's verdicts.
  func testMerges(maxExchanges: Int, shouldStop: () -> Bool) -> String {
    withConversation {
      guard tree.hasDescriptions else {
        return "your program does not describe its state, so no states were merged"
      }
      let trials = tree.testMerges(maxExchanges: maxExchanges, shouldStop: shouldStop)
      return MergeSampling.premise("your program's description of its state", trials: trials)
    }
  }

  /// Runs a search that starts no thread, and binds it to the child's processor only once.
  func sharingProcessor(_ body: () -> Void) { conversation.sharingProcessor(body) }

  private func withConversation<Value>(_ body: () -> Value) -> Value {
    var value: Value?
    lock.withLock { _ in
      let hadFailed = conversation.failure != nil
      // Any thread of a search may be here. In a run, the thread shares its processor throughout.
      value = .some(isSearch ? conversation.sharingProcessor(body) : body())
      if !hadFailed, let failure = conversation.failure {
        failed.store(true, ordering: .relaxed)
        onFailure(failure)
      }
    }
    guard let value else { preconditionFailure("the lock has not called its body") }
    return value
  }
}
