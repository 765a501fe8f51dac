import Determinism
import Faults

/// Declares and parses the fields of `links:`.
enum LinkFields {
  private static let from = Field(
    "from", FieldType<NodeSet>.nodes, "all", "The senders: `all`, a group, a node, or a list.")
  private static let to = Field("to", FieldType<NodeSet>.nodes, "all", "The receivers.")
  private static let delay = Field.optional(
    "delay", FieldType<Delay>.delay, description: "from earlier rules, else 0 ms",
    "The one-way propagation delay.")
  private static let jitter = Field.optional(
    "jitter", FieldType<Delay>.delay, description: "from earlier rules, else 0 ms",
    "An extra delay, drawn independently.")
  private static let relay = Field.optional(
    "relay", relayDelay, description: "from earlier rules, else none",
    "The delay in a relay. The link then has two legs, each with its own `delay`, `jitter` and `loss`."
  )
  private static let loss = Field.optional(
    "loss", FieldType<Probability>.probability, description: "from earlier rules, else 0 %",
    "The probability that a message is lost.")
  private static let duplicate = Field.optional(
    "duplicate", FieldType<Probability>.probability, description: "from earlier rules, else 0 %",
    "The probability that a message is duplicated.")
  private static let reorder = Field.optional(
    "reorder", ReorderFields.kind, description: "from earlier rules, else never",
    "Holds messages back, so that later ones overtake them.")
  private static let corrupt = Field.optional(
    "corrupt", FieldType<Probability>.probability, description: "from earlier rules, else 0 %",
    "The probability that one bit of a message is flipped.")
  private static let bandwidth = Field.optional(
    "bandwidth", FieldType<UInt64>.bandwidth, description: "from earlier rules, else unlimited",
    "The bandwidth of each link.")
  private static let fifo = Field.optional(
    "fifo", FieldType<Bool>.boolean, description: "from earlier rules, else false",
    "Whether messages keep their order.")

  private static let relayDelay = FieldType<Delay>(
    shape: .either([.words([Delay.noRelay.description]), FieldType<Delay>.delay.shape]),
    read: { $0.text == Delay.noRelay.description ? .noRelay : FieldType<Delay>.delay.read($0, $1) },
    write: \.description)

  private static let rule = FieldType<LinkRule>.mappingWithFields(
    "a link rule",
    [from, to, delay, jitter, relay, loss, duplicate, reorder, corrupt, bandwidth, fifo]
  ) { reader in
    let held = reader[reorder]
    return LinkRule(
      name: "", from: reader[from], to: reader[to], delay: reader[delay], jitter: reader[jitter],
      relay: reader[relay], loss: reader[loss], duplicate: reader[duplicate], reorder: held?.chance,
      reorderBy: held?.by, corrupt: reader[corrupt], bytesPerSecond: reader[bandwidth],
      isOrdered: reader[fifo])
  }

  private static let map = FieldType<[Named<LinkRule>]>.dictionary(from: "names of rules", to: rule)

  /// Parses the link rules. The rule `default` always exists and comes first.
  static let links = FieldType<[LinkRule]>(
    shape: map.shape,
    read: { node, context in
      var node = node
      if case .mapping(let entries) = node.content {
        node.content = .mapping(addingDefaultRule(entries))
      }
      return map.read(node, context)?.map { named in
        var rule = named.value
        rule.name = named.name
        return rule
      }
    },
    write: { _ in nil })

  /// The values of the `default` rule where the file omits them.
  private static let defaultValues: [(String, String)] = [
    ("from", "all"), ("to", "all"), ("delay", "0 ms"), ("jitter", "0 ms"), ("loss", "0 %"),
    ("duplicate", "0 %"), ("corrupt", "0 %"), ("bandwidth", "unlimited"), ("fifo", "false"),
  ]

  private static func addingDefaultRule(_ entries: [YAMLEntry]) -> [YAMLEntry] {
    var first = entries.first { $0.key == "default" }
    var fields: [YAMLEntry] = []
    for (name, text) in defaultValues where first?.value[name] == nil {
      let value = YAMLNode(content: .scalar(text, isPlain: true), location: ParseContext.noLocation)
      fields.append(YAMLEntry(key: name, location: ParseContext.noLocation, value: value))
    }
    if let given = first {
      // If `default` is not a mapping, the rule's parser reports the error.
      guard case .mapping(let own) = given.value.content else { return entries }
      first?.value.content = .mapping(own + fields)
    }
    let rule =
      first
      ?? YAMLEntry(
        key: "default", location: ParseContext.noLocation,
        value: YAMLNode(content: .mapping(fields), location: ParseContext.noLocation))
    return [rule] + entries.filter { $0.key != "default" }
  }
}

/// Declares and parses the fields of `bandwidth:`.
enum BandwidthFields {
  private static let nodes = Field("nodes", FieldType<NodeSet>.nodes, "all", "The nodes.")
  static let incoming = Field.optional(
    "in", FieldType<UInt64>.bandwidth, description: "from earlier rules, else unlimited",
    "The rate at which each node receives, over all its links.")
  static let outgoing = Field.optional(
    "out", FieldType<UInt64>.bandwidth, description: "from earlier rules, else unlimited",
    "The rate at which each node sends, over all its links.")

  static let rules = FieldType<[Named<NodeBandwidth>]>.dictionary(
    from: "names of rules",
    to: FieldType<NodeBandwidth>.mappingWithFields("a bandwidth rule", [nodes, incoming, outgoing])
    {
      NodeBandwidth($0[nodes], incoming: $0[incoming], outgoing: $0[outgoing])
    })

  /// Moves the rule named `default` to the front.
  static func movingDefaultFirst<Rule>(_ rules: [Rule], _ name: (Rule) -> String) -> [Rule] {
    rules.filter { name($0) == "default" } + rules.filter { name($0) != "default" }
  }
}

/// The probability that a link reorders a message, and the extra delay if it does.
struct ReorderSettings: Sendable {
  var chance: Probability
  var by: Ticks
}

/// Declares and parses the fields of `reorder:` of a link rule.
enum ReorderFields {
  private static let chance = Field(
    "chance", FieldType<Probability>.probability, absent: .required(placeholder: .never),
    "The probability that a message gets an extra delay.")
  private static let by = Field(
    "by", FieldType<Ticks>.duration, absent: .required(placeholder: .zero), "The extra delay.")

  static let kind = FieldType<ReorderSettings>.mappingWithFields("reordering", [chance, by]) {
    ReorderSettings(chance: $0[chance], by: $0[by])
  }
}
