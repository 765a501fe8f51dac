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

  /// Whether an earlier message between two correct nodes must still arrive on this input's link.
  func overtakesMessage(_ input: EventQueue.Entry) -> Bool {
    let receiver = hosts[Int(input.to)]
    guard EventClass(order: input.order) == .delivery, receiver.isCorrect,
      hosts[Int(input.from)].isCorrect
    else { return false }
    return pendingEvents { $0.from == input.from && $0.to == input.to }.contains {
      EventClass(order: $0.order) == .delivery && $0.order < input.order
        && Self.sequenceNumber(of: $0.order) > receiver.sequenceAtStart
        && !keptCopies.contains($0.order)
    }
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

  func matchesAction(_ entry: EventQueue.Entry, _ action: Schedule.Action) -> Bool {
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
