/// One row of the table of strategies: the sources of a run's faults, with their weights.
struct HuntRecipe: Sendable {
  /// Sources with their chances in percent, of which a run draws at most one. If that one adds
  /// nothing, the next takes its place.
  typealias Choice = KeyValuePairs<FaultSource, Int>

  let strategy: HuntStrategy
  /// Its part of a hunt's work, beside the shares of the other rows that can be used.
  let share: UInt64
  /// Multiplies the share in a ``SmallWorld``.
  var weightInSmallWorlds: UInt64 = 1
  /// The row is used only if one of these sources applies. Without any, it is always used.
  var needs: [FaultSource] = []
  var choices: [Choice] = []
  /// The chances that differ from ``commonFaults``; nil if the run gets none of those.
  var common: [FaultSource: Int]? = [:]
  /// Whether progress is due only after a liveness phase has ended the faults.
  var endsFaults = true
  /// If false, a run may end as soon as its faults have, and checks only safety.
  var demandsProgress = true

  /// The faults that follow those of a row, each with its own chance.
  static let commonFaults: Choice = [
    .storeFault: 8, .quickRestarts: 20, .taskPauses: 50, .thinkingClients: 20,
    .operatorRequests: 70, .loss: 10, .duplicates: 10, .reordering: 10, .slowLinks: 25,
    .survivingWrites: 15,
  ]

  static let asWritten = Self(
    strategy: .seeds, share: 1, weightInSmallWorlds: 0, common: nil, endsFaults: false)
  /// It is in no table, because a hunt begins with one such run for each behaviour.
  static let singleAttack = Self(
    strategy: .swarm, share: 0, choices: [[.singleAttack: 100]], common: nil)

  static let table: [Self] = [
    asWritten,
    // A scenario with `draw:` holds its author's knowledge of the system.
    Self(
      strategy: .seeds, share: 15, weightInSmallWorlds: 0, needs: [.ownDraws], common: nil,
      endsFaults: false),
    Self(
      strategy: .swarm, share: 4,
      choices: [
        [.behaviours: 70], [.outages: 50], [.restartOfOthers: 25], [.byzantineOthers: 30],
        [.byzantineClient: 15],
      ], common: [.loss: 40, .duplicates: 40, .reordering: 40]),
    // Any other fault could hide a race inside one node.
    Self(strategy: .swarm, share: 8, needs: [.races], choices: [[.races: 100]], common: nil),
    Self(
      strategy: .delays, share: 5, needs: [.delays],
      choices: [[.manyRounds: 30, .delays: 70], [.blockedType: 15], [.outages: 15]]),
    Self(
      strategy: .twins, share: 10, needs: [.twins],
      choices: [[.twins: 100], [.behaviours: 40], [.delays: 40, .rounds: 60]]),
    // Packets have no round, so programs get their sides by time.
    Self(
      strategy: .twins, share: 20, needs: [.splits], choices: [[.splits: 100]], common: nil,
      demandsProgress: false),
    Self(
      strategy: .mutations, share: 5, needs: [.mutations],
      choices: [
        [.twins: 50], [.mutations: 100], [.delays: 35, .rounds: 32, .roundsOfTwins: 33],
        [.byzantineClient: 20],
      ]),
    Self(
      strategy: .forgeries, share: 6,
      needs: [.forgeries, .byzantineOthers, .byzantineClient],
      choices: [
        [.forgeries: 100], [.mutations: 25], [.delays: 40, .rounds: 36], [.restartOfOthers: 25],
        [.byzantineOthers: 100], [.byzantineClient: 15],
      ]),
    Self(
      strategy: .leaders, share: 3, needs: [.leaderFaults],
      choices: [[.leaderFaults: 100], [.blockedType: 20], [.delays: 30]], common: [.taskPauses: 75]),
    Self(
      strategy: .leaders, share: 15, needs: [.failovers], choices: [[.failovers: 100]],
      common: [.taskPauses: 75]),
    Self(
      strategy: .triggers, share: 4, needs: [.triggers],
      choices: [
        [.twins: 70, .behaviours: 15], [.rounds: 30, .delays: 25, .roundsOfTwins: 40],
        [.crashAmongFileCalls: 60, .triggers: 40],
      ], common: [.quickRestarts: 50]),
    Self(
      strategy: .operation, share: 3,
      choices: [
        [.silence: 30],
        [
          .longOutage: 17, .wrongClocks: 17, .storeFault: 17, .burst: 17, .heldMessages: 16,
          .isolatedClients: 16,
        ],
        [
          .longOutage: 8, .wrongClocks: 8, .storeFault: 8, .burst: 8, .heldMessages: 8,
          .isolatedClients: 8,
        ],
      ], common: [.quickRestarts: 50]),
    Self(
      strategy: .operation, share: 1, needs: [.weakQuorum], choices: [[.weakQuorum: 100]],
      common: nil, endsFaults: false),
    storage(needs: [.repeatedRestarts, .writeErrors]),
    // Files have far more ways to go wrong than a store, so they get a second share.
    storage(needs: [.crashAmongFileCalls]),
    Self(
      strategy: .deaths, share: 6, needs: [.deaths],
      choices: [[.outages: 40], [.behavioursOfFewer: 30], [.deaths: 100], [.delays: 40]],
      common: [.operatorRequests: 0, .thinkingClients: 50]),
    // Its bugs need an exact order of a few messages, which only many short runs give.
    Self(
      strategy: .calm, share: 1, weightInSmallWorlds: 10, needs: [.calm],
      choices: [[.calm: 100]], common: nil),
    Self(
      strategy: .mutations, share: 6, needs: [.nextField],
      choices: [[.nextField: 100], [.thinRounds: 30]], common: nil),
    story(.forgetfulVoters, share: 3, after: [.twins: 40, .behaviours: 30]),
    story(.laggard, share: 2, demandsProgress: true),
    story(.sleepingLeader, share: 3),
    story(.thinRounds, share: 3, after: [.twins: 40]),
    // A copy must be several timeouts old, and a small world does not last so long.
    story(.oldCopies, share: 4, weightInSmallWorlds: 0),
    story(.powerLoss, share: 1, demandsProgress: true),
    story(.swap, share: 20, after: [:]),
    fileErrors(.fullDisk), fileErrors(.readErrors),
  ]

  /// Most runs of a story have no other fault, because that would spoil it.
  private static func story(
    _ source: FaultSource, share: UInt64, weightInSmallWorlds: UInt64 = 1,
    after first: Choice = [.thinkingClients: 30], demandsProgress: Bool = false
  ) -> Self {
    Self(
      strategy: .stories, share: share, weightInSmallWorlds: weightInSmallWorlds, needs: [source],
      choices: [first, [source: 100], [.reordering: 15, .duplicates: 5, .loss: 5]],
      common: nil, demandsProgress: demandsProgress)
  }

  /// A scenario asks for such errors by name, so they get a large share.
  private static func fileErrors(_ source: FaultSource) -> Self {
    Self(
      strategy: .storage, share: 10, needs: [source],
      choices: [[.timeForRetries: 30], [source: 100]], common: [.storeFault: 0])
  }

  /// A restart would rescue a node that an error has left stuck, so errors also come alone.
  private static func storage(needs: [FaultSource]) -> Self {
    Self(
      strategy: .storage, share: 3, needs: needs,
      choices: [
        [.timeForRetries: 30], [.repeatedRestarts: 35, .writeErrors: 33, .errorsAndRestarts: 32],
      ],
      common: [.survivingWrites: 60])
  }
}
