import NocturneKit
import NocturneOutcomes

/// A replica whose state is in the child process.
struct ExternalReplica: Node {
  typealias S = External

  private let session: Session
  private var handle = Session.StateHandle()
  /// After a panic the node ignores all inputs, until it restarts.
  private var hasPanicked = false
  /// The child's description of the state, if it was asked for one.
  private var state: Payload?
  /// The node's part of the variables of the TLA+ module, if it was asked for that.
  private(set) var abstraction: Payload?
  private var barrier = WriteBarrier<External>()
  private var volume: Volume?
  /// Nil unless the node is a program that has started.
  private var system: OperatingSystem?
  /// The last thing that the program has asked for in vain.
  private var lastLack: String?
  /// Whether the program has got SIGTERM.
  private var isStopping = false
  private var copy: Attackers.Copy?
  let node: NodeID

  init(_ session: Session, node: NodeID) {
    self.session = session
    self.node = node
    volume = session.volume(of: node)
  }

  var isRunning: Bool { handle.index != nil }
  private var isBinary: Bool { session.binaryNodes.contains(node) }
  private var role: NodeRole? { session.roles.dropFirst(Int(node.index)).first }

  mutating func step(_ input: Input<External>, _ context: inout Context<External>) {
    step(input, &context, chooses: true)
    if !hasPanicked { system?.sockets.flush(&context) }
    if let copy { session.note(context.effects, of: copy) }
    guard let contacts = system?.sockets.takeContacts() else { return }
    session.note(contacts)
    if contacts.accepted.contains(where: { $0.index >= session.reader.replicaCount }) {
      context.measure(.connectionAccepted)
    }
  }

  /// Chooses the kind of a program's crash. Its peers notice that at once, and its files later.
  func kernelAfterCrash(_ context: inout Context<External>) -> Self? {
    if role != nil { session.endLog(of: handle, &context) }
    guard !hasPanicked || isBinary, var rest = system?.afterProcessCrash else { return nil }
    if session.crashKinds.choosesPowerLoss(&context) {
      context.log(TraceEntry.processPrefix + "power loss, which closes no connection")
      return nil
    }
    context.log(TraceEntry.processPrefix + "killed, which closes its connections")
    rest.sockets.flush(&context)
    var kernel = Self(session, node: node)
    kernel.system = rest
    return kernel
  }

  private mutating func step(_ input: Input<S>, _ context: inout Context<S>, chooses: Bool) {
    if case .start = input {
      let kernel = isRunning ? nil : system
      self = Self(session, node: node)
      system = kernel
      copy = session.startCopy(of: node)
    }
    if hasPanicked || barrier.beginStep(input, retryTimer: .retryWrite, &context) { return }
    guard var fields = prepare(input, &context)?.fields(session.hello) else {
      return barrier.endStep(&context)
    }
    addClockAndTicket(to: &fields, context)
    if session.abstracts { fields.add(",\"abstract\":true") }
    let now = isBinary ? session.date.nanoseconds(after: context.unreadClock) : nil
    var files = ExternalFiles(volume.take(), system: system, now: now)
    var moved = handle
    var next = self
    next.state = nil
    // Their lists would otherwise be copied at each change.
    barrier = WriteBarrier()
    system = nil
    var hasExited = false
    var lacks: [String] = []
    // A kernel repeats a lack in the failing step, if that can be the cause.
    if isBinary { next.lastLack = nil }
    session.step(&moved, fields, &context, chooses: chooses, mayExit: mayExit) {
      call, context throws(WireError) in
      switch call {
      case .file(let json, let after): return try files.answer(json, after: after, &context)
      case .sockets(let json):
        if let line = try next.system?.sockets.answer(json, at: context.monotonicNow) {
          return line
        }
        throw json.error("only a program has sockets")
      }
    } body: { reply, context throws(WireError) in
      hasExited = reply.exitCode != nil
      if session.hello.isProgram { lacks = NodeMachine.lacks(in: reply.effects) }
      for lack in lacks.suffix(8) {
        context.log(TraceEntry.processPrefix + "its machine lacks \(lack)")
      }
      next.lastLack = lacks.last ?? next.lastLack
      try next.take(reply, files.changes, &context)
    }
    if !lacks.isEmpty { session.note(lacks: lacks) }
    // A client with a wrong host name never gets as far as `connect`.
    if files.hasReadHosts || lacks.contains(where: { $0.hasPrefix(NodeMachine.unknownHost) }) {
      next.system?.sockets.noteCall()
    }
    next.handle = moved
    next.volume = files.volume
    next.system?.hasHadIOError = files.hasHadIOError
    if let pending = files.pending { next.system?.files = pending }
    next.system?.files.write(&context)
    self = next
    if hasExited { endProcess(&context) }
  }

