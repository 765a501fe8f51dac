import NocturneKit

/// One replica's part of the variables of the module `Hysteresis`, apart from its links.
@Canonical
struct ModeVariables: Equatable, Canonical {
  /// A peer's last vote. The kinds count from 1, and 0 stands for an expired vote.
  @Canonical
  struct Heard: Equatable, Canonical {
    var kind: UInt8
    var age: UInt8
  }

  @Canonical
  struct Health: Equatable, Canonical {
    /// Newest first. The module's weights stop at the threshold `Up`.
    var window: [UInt32]
    var calm: UInt16
    var quiet: UInt16
  }

  @Canonical
  enum ReplayStatus: Equatable, Canonical {
    case pending, done, behind
  }

  /// Nil while the replica is down.
  var mode: ReplicaMode?
  var dwell: UInt16
  var health: Health
  var heard = OrderedMap<NodeID, Heard>()
  var isStoreUp = true
  var replay = ReplayStatus.pending
  var output: ReplicaService?

  /// Reads a controller. A new controller gives the variables after a start, a halt or a crash.
  init(_ controller: ModeController, in mode: ReplicaMode?, peers: NodeSet) {
    self.mode = mode
    dwell = controller.ticksInMode
    health = Health(
      window: controller.health.buckets.reversed().map {
        min($0.weight, controller.settings.degradeAt)
      }, calm: controller.ticksBelowThreshold, quiet: controller.ticksWithoutFailure)
    let lifetime = ModeSettings.voteLifetime
    for peer in peers {
      // Until its first vote arrives, a peer counts as if it had voted at this replica's start.
      let vote = controller.votes[peer.index]
      let age = vote.map { lifetime - $0.lifetime } ?? controller.ticksSinceStart
      heard[peer] = Heard(kind: age < lifetime ? (vote?.kind ?? .alive).rank : 0, age: age)
    }
  }

  /// The value of each variable for this replica.
  var values: [(name: String, value: TLAValue)] { values(differingFrom: nil) }

  /// The values of the variables that differ from `old`.
  func values(differingFrom old: ModeVariables?) -> [(name: String, value: TLAValue)] {
    var values: [(name: String, value: TLAValue)] = []
    func add(_ name: String, _ field: KeyPath<Self, some Equatable>, _ value: () -> TLAValue) {
      if old.map({ $0[keyPath: field] }) != .some(self[keyPath: field]) {
        values.append((name, value()))
      }
    }
    add("mode", \.mode) { .string(mode?.description ?? "crashed") }
    add("dwell", \.dwell) { .clamping(dwell) }
    add("health", \.health) {
      .record([
        "window": .tuple(health.window.map { .clamping($0) }), "calm": .clamping(health.calm),
        "quiet": .clamping(health.quiet),
      ])
    }
    add("heard", \.heard) {
      .function(
        heard.map {
          (
            .node($0.key),
            .record(["kind": .clamping($0.value.kind), "age": .clamping($0.value.age)])
          )
        })
    }
    add("storeUp", \.isStoreUp) { .bool(isStoreUp) }
    add("replay", \.replay) { .string("\(replay)") }
    add("output", \.output) {
      switch output {
      case nil: "nothing"
      case .vote: "prepare"
      case .committedOutcome: "committed"
      case .finalOutcome: "final"
      }
    }
    return values
  }
}

extension ModeVote.Kind {
  /// The number of this kind in the module.
  var rank: UInt8 { rawValue + 1 }
}
