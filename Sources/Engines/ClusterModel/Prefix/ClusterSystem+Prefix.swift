import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking

/// The error for a prefix item that cannot be executed.
package struct PrefixError: Error, Sendable {
  /// The index of the item, from 0.
  package let item: Int
  /// The cause of the failure, as a clause for a diagnostic.
  package let reason: String
}

/// One execution of a prefix. There are several only if nodes or the adversary have a choice.
struct PrefixRun: Sendable {
  /// The state in which the prefix begins.
  let start: [UInt32]
  var run: PartialRun
  /// The messages, timers and writes that wait, oldest first.
  var pending: [PrefixInput] = []
  var goalState: UInt32 = 0

  var row: [UInt32] { run.row }
  var moves: [TracedMove] { run.moves }
}

extension ClusterSystem {
  private static let maxPrefixSteps = 5_000
  private static let maxPrefixRuns = 256

  /// The number of steps in the longest execution of the prefix; nil without a prefix.
  package var prefixLength: Int? {
    prefixStarts.isEmpty ? nil : initialRuns.map { $0.moves.count - nodeCount }.max()
  }

  /// Makes the states after `prefix` the initial states.
  ///
  /// The monitors observe the prefix. It spends no budget, and ignores the bounds on timers.
  ///
  /// - Precondition: ``ClusterSetting/prefixGoals`` has the `until` formulas of `prefix`. The
  ///   setting has no interchangeable nodes.
  /// - Throws: An error that names the first item that cannot happen.
  package mutating func start(after prefix: [PrefixStep]) throws(PrefixError) {
    if prefix.isEmpty { return }
    var runs = initialRuns.map { started in
      var run = PrefixRun(start: started.row, run: started)
      for traced in started.moves {
        let forced = shared {
          let local = $0.typed.values.unstartedState(Int(traced.move.node))
          return $0.typed.nodes.describe(traced.move, from: local, goalState: run.goalState)
        }
        record(forced, &run)
      }
      return run
    }
    for (index, item) in prefix.enumerated() {
      var next = [PrefixRun]()
      var reason = ""
      for run in runs {
        switch item {
        case .single(let step):
          next += perform(step, in: run)
          reason = "this step cannot happen; " + describePending(run)
        case .lose(let selection):
          next += lose(selection, in: run)
          reason = "no such message is in flight; " + describePending(run)
        case .forge(let selection):
          next += forge(selection, in: run)
          reason = "no such message of 'check.byzantine' changes all these receivers"
        case .run: next += try runInOrder(index, of: prefix, from: run, reason: &reason)
        }
      }
      if hasTimeRunOut() { return }
      if next.isEmpty {
        let isNarrowed =
          !bounds.hasSlowWrites || !bounds.adversary.sendsEarly || !bounds.undelivered.isEmpty
        let note = isNarrowed ? "; a prefix obeys 'slowWrites', 'early' and 'undelivered'" : ""
        throw PrefixError(item: index, reason: reason + note)
      }
      try checkSize(next.count, item: index)
      runs = next
    }
    prefixStarts = runs.map(\.start)
    initialRuns = runs.map { finished in
      var run = finished.run
      for nodeIndex in 0..<nodeCount {
        run.row[nodeIndex] = shared { $0.typed.values.renewingBudgets(of: run.row[nodeIndex]) }
      }
      refreshCache()
      run.row = recomputingFingerprintSum(run.row)
      return run
    }
  }

  private func checkSize(_ runs: Int, item: Int) throws(PrefixError) {
    if runs <= Self.maxPrefixRuns { return }
    throw PrefixError(
      item: item, reason: "the nodes' choices give more than \(Self.maxPrefixRuns) different runs")
  }

  // MARK: Items

  private mutating func perform(_ step: Schedule.Step, in run: PrefixRun) -> [PrefixRun] {
    guard let node = step.action.node else { return [] }
    func takeNth(_ nth: Int, _ kind: ActionTable.Kind, _ matches: (PrefixInput) -> Bool)
      -> PrefixInput?
    {
      run.pending.filter { $0.kind == kind && routes.nodeID($0.nodeIndex) == node && matches($0) }
        .dropFirst(nth - 1).first
    }
    var input: PrefixInput?
    switch step.action {
    case .deliver(let label, let from, _, let nth):
      let selection = PrefixStep.Selection(from: [from], to: nil, labels: [label])
      input = takeNth(nth, .deliver) { isSelected($0, by: selection) }
      if step.keepsCopy { input?.kind = .duplicate }
    case .timer(let label, _, let nth):
      input = takeNth(nth, .timer) { summary(of: $0.input).label == label }
    case .stored(_, let store, let nth): input = takeNth(nth, .stored) { $0.store == store.index }
    case .client: input = PrefixInput(kind: .request, nodeIndex: Int(node.index))
    case .crash: input = PrefixInput(kind: .crash, nodeIndex: Int(node.index))
    case .restart: input = PrefixInput(kind: .start, nodeIndex: Int(node.index))
    case .inject(_, let forger, _, let bytes):
      // A prefix may forge only a message that the search could forge too.
      input = shared { tables in
        tables.environments.conditions(of: UInt32(environment(of: run.row.span))).forgeries.first {
          tables.inputs[$0].sender == forger.index
            && tables.typed.values.messageBytes(of: $0) == bytes
        }
      }.map { PrefixInput(kind: .deliver, nodeIndex: Int(node.index), input: $0) }
    case .heal, .start, .reset: break
    }
    return input.map { take($0, in: run) } ?? []
  }