  /// Whether an exit with this code is no panic.
  private func mayExit(with code: Int) -> Bool {
    guard let role = role?.settings else { return false }
    let expected =
      isStopping ? [0, 128 + 15] : role.isClient || role.restartDelay != nil ? [0] : []
    return (expected + role.exitCodes).contains(code)
  }

  private mutating func endProcess(_ context: inout Context<S>) {
    handle.index = nil
    isStopping = false
    lastLack = nil
    system?.sockets.closeAll()
    volume?.closeAll()
    if let delay = role?.settings.restartDelay {
      context.setTimer(session.hello.launchTimer, after: delay)
    } else {
      context.measure(.programEnded)
    }
  }

  /// Does Nocturne's part for an input. Returns the child's input, if it gets one.
  private mutating func prepare(_ input: Input<S>, _ context: inout Context<S>) -> WireInput? {
    switch input {
    case .start(let durable):
      recover(from: durable, &context)
      return launch(with: durable, &context)
    case .timerFired(let timer) where system != nil && timer == session.hello.launchTimer:
      return isRunning ? nil : launch(with: [], &context)
    case .timerFired(.request(let request)) where session.hello.isStop(request):
      guard isRunning, request.member == node else { return nil }
      context.log(TraceEntry.processPrefix + "SIGTERM")
      session.countSignal()
      isStopping = true
      return .sigterm
    default:
      let handling = system?.handle(input, &context)
      // The program may have ended, or a Byzantine wrapper may have withheld the start.
      guard isRunning else { return nil }
      return if case .replaced(let other) = handling { other } else { translate(input) }
    }
  }

  private mutating func recover(from durable: [S.Record], _ context: inout Context<S>) {
    let isProgram = session.hello.isProgram
    let image = role?.image ?? []
    let wasPowerLoss = isProgram ? system == nil : nil
    let stored = durable.compactMap(S.change)
    let log: [FileChange] = log(after: stored)
    volume?.mount(log, on: image, afterPowerLoss: wasPowerLoss, &context)
    if isProgram, let seed = session.drawSeed(&context) {
      let sockets = session.makeSockets(for: node, seed: seed)
      system = system ?? OperatingSystem(sockets: sockets, bootingAt: context.unreadMonotonicClock)
      let changes = volume?.takeChanges() ?? []
      system?.files.add(recovery: changes, after: stored)
      system?.files.write(&context)
    } else {
      volume?.writeChanges(through: &barrier, &context)
    }
  }

  /// The changes of files that a restart finds.
  private func log(after stored: [FileChange]) -> [FileChange] {
    stored + (system?.files.changes(after: stored) ?? [])
  }

  private func launch(with durable: [S.Record], _ context: inout Context<S>) -> WireInput? {
    if let fact = role?.settings.awaitedFact, !session.hasSeen(fact) {
      context.setTimer(session.hello.launchTimer, after: .milliseconds(100))
      return nil
    }
    if let role { context.log(TraceEntry.processPrefix + "starts on \(role.host)") }
    return .start(
      WireInput.Start(
        me: context.me, configuration: session.configuration,
        mayPause: session.pausedAtStart.contains(context.me),
        neighbours: session.neighbours.dropFirst(Int(context.me.index)).first, durable: durable,
        seed: session.drawSeed(&context), role: role, date: session.date,
        bootedAt: isBinary ? system?.clockLag : nil, tracesCalls: isBinary && session.tracesCalls))
  }

