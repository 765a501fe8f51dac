import NocturneDeterminism
import NocturneFaults

/// An entry of `links:`: settings for the links from some nodes to others.
///
/// The fields are those of `LinkProfile`. A nil field keeps its value from earlier rules.
package struct LinkRule: Hashable, Sendable {
  package var from: NodeSet
  package var to: NodeSet
  package var delay: Delay?
  package var jitter: Delay?
  package var relay: Delay?
  package internal(set) var loss: Probability?
  package internal(set) var duplicate: Probability?
  package internal(set) var reorder: Reordering?
  package internal(set) var corrupt: Probability?
  /// The link's bandwidth; 0 means unlimited.
  package var bytesPerSecond: UInt64?
  package var isOrdered: Bool?
  /// The rule applies to the messages that are sent from `since` on, and before `until`.
  package var since = Ticks.zero
  package var until = Ticks.never
  /// Whether the links hold those messages, and release them at `until`.
  package internal(set) var holds = false

  /// Whether the rule applies to only a part of the run.
  package var isTimed: Bool { since > .zero || until != .never }

  package init(
    from: NodeSet, to: NodeSet, delay: Delay? = nil, since: Ticks = .zero, until: Ticks = .never
  ) {
    self.from = from
    self.to = to
    self.delay = delay
    self.since = since
    self.until = until
  }

  /// Overwrites the fields of `profile` that this rule sets.
  package func apply(to profile: inout LinkProfile) {
    if let delay { profile.delay = delay.sampler }
    if let jitter { profile.jitter = jitter == .none ? nil : jitter.sampler }
    if let relay { profile.relay = relay == .noRelay ? nil : relay.sampler }
    if let loss { profile.loss = loss }
    if let duplicate { profile.duplicate = duplicate }
    if let reorder { profile.reorder = reorder }
    if let corrupt { profile.corrupt = corrupt }
    if let bytesPerSecond { profile.bytesPerSecond = bytesPerSecond }
    if let isOrdered { profile.isOrdered = isOrdered }
    if holds { profile.heldUntil = max(profile.heldUntil, until) }
  }

  /// This rule as the first one, which has no earlier rule to take values from.
  var withDefaults: Self {
    var rule = self
    rule.delay = delay ?? Delay.none
    rule.jitter = jitter ?? Delay.none
    rule.loss = loss ?? .never
    rule.duplicate = duplicate ?? .never
    rule.corrupt = corrupt ?? .never
    rule.bytesPerSecond = bytesPerSecond ?? 0
    rule.isOrdered = isOrdered ?? false
    return rule
  }

  static let type = FieldType.mapping("a link rule", Self(from: [], to: [])) {
    Field("from", \.from, .nodes, .text("all"))
      .about("The senders: `all`, a group, a node, or a list.")
    Field("to", \.to, .nodes, .text("all")).about("The receivers.")
    Field("delay", \.delay, .delay, ifNil: earlier("0 ms")).about("The one-way propagation delay.")
    Field("jitter", \.jitter, .delay, ifNil: earlier("0 ms"))
      .about("An extra delay, drawn independently.")
    Field("relay", \.relay, relayDelay, ifNil: earlier("none"))
      .about(
        "The delay in a relay. The link then has two legs, each with its own `delay`,",
        "`jitter` and `loss`.")
    Field("loss", \.loss, .probability, ifNil: earlier("0 %"))
      .about("The probability that a message is lost.")
    Field("duplicate", \.duplicate, .probability, ifNil: earlier("0 %"))
      .about("The probability that a message is duplicated.")
    Field("reorder", \.reorder, reordering, ifNil: earlier("never"))
      .about("Holds messages back, so that later ones overtake them.")
    Field("corrupt", \.corrupt, .probability, ifNil: earlier("0 %"))
      .about("The probability that one bit of a message is flipped.")
    Field("bandwidth", \.bytesPerSecond, .bandwidth, ifNil: earlier("unlimited"))
      .about("The bandwidth of each link.")
    Field("fifo", \.isOrdered, .boolean, ifNil: earlier("false"))
      .about("Whether messages keep their order.")
    Field("since", \.since, .duration).about("The rule applies to messages sent from this time on.")
    Field("until", \.until, .durationOrNever).about("The time at which the rule ends.")
    Field("hold", \.holds, .boolean)
      .about(
        "Whether the links hold their messages, and release them all at `until`.",
        "A later rule cannot undo this.")
  } check: { rule, section in
    section.checkInterval(\.since, \.until)
    if section.context.path.last == "default" {
      return section.reject(
        [\.since, \.until, \.holds], "in the rule 'default'", hint: "add a rule with another name")
    }
    if rule.isTimed {
      section.reject([\.isOrdered, \.bytesPerSecond], "in a rule with 'since' or 'until'")
    }
    if rule.holds, rule.until == .never {
      section.report(
        .missingField, at: \.holds, "'hold' needs the time of the release",
        hint: "add 'until'; for messages that never arrive, use 'partitions'")
    }
  }

  private static let relayDelay = FieldType<Delay>(
    shape: .either([.words([Delay.noRelay.description]), FieldType<Delay>.delay.shape]),
    read: { $0.text == Delay.noRelay.description ? .noRelay : FieldType<Delay>.delay.read($0, $1) },
    write: FieldType<Delay>.delay.write)

  private static let reordering = FieldType.mapping("reordering", Reordering()) {
    Field("chance", \.chance, .probability, .required)
      .about("The probability that a message gets an extra delay.")
    Field("by", \.by, .duration, .required).about("The extra delay.")
    Field("upTo", \.upTo, .duration, ifNil: "`by`")
      .about("The longest extra delay. Each doubling from `by` up to this is equally likely.")
    Field("per", \.keys, .list(of: .enumKeyword("attribute"), allowsSingle: true))
      .about(
        "Messages that agree in these share one draw: `sender`, `receiver`, `type`, `round`,",
        "`slot`.")
    Field("every", \.period, .durationOrNever).about("How often the shared draws are made anew.")
  } check: { reordering, section in
    if reordering.keys.isEmpty { section.rejectAndHide([\.period], "without 'per'") }
    if reordering.period == .zero { section.report(.outOfRange, at: \.period, "'every' is 0") }
    if let upTo = reordering.upTo, upTo < reordering.by {
      section.report(.outOfRange, at: \.upTo, "'upTo' is less than 'by'")
    }
  }
}

