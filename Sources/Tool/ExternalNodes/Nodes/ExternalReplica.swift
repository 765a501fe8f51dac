import NocturneKit
import Outcomes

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

  init(_ session: Session) { (self.session, volume) = (session, session.volume) }

  mutating func step(_ input: Input<External>, _ context: inout Context<External>) {
    step(input, &context, chooses: true)
  }

  private mutating func step(_ input: Input<S>, _ context: inout Context<S>, chooses: Bool) {
    if case .start = input { self = Self(session) }
    if hasPanicked || barrier.beginStep(input, retryTimer: .retryWrite, &context) { return }
    // A Byzantine wrapper may have withheld the start.
    let hasStarted = if case .start = input { true } else { handle.index != nil }
    guard hasStarted, var fields = prepare(input, &context) else {
      return barrier.endStep(&context)
    }
    addClockAndTicket(to: &fields, context)
    if session.abstracts { fields.add(",\"abstract\":true") }
    var files = ExternalFiles(volume.take(), isWriting: system?.isWriting)
    var (moved, next) = (handle, self)
    next.state = nil
    // Their lists would otherwise be copied at each change.
    (barrier, system) = (WriteBarrier(), nil)
    session.step(&moved, fields, &context, files: &files, chooses: chooses) {
      reply, changes, context throws(WireError) in
      try next.take(reply, changes, &context)
    }
    (next.handle, next.volume) = (moved, files.volume)
    self = next
  }

  /// Does Nocturne's part for an input. Returns the fields of the child's line, if it gets one.
  private mutating func prepare(_ input: Input<S>, _ context: inout Context<S>) -> [UInt8]? {
    if case .replaced(let fields) = system?.handle(input, &context) { return fields }
    guard var fields = fields(of: input, at: context.me) else { return nil }
    guard case .start(let durable) = input else { return fields }
    volume?.mount(durable.compactMap(S.change), &context)
    let seed = session.drawSeed(&context)
    if let seed { fields.add(",\"seed\":", seed) }
    if let seed, session.hello.isProgram {
      system = OperatingSystem(streams: session.makeStreams(for: context.me, seed: seed))
      let changes = volume?.takeChanges() ?? []
      system?.write(changes, &context)
    } else {
      volume?.writeChanges(through: &barrier, &context)
    }
    return fields
  }

  private mutating func take(
    _ reply: Conversation.Reply, _ changes: [ExternalFiles.Change],
    _ context: inout Context<External>
  )
    throws(WireError)
  {
    if reply.readsClock { _ = context.now }
    state = (reply.state ?? reply.undescribed).map(Payload.init)
    if let text = reply.panicText {
      // The panic must not wait, and the node releases nothing any more.
      (hasPanicked, barrier) = (true, WriteBarrier())
      return context.observe(.panicked(text, endsRun: false))
    }
    let effects = try reply.require(reply.effects, "do")
    if var own = system.take() {
      defer { system = own }
      try session.reader.perform(effects, &own.streams, &context)
      return own.write(changes.map(\.change), &context)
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

  /// Returns the fields of an input's line; nil if a replica does not take this input.
  private func fields(of input: Input<External>, at me: NodeID) -> [UInt8]? {
    var (line, hello) = ([UInt8](), session.hello)
    line.reserveCapacity(160)
    switch input {
    case .start(let durable):
      line.add(",\"in\":\"start\",\"me\":", me.index)
      line += session.configuration
      if session.pausedAtStart.contains(me) { line.add(",\"pauses\":true") }
      if !session.neighbours.isEmpty {
        line += ",\"neighbours\":\(session.neighbours[Int(me.index)].map(\.index))".utf8
      }
      line.add(",\"durable\":[")
      for (index, record) in durable.filter({ $0.label < hello.stores.count }).enumerated() {
        line.add(index == 0 ? "{\"store\":" : ",{\"store\":", name: hello.stores[Int(record.label)])
        line.add(",\"record\":", record.body)
        line.add("}")
      }
      line.add("]")
    case .received(let message, let sender) where message.label < hello.messages.count:
      line.add(",\"in\":\"message\",\"from\":", sender.index)
      line.add(",\"type\":", name: hello.messages[Int(message.label)])
      line.add(",\"body\":", message.body)
    case .received(let message, let peer) where !message.isRequest && !message.isReply:
      if peer == me || peer.index >= session.reader.replicaCount { return nil }
      line.add(",\"in\":", name: message.labelText)
      line.add(",\"from\":", peer.index)
    case .received(let message, _):
      let parts = message.body.json.parts.map(Payload.init)
      guard message.isRequest, parts.count == 3, session.admits(request: parts[1]) else {
        return nil
      }
      line.add(",\"in\":\"request\",\"client\":", parts[0])
      line.add(",\"request\":", parts[1])
      line.add(",\"operation\":", parts[2])
    case .timerFired(.node(let label, let key)):
      line.add(",\"in\":\"timer\",\"name\":", name: hello.timers[Int(label)])
      line.add(",\"key\":", key)
    case .timerFired(.request(let request)):
      line.add(
        ",\"in\":\"operator\",\"name\":", name: hello.operatorRequests[Int(request.kind)].name)
      if let member = request.member { line.add(",\"member\":", member.index) }
    case .timerFired(.taskPause(let pause)):
      session.note(pause, at: handle)
      line.add(",\"in\":", name: pause.task == nil ? "resume" : "pause")
      line.add(",\"key\":", pause.id)
      if let task = pause.task { line.add(",\"task\":", task) }
    case .timerFired(.client), .timerFired(.retryWrite): return nil
    case .stored(let ticket): line.add(",\"in\":\"stored\",\"of\":", ticket.number)
    case .storeFailed(let ticket): line.add(",\"in\":\"storeFailed\",\"of\":", ticket.number)
    }
    return line
  }

  /// This does not count as a reading of the clock. The reply says whether the node has read it.
  private func addClockAndTicket(to line: inout [UInt8], _ context: borrowing Context<External>) {
    line.add(",\"now\":", min(context.unreadClock.microseconds, JSON.maxInteger))
    if let monotonic = context.unreadMonotonicClock {
      line.add(",\"monotonic\":", min(monotonic.microseconds, JSON.maxInteger))
    }
    line.add(",\"ticket\":", context.nextTicketNumber)
  }

  // MARK: Forging

  func signableMessages(given observed: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    var line = Array(",\"in\":\"forge\",\"seen\":[".utf8)
    for (index, message) in observed.filter(\.isOwn).enumerated() {
      line.add(index == 0 ? "{" : ",{")
      line += Self.fields(of: message)
      line.add("}")
    }
    line.add("]")
    return askForMessages(line, &context)
  }

  private static func fields(of message: S.Message) -> [UInt8] {
    var line: [UInt8] = []
    line.add("\"type\":", name: message.labelText)
    line.add(",\"body\":", message.body)
    line.add(",\"round\":", message.view)
    line.add(",\"slot\":", message.slot)
    if message.size > 0 { line.add(",\"size\":", message.size) }
    return line
  }

  private func askForMessages(_ fields: [UInt8], _ context: inout Context<S>) -> [S.Message] {
    if session.hello.isProgram { return [] }
    var node = self
    if handle.index == nil {
      // The engines also ask a node that has not started. Its start must have no effect.
      var scratch = Context<External>(
        cryptographer: CryptoProvider(mode: .ideal, seed: 0), costs: CostModel(),
        choices: .scripted(answers: [], alternatives: []))
      scratch.beginStep(as: context.me, at: .zero, key: nil, nextTicket: 0)
      if context.isExploring { scratch.beginExploring() }
      node.step(.start(durable: []), &scratch, chooses: false)
    }
    guard !node.hasPanicked, node.handle.index != nil else { return [] }
    var line = fields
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
      return askForMessages(",\"in\":\"resign\",".utf8 + Self.fields(of: changed), &context).first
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
