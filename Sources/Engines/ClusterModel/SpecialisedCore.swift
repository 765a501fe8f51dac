/// The frequently called methods of a `ClusterCore`, as closures specialised for its node type.
///
/// Calls through a protocol would run unspecialised code, which is several times slower. The
/// methods are documented in `ClusterCore`.
struct SpecialisedCore: Sendable {
  let erased: any AnyClusterCore
  let moves: @Sendable (_ local: UInt32, _ conditions: UInt32) -> LocalMoves?
  let compoundMoves: @Sendable (_ local: UInt32, _ conditions: UInt32) -> LocalMoves?
  let addInput: @Sendable (_ input: UInt32, _ local: UInt32) -> UInt32
  let observeFacts: @Sendable (_ factBatch: UInt32, _ state: UInt32) -> UInt32
  let refreshCache: @Sendable (_ cache: inout WorkerCache) -> Void

  init<N>(_ core: ClusterCore<N>) {
    erased = core
    moves = { core.moves(of: $0, under: $1) }
    compoundMoves = { core.compoundMoves(of: $0, under: $1) }
    addInput = { core.addInputToInbox($0, to: $1) }
    observeFacts = { core.observeFacts($0, in: $1) }
    refreshCache = { core.refreshWorkerCache(&$0) }
  }
}
