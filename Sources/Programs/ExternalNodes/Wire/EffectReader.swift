import NocturneKit

/// Turns the `do` list of a reply into effects. It refuses everything that the engines cannot do.
struct EffectReader {
  let hello: Hello
  let replicaCount: Int
  let clients: NodeSet
  let fieldConstraints: [FieldConstraint]

  /// The name of each effect, its number of further values, and its form for an error's hint.
  private static let forms: [(name: String, values: ClosedRange<Int>, form: String)] = [
    ("send", 3...6, "to, type, body, round?, slot?, size?"), ("timer", 2...3, "name, delay, key?"),
    ("cancel", 1...2, "name, key?"), ("write", 2...3, "store, record, blocks?"),
    ("truncate", 2...2, "store, ticket"), ("fact", 1...9, "name, value…"),
    ("retract", 1...9, "name, value…"), ("reply", 3...5, "client, request, result, slot?, size?"),
    ("work", 1...2, "time or cost, times?"), ("forge", 2...5, "type, body, round?, slot?, size?"),
    ("count", 1...2, "counter, by?"), ("gauge", 2...2, "gauge, value"),
    ("latency", 2...2, "stage, time"), ("phase", 2...2, "phase, slot"),
    ("sockets", 1...1, "calls"), ("fail", 3...3, "client, request, outcome"),
    ("paused", 1...1, "task"), ("spinning", 1...1, "place"), ("lacks", 1...1, "text"),
  ]
  private static let names = forms.map(\.name)

  private func split(_ effect: JSON) throws(WireError) -> (name: String, values: [JSON]) {
    let parts = try effect.list("an effect")
    let form = Self.forms[try (parts.first ?? effect).word("the effect", among: Self.names)]
    guard form.values.contains(parts.count - 1) else {
      throw effect.error(
        "the effect has the wrong number of values", hint: "write [\"\(form.name)\", \(form.form)]")
    }
    return (form.name, Array(parts.dropFirst()))
  }

  func perform(
    _ effects: JSON, _ fileChanges: [ExternalFiles.Change], _ barrier: inout WriteBarrier<External>,
    _ context: inout Context<External>
  ) throws(WireError) {
    defer { barrier.endStep(&context) }
    let list = try effects.list("\"do\"")
    var changes = fileChanges[...]
    guard changes.last?.after ?? 0 <= list.count else {
      throw effects.error("there are fewer effects than the \"after\" of a file call has counted")
    }
    for position in 0...list.count {
      while changes.first?.after == position {
        let record = External.record(for: changes.removeFirst().change)
        barrier.write(record, to: hello.fileStore, &context)
      }
      if position == list.count { break }
      let effect = list[position]
      let (name, values) = try split(effect)
      guard name == "write" else {
        try perform(name, values, effect, &context)
        continue
      }
      let (record, store) = try write(values)
      let isBlocking = try values.dropFirst(2).first?.flag() ?? false
      _ = isBlocking ? barrier.write(record, to: store, &context) : context.write(record, to: store)
    }
  }

  /// Performs the effects of a program, which never wait for a write.
  func perform(_ effects: JSON, _ sockets: inout SocketTable, _ context: inout Context<External>)
    throws(WireError)
  {
    for effect in try effects.list("\"do\"") {
      switch try split(effect) {
      case ("sockets", let values): try sockets.performUnanswered(values[0].list("the calls"))
      case ("paused", _): context.measure(.taskPaused)
      case ("spinning", let values), ("lacks", let values): _ = try values[0].string("this value")
      case ("write", let values):
        guard values.count == 2 else { throw effect.error("a program waits for a write itself") }
        let (record, store) = try write(values)
        _ = context.write(record, to: store)
      case (let name, let values): try perform(name, values, effect, &context)
      }
    }
  }

  /// Emits a fact from a log.
  func observe(_ found: LogWatcher.Finding, _ context: inout Context<External>) throws(WireError) {
    let (fact, change) = try fact(found.effect, split(found.effect).values, isRetracted: false)
    context.observe(
      .logged(
        label: fact.label, values: fact.values ?? [], beginsLine: found.beginsLine,
        isSaidToLast: found.isSaidToLast), change)
  }

  private func perform(
    _ name: String, _ values: [JSON], _ effect: JSON, _ context: inout Context<External>
  ) throws(WireError) {
    switch name {
    case "send" where values[0].isList:
      var receivers = NodeSet()
      for part in values[0].parts {
        let receiver = try replica(part)
        guard !receivers.contains(receiver) else { throw part.error("this receiver stands twice") }
        receivers.insert(receiver)
      }
      context.broadcast(try message(values[1...]), to: receivers)
    case "send": context.send(try message(values[1...]), to: try replica(values[0]))
    case "timer":
      let delay = Ticks(try values[1].integer("the delay"))
      context.setTimer(try timer(values[0], key: values.dropFirst(2).first), after: delay)
    case "cancel": context.cancelTimer(try timer(values[0], key: values.dropFirst().first))
    case "truncate":
      guard let ticket = values[1].number, ticket < context.nextTicketNumber else {
        throw values[1].error("this is not the ticket of a write")
      }
      context.deleteRecords(upTo: WriteTicket(UInt32(ticket)), in: try store(values[0]))
    case "fact", "retract":
      let (fact, change) = try fact(effect, values, isRetracted: name == "retract")
      context.observe(fact, change)
    case "reply":
      var reply = External.Message.reply(
        to: try values[1].integer("the request"), Payload(values[2]))
      reply.slot = try values.dropFirst(3).first?.integer("the slot") ?? 0
      reply.size = try size(values.dropFirst(4).first)
      context.send(reply, to: try client(values[0]))
    case "fail":
      _ = try values[2].word("the outcome", among: ["failed", "unknown"])
      let number = try values[1].integer("the request")
      context.send(
        .reply(to: number, .null, outcome: Payload(values[2])), to: try client(values[0]))
    case "sockets", "paused", "spinning", "lacks":
      throw effect.error("only a program has this effect")
    case "work":
      let times = try values.dropFirst().first?.integer("the count", upTo: 1 << 20) ?? 1
      guard values[0].isString else {
        return context.work(Ticks(try values[0].integer("the time")) * times)
      }
      let tags = hello.declared.costs.map(\.tag)
      context.work(tags[try values[0].word("the cost", among: tags.map(\.text))], times: Int(times))
    case "forge": throw effect.error("only the reply to 'forge' can have this effect")
    default:
      for metric in try metrics(name, values) { context.measure(metric) }
    }
  }

