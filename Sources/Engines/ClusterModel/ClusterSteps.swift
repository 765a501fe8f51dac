/// The steps of a cluster, as functions that the compiler makes for its kind of nodes; by way of a protocol all kinds would
/// share one, which takes several times as long.
struct ClusterSteps: Sendable {
  /// The cluster that they are of.
  let source: any ClusterSource
  /// All that may happen to a member as it is.
  let moves: @Sendable (_ local: UInt32) -> Part
  /// The same in runs: each move that others can notice, with the silent ones that it needs before it.
  let runs: @Sendable (_ local: UInt32) -> Part
  /// A member without what comes too late for it.
  let timely: @Sendable (_ local: UInt32) -> UInt32
  /// A member once a message waits for it, too.
  let adding: @Sendable (_ input: UInt32, _ local: UInt32) -> UInt32
  /// What properties know once something was told.
  let telling: @Sendable (_ told: UInt32, _ state: UInt32) -> UInt32
  /// Tells what was met since it was asked last.
  let learn: @Sendable (_ known: inout WorkerCache) -> Void
  /// The same cluster, with states told apart in another way.
  let told: @Sendable (_ apart: Detail) -> ClusterSteps

  // For ``CondensedSteps``, which has members without what waits for them.

  /// What does not change; nil where nobody can say what makes no difference.
  let condensed: CondensedTraits?
  /// A member by itself, and what waits for it.
  let parts: @Sendable (_ local: UInt32) -> (local: UInt32, waiting: [UInt32])
  let traits: @Sendable (_ input: UInt32) -> InputTraits
  let mayCrash: @Sendable (_ local: UInt32) -> Bool
  /// The use that a member has for something that waits for it, and what can come of that, or of its loss.
  let use: @Sendable (_ input: UInt32, _ local: UInt32) -> Use
  let isWeighty: @Sendable (_ input: UInt32, _ local: UInt32) -> Bool
  let answers: @Sendable (_ input: UInt32, _ local: UInt32) -> [SeatMove]
  let loss: @Sendable (_ input: UInt32, _ local: UInt32) -> [SeatMove]
  /// What else can happen to a member, and what Byzantine nodes can send to it.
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
