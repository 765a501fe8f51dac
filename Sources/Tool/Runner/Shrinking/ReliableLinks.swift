import NocturneKit

/// The promises that a scenario's network makes. A shrunk schedule must keep them: without a
/// message that always arrives, a protocol can fail for a reason that its scenario excludes.
struct ReliableLinks: Sendable {
  private let original: Scenario
  /// Whether timers must fire on time, and messages arrive within their link's longest delay.
  let hasDeadlines: Bool
  /// Whether some message is promised to arrive.
  var promisesMessages: Bool { !mayLoseAny || original.gst != .never || keepsOrder }
  /// Whether a link keeps its order even while a partition holds its messages back.
  private var keepsOrder: Bool { original.faultModel.links == .reliable }
  /// Whether the scenario can lose any message before GST.
  let mayLoseAny: Bool

  private init(original: Scenario, hasDeadlines: Bool) {
    self.original = original
    self.hasDeadlines = hasDeadlines
    mayLoseAny =
      original.faults.contains { $0.separation != nil && $0.times == nil }
      || original.hasLossyLinks && original.links.count == 1
  }

  /// The promises to try for a run of this scenario, strongest first. Nil stands for no promise.
  ///
  /// A busy or paused node takes its messages late, so the run itself may miss the deadlines. And a
  /// schedule that somebody else has written may skip messages.
  static func candidates(for scenario: Scenario) -> [ReliableLinks?] {
    // A run becomes a schedule only once it needs no rule with times.
    var scenario = scenario
    if scenario.links.contains(where: \.isTimed) {
      scenario.removeLinkRules(where: \.value.isTimed)
      scenario = (try? scenario.validated()) ?? scenario
    }
    let timed = ReliableLinks(original: scenario, hasDeadlines: true)
    let ordered = ReliableLinks(original: scenario, hasDeadlines: false)
    if scenario.schedule == nil { return [timed, ordered] }
    return ordered.promisesMessages ? [ordered, nil] : [nil]
  }

  /// Returns the promises for a candidate, which may have fewer nodes, and fewer Byzantine ones.
  func guarantees(in candidate: Scenario) -> LinkGuarantee.Lookup? {
    // Without deadlines, the order of the timers is all that keeps a schedule possible.
    guard promisesMessages || !hasDeadlines else { return nil }
    let renumbering = NodeRenumbering(old: candidate.groups, new: original.groups)
    let byzantine = candidate.faultPlan.byzantine
    let partitions = original.faultPlan.partitions
    return { sender, receiver, time in
      let isAfterGST = time >= original.gst
      guard !byzantine.contains(sender), !byzantine.contains(receiver),
        let (from, to) = renumbering.remapPair(sender, receiver)
      else { return nil }
      // On a reliable link, a partition also holds the messages that are in flight at its start.
      let isPartitioned = partitions.contains {
        ($0.from <= time || keepsOrder) && time < $0.until && $0.blocks(from: from, to: to)
      }
      let isTimely = isAfterGST || !mayLoseAny && !isPartitioned
      guard isTimely || keepsOrder else { return nil }
      var link = from == to ? LinkProfile() : original.linkProfile(from: from, to: to)
      if !isTimely { return link.isOrdered ? .ordered : nil }
      if isAfterGST { link.removeFaults() }
      // A schedule has no delays, so only `fifo` says that its link keeps the order.
      if original.schedule != nil, !link.isOrdered { return nil }
      var guarantee = LinkGuarantee(link)
      if !hasDeadlines { guarantee?.maxDelay = .never }
      return guarantee
    }
  }
}

extension Scenario {
  /// Whether any link can lose a message at random.
  var hasLossyLinks: Bool { links.contains { $0.loss ?? .never != .never } }

  /// Whether some link has a fault or a disorder that it lacks in `other`. Removing a rule can
  /// expose the faults of an earlier one.
  func hasWorseLinks(than other: Scenario) -> Bool {
    if gst > other.gst, hasLossyLinks || self.faults.contains(where: { $0.separation != nil }) {
      return true
    }
    guard groups == other.groups, links != other.links else { return false }
    func faults(_ link: LinkProfile) -> [Bool] {
      [\LinkProfile.loss, \.duplicate, \.reorder.chance, \.corrupt].map { fault in
        link.phases.contains { $0[keyPath: fault] != .never }
      }
        + [!link.isOrdered && LinkGuarantee(link)?.isOrdered != true]
    }
    let nodes = (0..<nodeCount).map(NodeID.init)
    return nodes.contains { from in
      nodes.contains { to in
        zip(faults(linkProfile(from: from, to: to)), faults(other.linkProfile(from: from, to: to)))
          .contains { $0 && !$1 }
      }
    }
  }
}