  /// The files that the node's program sees, or saw before its crash; nil if they are too large.
  func files(durable: [S.Record]) -> [(path: String, bytes: [UInt8])]? {
    var volume = volume
    if !isRunning, volume?.store != Volume.noStore {
      var scratch = Self.scratchContext(for: node)
      volume?.mount(
        log(after: durable.compactMap(S.change)), on: role?.image ?? [], afterPowerLoss: false,
        &scratch)
    }
    let folder = role?.host ?? "replica\(node.index)"
    return volume?.allFiles(maxBytes: 1 << 30)?.map { (folder + $0.path, $0.bytes) }
  }

  /// A context whose effects nobody performs.
  static func scratchContext(for node: NodeID) -> Context<S> {
    var scratch = Context<S>(
      cryptographer: CryptoProvider(mode: .ideal, seed: 0), costs: CostModel(),
      choices: .scripted(answers: [], alternatives: []))
    scratch.beginStep(as: node, at: .zero, key: nil, nextTicket: 0)
    return scratch
  }

  private mutating func take(
    _ reply: Conversation.Reply, _ changes: [ExternalFiles.Change],
    _ context: inout Context<External>
  ) throws(WireError) {
    if reply.readsClock { _ = context.now }
    state = (reply.state ?? reply.undescribed).map(Payload.init)
    if var panic = reply.panic?.report {
      let plain = LogText.withoutColours(Array(panic.text.utf8))
      panic.text = String(decoding: plain, as: UTF8.self)
      if let lastLack {
        // The answer has room for only the start of a long text.
        let start = panic.text.prefix { !$0.isNewline }.prefix(120)
        let rest = panic.text.dropFirst(start.count)
        let remark = "; before that, it had asked for \(lastLack), which its machine lacks"
        panic.text = start + (rest.isEmpty ? remark : "…\(remark). …\(rest)")
      }
      context.observe(.panicked(panic, endsRun: false))
      if !reply.survivesPanic {
        // The panic must not wait, and the node releases nothing any more.
        hasPanicked = true
        barrier = WriteBarrier()
        return
      }
    }
    let effects = try reply.require(reply.effects, "do")
    if var own = system.take() {
      defer { system = own }
      return try session.reader.perform(effects, &own.sockets, &context)
    }
    try session.reader.perform(effects, changes, &barrier, &context)
    guard session.abstracts else { return }
    let json = try reply.require(reply.abstraction, "abstraction")
    if abstraction?.bytes[...] == json.bytes { return }
    _ = try session.hello.declared.spec?.readAbstraction(json)
    // One action of the module would become two steps.
    let labels = session.hello.declared.spec?.factLabels ?? []
    if abstraction != nil, barrier.heldFacts.contains(where: { labels.contains($0.label) }) {
      throw json.error(
        "the abstraction has changed while a fact of the module waits for a blocking write",
        hint: "map only facts or only states, or write without waiting and go on when it is stored")
    }
    abstraction = Payload(json)
  }

  /// Returns nil if a running replica does not take this input.
  private func translate(_ input: Input<External>) -> WireInput? {
    switch input {
    case .received(let message, let sender) where message.label < session.hello.messages.count:
      return .message(message, from: sender)
    case .received(let message, let peer) where !message.isRequest && !message.isReply:
      if peer == node || peer.index >= session.reader.replicaCount { return nil }
      return .connection(message, peer: peer)
    case .received(let message, _):
      let parts = message.body.json.parts.map(Payload.init)
      guard message.isRequest, parts.count == 3, session.admits(request: parts[1]) else {
        return nil
      }
      return .request(client: parts[0], number: parts[1], operation: parts[2])
    case .timerFired(.node(let label, let key)): return .timer(label: label, key: key)
    case .timerFired(.request(let request)): return .operatorRequest(request)
    case .timerFired(.taskPause(let pause)):
      session.note(pause, at: handle)
      return .taskPause(pause)
    case .start, .timerFired(.client), .timerFired(.retryWrite): return nil
    case .stored(let ticket): return .stored(ticket)
    case .storeFailed(let ticket): return .storeFailed(ticket)
    }
  }

