import NocturneKit

/// A participant of two-phase commit.
@Canonical
package enum AtomicCommitNode: Node, Forging {
  package typealias S = AtomicCommit

  /// A resource manager.
  @Canonical
  package struct Manager: Canonical {
    /// The phase of a resource manager.
    package enum State: UInt8, Canonical, CaseIterable, Sendable {
      case working
      case prepared
      case committed, aborted
    }

    let coordinator: NodeID
    package private(set) var state = State.working

    mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
      switch input {
      case .start:
        context.setTimer(.decide, after: .milliseconds(10))
        context.observe(.began(context.me.index), .latch)
      case .timerFired: if state == .working { prepareOrAbort(&context) }
      case .received(.commit, _): commitOrAbort(.committed, &context)
      case .received(.abort, _): commitOrAbort(.aborted, &context)
      case .received(.prepared, _), .stored, .storeFailed: break
      }
    }

    /// Chooses nondeterministically between preparing and aborting.
    private mutating func prepareOrAbort(_ context: inout Context<AtomicCommit>) {
      if context.choose(2) == 1 { return commitOrAbort(.aborted, &context) }
      state = .prepared
      context.send(.prepared, to: coordinator)
    }

    private mutating func commitOrAbort(_ outcome: State, _ context: inout Context<AtomicCommit>) {
      if state == outcome { return }
      if state == .working { context.cancelTimer(.decide) }
      state = outcome
      let me = context.me.index
      context.observe(outcome == .committed ? .committed(me) : .aborted(me), .latch)
    }
  }

  /// The transaction coordinator.
  @Canonical
  package struct Coordinator: Canonical {
    /// The coordinator's decision.
    package enum State: UInt8, Canonical, CaseIterable, Sendable {
      case undecided
      case committed, aborted
    }

    let managers: NodeSet
    let needed: UInt16
    package private(set) var state = State.undecided
    /// The managers whose PREPARED has arrived.
    package private(set) var prepared = NodeSet()

    mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
      switch input {
      case .start: context.setTimer(.decide, after: .milliseconds(100))
      case .received(.prepared, let manager):
        if state == .undecided { prepared.insert(manager) }
      case .timerFired:
        let mayCommit = prepared.count >= Int(needed)
        state = mayCommit && context.choose(2) == 0 ? .committed : .aborted
        context.broadcast(state == .committed ? .commit : .abort, to: managers)
      case .received(.commit, _), .received(.abort, _), .stored, .storeFailed: break
      }
    }
  }

  case manager(Manager)
  case coordinator(Coordinator)

  package mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    switch self {
    case .manager(var manager):
      manager.step(input, &context)
      self = .manager(manager)
    case .coordinator(var coordinator):
      coordinator.step(input, &context)
      self = .coordinator(coordinator)
    }
  }

  package func signableMessages(given _: [S.Message], _: inout Context<S>) -> [S.Message] { [] }
}
