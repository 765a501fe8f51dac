import NocturneDeterminism
import NocturneFaults
import NocturneMachine

// Finds the pending input that a step of a schedule names.
extension Simulator {
  /// A pending input, with the schedule action and the key that identify it.
  struct MatchedInput {
    var entry: EventQueue.Entry
    var action: Schedule.Action
    var mark: Schedule.PendingInputKey
  }

  func findPendingInput(_ step: Schedule.Step, _ isLenient: Bool) -> MatchedInput? {
    var matching = pendingEvents { self.matchesAction($0, step.action) }
    let nth: Int
    switch step.action {
    case .deliver(_, _, _, let number):
      matching.sort { $0.order < $1.order }
      nth = number
    case .timer(_, _, let number), .stored(_, _, let number): nth = number
    case .start, .client, .crash, .restart, .reset, .inject, .heal: nth = 1
    }
    var position: Int? = nth - 1
    if isLenient, let mark = step.inputKey {
      position = indexOfBestMatchingInput(of: mark, nth, among: matching)
    }
    guard let position, matching.indices.contains(position) else { return nil }
    return MatchedInput(
      entry: matching[position], action: step.action.selectingPendingInput(nth: position + 1),
      mark: inputKey(of: matching[position]))
  }

  /// Whether an input at `time` would come before a message or a timer that is promised to come
  /// first. Without an input: whether any message in flight is promised to arrive.
  func skipsPromisedInput(before input: EventQueue.Entry?, at time: UInt64) -> Bool {
    guard plan.linkGuarantees != nil else { return false }
    // The input itself must not be late either.
    return pendingEvents().contains { other in
      let kind = EventClass(order: other.order)
      guard kind == .timer || kind == .delivery else { return false }
      let node = hosts[Int(other.to)].identity
      if kind == .timer {
        // Even a slow node takes its own timers in their order.
        if let input, EventClass(order: input.order) == .timer, input.to == other.to,
          other.time < input.time
        {
          return true
        }
        // A node's link to itself has a deadline exactly if the node is punctual.
        let isPunctual = plannedGuarantee(for: other, from: node)?.maxDelay ?? .never != .never
        return input != nil && isPunctual && other.time < time
      }
      guard let link = guarantee(for: other) else { return false }
      guard let input else {
        return other.from != node.index && !isConnection(Int(other.from), Int(other.to))
      }
      let isOvertaken =
        EventClass(order: input.order) == .delivery && input.from == other.from
        && input.to == other.to && input.order > other.order
      return link.isOrdered && isOvertaken || Ticks(other.time) + link.maxDelay < Ticks(time)
    }
  }

  private func guarantee(for message: EventQueue.Entry) -> LinkGuarantee? {
    let receiver = hosts[Int(message.to)]
    guard Self.sequenceNumber(of: message.order) > receiver.sequenceAtStart,
      !receiver.blockedBy.contains(.down), !keptCopies.contains(message.order),
      !isConnection(Int(message.from), Int(message.to)) || mustArrive(message)
    else { return nil }
    return plannedGuarantee(for: message, from: NodeID(Int(message.from)))
  }

  /// Asks the plan once for each input, because that takes longer than a step.
  private func plannedGuarantee(for input: EventQueue.Entry, from sender: NodeID) -> LinkGuarantee?
  {
    if let known = guarantees[input.order] { return known }
    let found = plan.linkGuarantees?(sender, hosts[Int(input.to)].identity, Ticks(input.time))
    guarantees.insert(input.order, found)
    return found
  }

  /// Returns the index of the best match with the same view and slot; nil if there is none.
  ///
  /// Prefers the same host, then the same payload, then the position closest to `nth`.
  private func indexOfBestMatchingInput(
    of mark: Schedule.PendingInputKey, _ nth: Int, among entries: [EventQueue.Entry]
  ) -> Int? {
    var best: (likeness: Int, distance: Int, position: Int)?
    for (position, entry) in entries.enumerated() {
      let other = self.inputKey(of: entry)
      guard other.view == mark.view, other.slot == mark.slot else { continue }
      let likeness = (other.payload == mark.payload ? 1 : 0) + (other.host == mark.host ? 2 : 0)
      let distance = abs(position + 1 - nth)
      if let best, (likeness, -distance) <= (best.likeness, -best.distance) { continue }
      best = (likeness, distance, position)
    }
    return best?.position
  }