  private mutating func lose(_ selection: PrefixStep.Selection, in run: PrefixRun) -> [PrefixRun] {
    let lost = run.pending.filter { $0.kind == .deliver && isSelected($0, by: selection) }
    var run = run
    for var message in lost {
      message.kind = .drop
      run = take(message, in: run).first ?? run
    }
    return lost.isEmpty ? [] : [run]
  }

  private mutating func forge(_ selection: PrefixStep.Selection, in run: PrefixRun) -> [PrefixRun] {
    let (forgeries, correct) = shared {
      (
        $0.environments.conditions(of: UInt32(environment(of: run.row.span))).forgeries,
        $0.rules.correctNodes
      )
    }
    return forgeries.flatMap { forgery -> [PrefixRun] in
      let deliveries = correct.map {
        PrefixInput(kind: .deliver, nodeIndex: Int($0.index), input: forgery)
      }
      .filter { isSelected($0, by: selection) }
      return deliveries.reduce(deliveries.isEmpty ? [] : [run]) { runs, delivery in
        runs.flatMap { take(delivery, in: $0) }.filter { $0.moves.last?.move.isIdle == false }
      }
    }
  }

  /// Performs the `run` item at `index`. If a run fails, `reason` says why.
  private mutating func runInOrder(
    _ index: Int, of prefix: [PrefixStep], from first: PrefixRun, reason: inout String
  ) throws(PrefixError) -> [PrefixRun] {
    guard case .run(let selection, let timers, let until) = prefix[index] else { return [] }
    let goal = prefix[..<index].count { $0.goal != nil }
    var open = [first]
    var done = [PrefixRun]()
    while let run = open.popLast(), !hasTimeRunOut() {
      let isReached =
        until != nil
        && shared { $0.typed.goals.summaries[Int(run.goalState)].violations } >> goal & 1 == 1
      let next = isReached ? [] : takeOldest(selection, timers: timers, in: run)
      open += next.reversed()
      try checkSize(open.count + done.count, item: index)
      if run.moves.count > Self.maxPrefixSteps {
        throw PrefixError(item: index, reason: "it does not end in \(Self.maxPrefixSteps) steps")
      } else if !next.isEmpty {
        continue
      } else if run.moves.count == first.moves.count {
        reason = isReached ? "'until' has held before" : "it takes no step; " + describePending(run)
      } else if until != nil, !isReached {
        reason = "'until' is still false when nothing is left to do; " + describePending(run)
      } else {
        done.append(run)
      }
    }
    return done
  }

  private mutating func takeOldest(
    _ selection: PrefixStep.Selection, timers: [UInt8], in run: PrefixRun
  ) -> [PrefixRun] {
    let selected = run.pending.filter { isSelected($0, by: selection) }
    let due = selected.filter {
      $0.kind == .timer && timers.contains(summary(of: $0.input).label)
    }
    for input in selected.filter({ $0.kind != .timer }) + due {
      let next = take(input, in: run)
      if !next.isEmpty { return next }
    }
    return []
  }

  /// Whether a message is selected, or the node of a write or timer is a selected receiver.
  private func isSelected(_ input: PrefixInput, by selection: PrefixStep.Selection) -> Bool {
    if selection.receivers?.contains(routes.nodeID(input.nodeIndex)) == false { return false }
    return input.kind != .deliver
      || selection.labels.contains(summary(of: input.input).label)
        && selection.senders?.contains(routes.nodeID(Int(summary(of: input.input).sender)))
          != false
  }

  // MARK: Steps

  /// Returns one run for each choice that the node has for an input; none if it cannot happen.
  private mutating func take(_ input: PrefixInput, in run: PrefixRun) -> [PrefixRun] {
    let nodeIndex = input.nodeIndex
    let moves = shared {
      $0.moves.forceMoves(input, at: run.row[nodeIndex], goalState: run.goalState)
    }
    return moves.map { forced in
      refreshCache()
      var next = run
      var consumed = input
      extend(&next.run, by: forced.move)
      next.run.row[budgetWord] = run.row[budgetWord]
      if input.kind == .drop {
        // A lost message is no step of the prefix: a schedule never delivers it.
        next.run.moves.removeLast()
        consumed.kind = .deliver
      }
      if let position = next.pending.firstIndex(of: consumed) { next.pending.remove(at: position) }
      if input.kind == .crash {
        next.pending.removeAll { $0.nodeIndex == nodeIndex && $0.kind == .stored }
      }
      record(forced, &next)
      return next
    }
  }

  /// Queues the inputs that a move has created, and forgets the timers that it has ended.
  private func record(_ forced: ForcedMove, _ run: inout PrefixRun) {
    run.goalState = forced.goalState
    for input in forced.created {
      if input.kind == .timer { run.pending.removeAll { $0 == input } }
      run.pending.append(input)
    }
    let node = Int(forced.move.node)
    let set = shared { $0.locals.inbox(of: run.row[node]) }.map { summary(of: $0).identity }
    run.pending.removeAll {
      $0.kind == .timer && $0.nodeIndex == node && !set.contains($0.input)
    }
  }

  private func describePending(_ run: PrefixRun) -> String {
    let texts = run.pending.prefix(12).map { input in
      let node = actionTable.nodeNames[input.nodeIndex]
      if input.input == .max { return "a write at \(node)" }
      let name = shared { $0.typed.values.describe(input: input.input) }.prefix { $0 != " " }
      if input.kind == .timer { return "timer \(name) of \(node)" }
      let sender = Int(summary(of: input.input).sender)
      return "\(name) from \(actionTable.nodeNames[sender]) to \(node)"
    }
    return texts.isEmpty
      ? "nothing waits"
      : "these wait: " + texts.joined(separator: ", ") + (run.pending.count > 12 ? ", …" : "")
  }
}
