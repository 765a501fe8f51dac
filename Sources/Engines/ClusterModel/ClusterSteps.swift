/// The frequently called methods of a `ClusterCore`, as closures specialised for its node type.
///
/// Calls through a protocol would run unspecialised code, which is several times slower. The
/// methods are documented in `ClusterCore`.
struct ClusterSteps: Sendable {
  let source: any ClusterSource
  let moves: @Sendable (_ local: UInt32) -> Part
  let runs: @Sendable (_ local: UInt32) -> Part
  let timely: @Sendable (_ local: UInt32) -> UInt32
  let adding: @Sendable (_ input: UInt32, _ local: UInt32) -> UInt32
  let telling: @Sendable (_ told: UInt32, _ state: UInt32) -> UInt32
  let learn: @Sendable (_ known: inout WorkerCache) -> Void
  let told: @Sendable (_ apart: Detail) -> ClusterSteps

  // MARK: Condensed search

  /// Nil if the cluster does not support the condensed search.
  let condensed: CondensedTraits?
  let parts: @Sendable (_ local: UInt32) -> (local: UInt32, waiting: [UInt32])
  let traits: @Sendable (_ input: UInt32) -> InputTraits
  let mayCrash: @Sendable (_ local: UInt32) -> Bool
  let use: @Sendable (_ input: UInt32, _ local: UInt32) -> Use
  let isWeighty: @Sendable (_ input: UInt32, _ local: UInt32) -> Bool
  let answers: @Sendable (_ input: UInt32, _ local: UInt32) -> [SeatMove]
  let loss: @Sendable (_ input: UInt32, _ local: UInt32) -> [SeatMove]
  let ownMoves: @Sendable (_ local: UInt32) -> [SeatMove]
  let lies: @Sendable (_ local: UInt32) -> [SeatMove]

  init<N>(_ core: ClusterCore<N>) {
    source = core
    moves = { core.moves(of: $0) }
    runs = { core.runs(of: $0) }
    timely = { core.timely($0) }
    adding = { core.add($0, to: $1) }
    telling = { core.tell($0, to: $1) }
    learn = { core.learn(into: &$0) }
    told = { ClusterSteps(core.told(apart: $0)) }
    condensed = core.condensedTraits
    parts = { core.parts(of: $0) }
    traits = { core.traits(of: $0) }
    mayCrash = { core.mayCrash($0) }
    use = { core.useNow(of: $0, for: $1) }
    isWeighty = { core.isWeighty($0, for: $1) }
    answers = { core.answers(to: $0, of: $1) }
    loss = { core.loss(of: $0, for: $1) }
    ownMoves = { core.ownMoves(of: $0) }
    lies = { core.lies(to: $0) }
  }
}