  func inputKey(of entry: EventQueue.Entry) -> Schedule.PendingInputKey {
    switch EventClass(order: entry.order) {
    case .delivery:
      let slot = slab[entry.slot]
      return .init(view: slot.view, slot: slot.slot, payload: slot.fingerprint, host: entry.to)
    case .timer:
      let timer = nodes.timer(at: entry.slot)
      let payload = Fingerprint.hash64(timer.canonicalBytes)
      return .init(view: timer.view, slot: timer.slot, payload: payload, host: entry.to)
    case .client:
      let timer = loads[Int(entry.slot)].plan.timer
      return .init(view: timer.view, slot: timer.slot, payload: 0, host: entry.to)
    case .stored, .completion, .fault: return .init(view: 0, slot: 0, payload: 0, host: entry.to)
    }
  }

  /// Whether an input is addressed to `node`, or to either copy of a Twins node.
  private func isAddressedTo(_ node: NodeID, _ entry: EventQueue.Entry) -> Bool {
    entry.to == node.index || hosts[Int(entry.to)].identity == node
  }

  private func matchesAction(_ entry: EventQueue.Entry, _ action: Schedule.Action) -> Bool {
    let kind = EventClass(order: entry.order)
    switch action {
    case .deliver(let label, let from, let to, _):
      return kind == .delivery && entry.from == from.index && isAddressedTo(to, entry)
        && slab[entry.slot].label == label && isNextOnItsLink(entry)
    case .timer(let label, let node, _):
      return kind == .timer && isAddressedTo(node, entry)
        && nodes.timer(at: entry.slot).label == label
    case .stored(let node, let store, _):
      // A write from before a crash has an older incarnation.
      return kind == .stored && isAddressedTo(node, entry) && entry.from == UInt16(store.index)
        && hosts[Int(entry.to)].incarnation == entry.slot
    case .client(let node): return kind == .client && entry.to == node.index
    case .start, .crash, .restart, .reset, .inject, .heal: return false
    }
  }

  /// Returns the pending events in time order, without cancelled and replaced timers.
  func pendingEvents(
    where isWanted: (EventQueue.Entry) -> Bool = { _ in true }
  ) -> [EventQueue.Entry] {
    var entries: [EventQueue.Entry] = []
    queue.forEach { entry in
      if isWanted(entry),
        EventClass(order: entry.order) != .timer
          || timers.isStillPending(entry.slot, order: entry.order)
      {
        entries.append(entry)
      }
    }
    return entries.sorted { ($0.time, $0.order) < ($1.time, $1.order) }
  }

  func describePendingEvents() -> [String] {
    let enabled = pendingEvents { EventClass(order: $0.order) != .delivery || isNextOnItsLink($0) }
    return enabled.prefix(ScheduleError.maxPending).map(describe(pending:))
  }

  func describe(pending entry: EventQueue.Entry) -> String {
    let kind = EventClass(order: entry.order)
    // A fault entry has no receiving node.
    let node = kind == .fault ? "" : name(ofHost: Int(entry.to))
    switch kind {
    case .delivery:
      let label = messageLabels[Int(slab[entry.slot].label)]
      return "deliver \(label) from \(name(ofHost: Int(entry.from))) to \(node)"
    case .timer: return "timer \(nodes.timer(at: entry.slot).labelText) of \(node)"
    case .stored:
      return "stored at \(node), store \(storeName(entry.from, ofHost: Int(entry.to)))"
    case .client: return "client \(node)"
    case .completion: return "work of \(node)"
    case .fault: return "planned \(faultAction(of: entry).traceName)"
    }
  }

  func storeName(_ store: UInt16, ofHost host: Int) -> String {
    members[Int(hosts[host].identity.index)].stores[Int(store)]
  }
}
