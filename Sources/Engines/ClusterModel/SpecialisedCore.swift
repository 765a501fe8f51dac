/// The frequently called methods of a `ClusterCore`, as closures specialised for its node type.
///
/// Calls through a protocol would run unspecialised code, which is several times slower. The
/// methods are documented in `ClusterCore`.
struct SpecialisedCore: Sendable {
  let erased: any AnyClusterCore
  let moves: @Sendable (_ local: UInt32) -> IndexRange
  let compoundMoves: @Sendable (_ local: UInt32) -> IndexRange
  let droppingObsoleteMessages: @Sendable (_ local: UInt32) -> UInt32
  let addInput: @Sendable (_ input: UInt32, _ local: UInt32) -> UInt32
  let observeFacts: @Sendable (_ factBatch: UInt32, _ state: UInt32) -> UInt32
  let refreshCache: @Sendable (_ cache: inout WorkerCache) -> Void
  let reduced: @Sendable (_ level: ReductionLevel) -> SpecialisedCore

  // MARK: Condensed search

  /// Nil if the cluster does not support the condensed search.
  let condensedOptions: CondensedSearchOptions?
  let splitInbox: @Sendable (_ local: UInt32) -> (local: UInt32, inputs: [UInt32])
  let inputTraits: @Sendable (_ input: UInt32) -> InputTraits
  let mayCrash: @Sendable (_ local: UInt32) -> Bool
  let relevance: @Sendable (_ input: UInt32, _ local: UInt32) -> InputRelevance
  let isOrderSensitive: @Sendable (_ input: UInt32, _ local: UInt32) -> Bool
  let inputMoves: @Sendable (_ input: UInt32, _ local: UInt32) -> [SnapshotMove]
  let messageLossMoves: @Sendable (_ input: UInt32, _ local: UInt32) -> [SnapshotMove]
  let localMoves: @Sendable (_ local: UInt32) -> [SnapshotMove]
  let forgeryMoves: @Sendable (_ local: UInt32) -> [SnapshotMove]

  init<N>(_ core: ClusterCore<N>) {
    erased = core
    moves = { core.moves(of: $0) }
    compoundMoves = { core.compoundMoves(of: $0) }
    droppingObsoleteMessages = { core.droppingObsoleteMessages($0) }
    addInput = { core.addInputToInbox($0, to: $1) }
    observeFacts = { core.observeFacts($0, in: $1) }
    refreshCache = { core.refreshWorkerCache(&$0) }
    reduced = { SpecialisedCore(core.makeReducedCore(to: $0)) }
    condensedOptions = core.condensedOptions
    splitInbox = { core.separateStateAndInbox(of: $0) }
    inputTraits = { core.inputTraits(of: $0) }
    mayCrash = { core.mayCrash($0) }
    relevance = { core.classifyInput(of: $0, for: $1) }
    isOrderSensitive = { core.isOrderSensitive($0, for: $1) }
    inputMoves = { core.deliveryOrTimerMoves(for: $0, at: $1) }
    messageLossMoves = { core.messageLossMoves(for: $0, at: $1) }
    localMoves = { core.movesWithoutInput(of: $0) }
    forgeryMoves = { core.forgedDeliveryMoves(to: $0) }
  }
}
