import Determinism
import Diagnostics

/// Declares and parses the fields of `clients:`.
enum ClientFields {
  private static let count = Field(
    "count", FieldType<Int>.integerInRange(0...NodeSet.capacity), "1", "How many clients there are."
  )
  private static let lanes = Field(
    "lanes", FieldType<Int>.integerInRange(1...65_535), "1",
    "How many commands a client can have in flight. Further commands wait in the client.")
  private static let payload = Field(
    "payload", FieldType<Int>.byteSizeInRange(0...(64 << 10), "0 B to 64 KiB"), "200 B",
    "The size of a command's payload.")
  private static let load = Field(
    "load", LoadFields.kind, "{}", "When they send their commands.")

  private static let mix = Field.optional(
    "mix", weights, description: "equal weights",
    "How often each kind of request is drawn, as in `{read: 9, write: 1}`. Unnamed kinds are not sent."
  )
  private static let groups = Field(
    "groups",
    FieldType<[Named<ClientGroup>]>.dictionary(
      from: "names of groups",
      to: .mappingWithFields("a client group", groupFields, make: readClientGroup)),
    absent: .value([], description: "none"),
    "Groups of clients, each with its own load and latency figures; in place of the other fields.")

  private static let groupFields: [any AnyField] = [count, lanes, payload, load, mix]

  private static let weights = FieldType<[Named<Int>]>.dictionary(
    from: "kinds of request", to: FieldType<Int>.integerInRange(0...1_000_000)
  ) { entry, context in
    let kinds = context.system.requestKinds
    // If the system declares no request kinds, `readRequestWeights` reports the error.
    if kinds.isEmpty || kinds.contains(entry.key) { return true }
    context.reportUnknownName(
      entry.key, entry.location, noun: "request kind", known: kinds, code: .unknownWord)
    return false
  }

  static let kind = FieldType<[ClientGroup]>.mappingWithFields("clients", groupFields + [groups]) {
    reader in
    let named = reader[groups]
    if named.isEmpty { return [readClientGroup(reader)] }
    _ = reader.context.withoutReporting { readClientGroup(reader) }
    reader.rejectIfSet(groupFields, "beside 'groups'", hint: "set it in each group")
    return named.map { entry in
      var group = entry.value
      group.name = entry.name
      return group
    }
  }

  @Sendable
  private static func readClientGroup(_ reader: MappingReader) -> ClientGroup {
    reader.rejectUnlessSupported(.lanes, fields: [lanes])
    reader.rejectUnlessSupported(.payload, fields: [payload])
    return ClientGroup(
      count: reader[count], lanes: reader[lanes], payloadBytes: reader[payload], load: reader[load],
      mix: readRequestWeights(reader))
  }

  private static func readRequestWeights(_ reader: MappingReader) -> [Int] {
    let system = reader.context.system
    guard let given = reader[mix], !system.isUnknown else {
      return system.requestKinds.map { _ in 1 }
    }
    if system.requestKinds.count < 2 {
      reader.rejectIfSet([mix], "in the system '\(system.name)', which has one kind of request")
    } else if given.allSatisfy({ $0.value == 0 }), !reader.context.diagnostics.hasErrors {
      reader.context.report(
        .outOfRange, reader.location(of: mix), "no kind of request has a weight above 0",
        hint: "write, for example, 'mix: {\(system.requestKinds[0]): 1}'")
    }
    return system.requestKinds.map { kind in given.first { $0.name == kind }?.value ?? 0 }
  }
}

/// Declares and parses the fields of `clients: load:`.
enum LoadFields {
  private static let model = Field(
    "model", FieldType<ClientLoadSettings.LoopKind>.enumKeyword("load model"), "open",
    "`open`: a client sends at a given rate. `closed`: it sends when it gets a reply.")
  private static let pattern = Field(
    "pattern", FieldType<ClientLoadSettings.ArrivalProcess>.enumKeyword("load pattern"), "constant",
    "The arrival process of an open-loop load.")
  private static let rate = Field.optional(
    "rate", FieldType<Rate>.rate, description: "1/s",
    "How often one client sends, or how often a burst comes.")
  private static let every = Field.optional(
    "every", FieldType<Ticks>.positiveDuration, description: "see rate",
    "The interval between commands or bursts; in place of `rate`.")
  private static let burst = Field(
    "burst", FieldType<Int>.integerInRange(1...1_000_000), "10", "How many commands one burst has.")
  private static let outstanding = Field(
    "outstanding", FieldType<Int>.integerInRange(1...65_535), "1",
    "The number of commands that a closed-loop client keeps in flight.")
  private static let think = Field(
    "think", FieldType<Delay>.delay, "0 ms",
    "A closed-loop client's think time between a reply and its next command.")
  private static let commands = Field(
    "commands", FieldType<Int?>.countOrUnlimited, "unlimited", "How many commands one client sends."
  )
  private static let start = Field(
    "start", FieldType<Ticks>.duration, "0 ms", "When the load begins.")
  private static let together = Field(
    "together", FieldType<Bool>.boolean, "false",
    "Whether all clients send at the same instants, to provoke races. Otherwise they are spread over one interval."
  )
  private static let rest = Field.optional(
    "rest", FieldType<Ticks>.duration, description: "an open load goes on to the end",
    "An open load stops this long before the end of the run, so that pending commands can finish.")

  static let kind = FieldType<ClientLoadSettings>.mappingWithFields(
    "a load",
    [model, pattern, rate, every, burst, outstanding, think, commands, start, together, rest]
  ) { reader in
    let (model, pattern) = (reader[Self.model], reader[Self.pattern])
    let (rate, every) = (reader[Self.rate], reader[Self.every])
    if rate != nil, every != nil {
      reader.context.report(
        .conflictingFields, reader.location(of: Self.every), "'rate' and 'every' both set the rate",
        hint: "keep one of the two")
    }
    let effective = rate ?? every.map { Rate(1, per: $0) } ?? Rate(1, per: .seconds(1))
    if rate == nil, every == nil { reader.recordComputedDefault(Self.rate, effective.description) }
    let load = ClientLoadSettings(
      model: model, pattern: pattern, rate: effective, burst: reader[burst],
      outstanding: reader[outstanding], thinkTime: reader[think], commands: reader[commands],
      start: reader[start], isInPhase: reader[together], drainTime: reader[rest])
    // Avoid follow-up errors after a misspelt model or pattern.
    if !reader.context.diagnostics.hasErrors { rejectIneffectiveFields(of: load, reader) }
    return load
  }

  private static func rejectIneffectiveFields(of load: ClientLoadSettings, _ reader: MappingReader)
  {
    let ofOpen: [any AnyField] = [pattern, rate, every, burst, start, together, rest]
    if load.model == .closed {
      reader.rejectAndHideFields(ofOpen, "with 'model: closed'")
      reader.rejectUnlessSupported(.closedLoad, fields: [model])
      reader.rejectUnlessSupported(.think, fields: [think])
    } else {
      reader.rejectAndHideFields([outstanding, think], "without 'model: closed'")
      if load.pattern != .burst { reader.rejectAndHideFields([burst], "without 'pattern: burst'") }
      if load.pattern == .poisson {
        reader.rejectAndHideFields([together], "with 'pattern: poisson'")
      }
      reader.rejectUnlessSupported(.openLoad, fields: ofOpen + [model, commands])
    }
  }
}
