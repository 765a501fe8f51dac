import NocturneKit

/// The state after the last final slot, and all events up to it.
///
/// The pipeline cannot supply these. Its state is ahead of the final slot, and Phoenix drops events
/// once it has published them. So the archive executes each final slot again, from the log. That
/// also rebuilds it after a restart, and after a state transfer once the skipped slots have
/// arrived.
@Canonical
struct Archive: Canonical {
  private let setup: LedgerSetup
  private(set) var state: LedgerState
  /// The events of each session, from sequence number 1. Empty without subscribers.
  private var events = OrderedMap<Name, [LedgerEvent]>()

  init(setup: LedgerSetup, genesis: LedgerState) {
    self.setup = setup
    state = genesis
  }

  /// Executes the new final slots. Returns whether there were any.
  mutating func follow(_ log: ExecutionLog<Ledger>, _ context: inout Context<Ledger>) -> Bool {
    let before = state.slot
    while state.slot < log.lastFinal, let batch = log[state.slot + 1]?.record.batch {
      let hashes = batch.commands.map { $0.digest(&context) }
      let outcomes = state.apply(batch, hashes: hashes, setup: setup, crypto: &context)
      for case .event(let event)? in outcomes.bodies where setup.reading.hasHandover {
        events[event.session, default: []].append(event)
      }
    }
    return state.slot > before
  }

  /// A page of the events that follow a sequence number.
  func history(of session: Name, after sequence: UInt64) -> ArraySlice<LedgerEvent> {
    (events[session] ?? []).dropFirst(Int(clamping: sequence)).prefix(ReadMessage.pageSize)
  }

  /// An item's value with its proof; nil if the item does not exist, or the log has no proof yet.
  mutating func prove(
    _ item: Item, in domain: Int, _ log: ExecutionLog<Ledger>, _ context: inout Context<Ledger>
  ) -> (value: DomainValue, proof: StateProof)? {
    let (position, isFound) = state.domains[domain].entries.findPosition(item.key)
    guard isFound, let header = log[state.slot]?.header,
      let finality = log.finalityProof(for: state.slot)
    else { return nil }
    context.work(.viewLookup)
    let tree = state.merkleTree(setup: setup, crypto: &context)
    let root = state.domains[domain].computeRootHash(&context, empty: setup.emptyTree)
    let entries = state.domains[domain].entries
    let proof = StateProof(
      entryPath: entries.inclusionProof(at: position), domainRoot: root,
      domainPath: tree.inclusionProof(forLeaf: domain), header: header, finality: finality)
    return (entries.values[position], proof)
  }
}

extension StateProof {
  /// Whether the paths lead from an item with this value to the header's state digest.
  func includes(
    _ item: Item, _ value: DomainValue, _ genesis: Genesis, _ context: inout Context<Ledger>
  ) -> Bool {
    // Two domains may have objects with the same name. A session's name is unique in the ledger.
    guard let domain = genesis.domains.element(at: Int(domainPath.index)),
      item.kind != .object || item.scope == domain.name
    else { return false }
    let entry = context.hash(MapEntry(key: item.key, value: value), .entry)
    let parts = genesis.domains.count + LedgerState.partsAfterDomains
    return entryPath.verify(entry, root: domainRoot, count: Int(entryPath.count), context.hashCache)
      && domainPath.verify(domainRoot, root: header.state, count: parts, context.hashCache)
  }
}
