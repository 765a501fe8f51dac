import NocturneDeterminism

/// The result of a write whose caller waits for it.
@usableFromInline
package enum WriteOutcome: Sendable {
  case stored
  case failed
  /// The caller hears of a failure, but the write has its effect.
  case seemsToFail
}

/// What a call on a file asks of its store.
@usableFromInline
package enum StoreAccess: Sendable { case write, read, allocation }

// The interface between the engines and the simulated files.
extension Context {
  /// Whether a search or a schedule gives the answers of ``choose(_:)``.
  package var hasScriptedChoices: Bool {
    if case .scripted = choices { true } else { false }
  }

  /// Decides at once whether a write fails, because a file's caller needs the answer in its step.
  package mutating func outcomeOfWrite(to store: StoreID) -> WriteOutcome {
    guard hasScriptedChoices else { return drawOutcome?(me, store, .write) ?? .stored }
    // A replay knows no budget. So this is a choice even if it has only one option.
    let mayFail = exploration.map { $0.failedWrites < $0.maxFailedWrites } ?? true
    guard choose(mayFail ? 2 : 1) == 1 else { return .stored }
    exploration?.failedWrites += 1
    return .failed
  }

  /// Decides whether a read fails, or a write finds no space. A search tries neither.
  package func isRefused(_ access: StoreAccess, by store: StoreID) -> Bool {
    !hasScriptedChoices && drawOutcome?(me, store, access) == .failed
  }

  /// In bytes; nil if the scenario gives none.
  package func size(of store: StoreID) -> Int? { sizeOfStore?(me, store) }

  /// Lets the simulator's store faults decide the outcomes of calls on files.
  package mutating func drawOutcomes(
    with draw: @escaping (NodeID, StoreID, StoreAccess) -> WriteOutcome
  ) { drawOutcome = draw }

  package mutating func takeSizesOfStores(from size: @escaping (NodeID, StoreID) -> Int?) {
    sizeOfStore = size
  }

  /// Lets a search fail so many writes in this step.
  package func allowFailedWrites(_ count: Int) { exploration?.maxFailedWrites = count }

  /// The number of writes that a search has failed in this step.
  package var failedWrites: Int { exploration?.failedWrites ?? 0 }

  /// Records that a choice has offered a search only some of its options.
  package func recordSampling(of subject: String) { exploration?.sampled.append(subject) }

  /// The subjects of ``recordSampling(of:)`` in this step.
  package var sampledSubjects: [String] { exploration?.sampled ?? [] }
}