private func earlier(_ value: String) -> String { "from earlier rules, else \(value)" }

extension NodeBandwidth {
  static let rates: [Field<Self>] = [
    Field("in", \.incoming, .bandwidth, ifNil: earlier("unlimited"))
      .about("The rate at which each node receives, over all its links."),
    Field("out", \.outgoing, .bandwidth, ifNil: earlier("unlimited"))
      .about("The rate at which each node sends, over all its links."),
  ]

  static let type = FieldType.mapping("a bandwidth rule", Self([])) {
    Field("nodes", \.nodes, .nodes, .text("all")).about("The nodes.")
    rates
  }
}

extension Scenario {
  /// The rules of `links:` and `regions:` with their faults, in the order in which they apply.
  package var namedLinks: [Named<LinkRule>] {
    let entries = linkEntries
    let first = entries.first { $0.name == "default" }?.value ?? defaultLink
    return [Named("default", first.withDefaults)] + placement.rules
      + entries.filter { $0.name != "default" }
  }

  /// A quantile of the slowest link's delay.
  package func linkDelay(at quantile: UInt64) -> Ticks {
    let parts = [\LinkRule.delay, \.jitter, \.relay].map { path in
      links.compactMap { $0[keyPath: path]?.sampler.quantile(at: quantile) }.max() ?? 0
    }
    return parts.reduce(.zero) { $0 + Ticks($1) }
  }

  /// The rules of `bandwidth:` in the order in which they apply.
  var namedBandwidth: [Named<NodeBandwidth>] {
    bandwidthRules.filter { $0.name == "default" } + bandwidthRules.filter { $0.name != "default" }
  }
}