  private func metrics(_ name: String, _ values: [JSON]) throws(WireError) -> [Metric] {
    let declared = hello.declared
    func pick(_ what: String, _ names: [String]) throws(WireError) -> String {
      names[try values[0].word(what, among: names)]
    }
    switch name {
    case "count":
      let step = try values.dropFirst().first?.integer("the step", upTo: UInt64(UInt32.max)) ?? 1
      return [.count(try pick("the counter", declared.counters), by: UInt32(step))]
    case "gauge":
      return [.gauge(try pick("the gauge", declared.gauges), try values[1].integer("the value"))]
    case "latency":
      return [
        .latency(try pick("the stage", declared.stages), Ticks(try values[1].integer("the time")))
      ]
    default:
      // The last phase ends at the client, so the one before it ends with the decision.
      let ending = Array(declared.phases.dropLast())
      let phase = try values[0].word("the phase", among: ending)
      let slot = try values[1].integer("the slot")
      let isDecision = phase > 0 && phase == ending.count - 1
      return [.phase(UInt8(phase), slot: slot)] + (isDecision ? [.decided(slot: slot)] : [])
    }
  }

  /// Reads the reply to `forge`.
  func forgeries(_ effects: JSON) throws(WireError) -> [External.Message] {
    try effects.list("\"do\"").map { effect throws(WireError) in
      let (name, values) = try split(effect)
      guard name == "forge" else { throw effect.error("the reply to 'forge' can only forge") }
      return try message(values[...])
    }
  }

  private func replica(_ json: JSON) throws(WireError) -> NodeID {
    NodeID(Int(try json.integer("the receiver", upTo: UInt64(replicaCount - 1))))
  }

  private func client(_ json: JSON) throws(WireError) -> NodeID {
    guard let client = clients.first(where: { UInt64($0.index) == json.number }) else {
      throw json.error("there is no such client")
    }
    return client
  }

  private func write(_ values: [JSON]) throws(WireError) -> (External.Record, StoreID) {
    let store = try store(values[0])
    return (External.Record(label: store.index, body: Payload(values[1])), store)
  }

  private func store(_ json: JSON) throws(WireError) -> StoreID {
    StoreID(UInt8(try json.word("the store", among: hello.stores)))
  }

  private func timer(_ name: JSON, key: JSON?) throws(WireError) -> External.Timer {
    .node(
      label: UInt8(try name.word("the timer", among: hello.timers)),
      key: try key?.integer("the key") ?? 0)
  }

  private func size(_ json: JSON?) throws(WireError) -> UInt32 {
    UInt32(try json?.integer("the size", upTo: 1 << 30) ?? 0)
  }

  /// Reads a type, a body, and optionally a round, a slot and a size.
  private func message(_ values: ArraySlice<JSON>) throws(WireError) -> External.Message {
    External.Message(
      label: UInt8(try values[values.startIndex].word("the message type", among: hello.messages)),
      view: UInt32(try values.dropFirst(2).first?.integer("the round", upTo: 1 << 31) ?? 0),
      slot: try values.dropFirst(3).first?.integer("the slot") ?? 0,
      body: Payload(values[values.startIndex + 1]), size: try size(values.dropFirst(4).first))
  }

  private func fact(_ effect: JSON, _ values: [JSON], isRetracted: Bool) throws(WireError) -> (
    External.Fact, FactChange
  ) {
    let index = try values[0].word("the fact", among: hello.facts.map(\.name))
    let declared = hello.facts[index]
    guard values.count - 1 == declared.fields.count else {
      throw effect.error(
        "the hello declares \(declared.fields.count) fields for '\(declared.name)'")
    }
    guard !isRetracted || declared.lifetime.canBeRevoked else {
      throw effect.error("'\(declared.name)' is not revocable")
    }
    let data = try values.dropFirst().map { value throws(WireError) in try value.factDatum() }
    if let refusal = fieldConstraints.refusal(of: data, in: index) {
      throw effect.error(refusal, hint: "use the same type in the fact and in the formula")
    }
    return (
      .declared(label: UInt8(index), values: data),
      isRetracted ? .unlatch : declared.lifetime == .pulsed ? .pulse : .latch
    )
  }
}