  /// This does not count as a reading of the clock. The reply says whether the node has read it.
  private func addClockAndTicket(to line: inout [UInt8], _ context: borrowing Context<External>) {
    let lag = system?.clockLag ?? .zero
    let monotonic = context.unreadMonotonicClock - lag
    line.add(",\"now\":", min(context.unreadClock.microseconds, JSON.maxInteger))
    if monotonic != context.unreadClock + .monotonicOrigin {
      line.add(",\"monotonic\":", min(monotonic.microseconds, JSON.maxInteger))
    }
    if isBinary, let step = context.nextClockStep {
      line.add(",\"step\":", min((step - lag).microseconds, JSON.maxInteger))
    }
    line.add(",\"ticket\":", context.nextTicketNumber)
  }

  // MARK: Forging

  func signableMessages(given observed: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    askForMessages(.forge(seen: observed.filter(\.isOwn)), &context)
  }

  private func askForMessages(_ input: WireInput, _ context: inout Context<S>) -> [S.Message] {
    if session.hello.isProgram { return [] }
    var node = self
    if handle.index == nil {
      // The engines also ask a node that has not started. Its start must have no effect.
      var scratch = Self.scratchContext(for: context.me)
      if context.isExploring { scratch.beginExploring() }
      node.step(.start(durable: []), &scratch, chooses: false)
    }
    guard !node.hasPanicked, node.handle.index != nil else { return [] }
    var line = input.fields(session.hello)
    addClockAndTicket(to: &line, context)
    defer { if session.hasFailed { context.discardScriptedAnswers() } }
    return session.ask(at: node.handle, line) { reply throws(WireError) in
      if reply.readsClock { _ = context.now }
      return try session.reader.forgeries(reply.require(reply.effects, "do"))
    } ?? []
  }

  /// Lets the child sign a changed message. Else takes the nearest forgery with the change.
  func signedMutation(
    _ changed: S.Message, of original: S.Message, given observed: [S.Message],
    _ context: inout Context<S>
  ) -> S.Message? {
    guard changed.isOwn else { return original.isReply && changed.isReply ? changed : nil }
    if session.hello.resigns {
      return askForMessages(.resign(changed), &context).first
    }
    guard original.body.mayBeSigned else { return changed }
    let candidates = signableMessages(given: observed, &context).filter {
      $0.label == changed.label
    }
    return candidates.compactMap { forgery in
      changed.body.distance(to: forgery.body, keepingChangeTo: original.body).map { (forgery, $0) }
    }.min { $0.1 < $1.1 }?.0
  }

  /// Returns an unsigned message as it is. For a signed one, looks for a forgery with its content.
  func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
    if message.isRequest { return nil }
    let content = message.body.unsignedBytes
    if content == message.body.bytes { return message }
    let signable = signableMessages(given: observed, &context).filter { $0.label == message.label }
    return signable.first { $0 == message } ?? signable.first { $0.body.unsignedBytes == content }
  }

  // MARK: Canonical

  static func == (left: Self, right: Self) -> Bool {
    left.handle.key == right.handle.key && left.hasPanicked == right.hasPanicked
      && left.barrier == right.barrier && left.volume == right.volume
  }

  // Written by hand, because the state is in the child.
  func encode(into writer: inout CanonicalWriter) {
    writer.put(handle.key.high)
    writer.put(handle.key.low)
    writer.encode(hasPanicked)
    barrier.encode(into: &writer)
    volume?.encode(into: &writer)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    throw .notCanonical("the state of a node in a child process", at: reader.offset)
  }
}

extension ExternalReplica: CustomValueView {
  var valueView: ValueView {
    guard let state else {
      return hasPanicked ? ValueView(scalar: "unknown after the panic") : ValueView(.map, "{", [])
    }
    guard state.json.isObject else { return state.valueView }
    return ValueView(.map, "{", Payload.fields(of: state.json))
  }
}
