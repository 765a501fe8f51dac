import NocturneDeterminism
import NocturneFaults

/// The assumptions of a protocol: the faults under which it claims to be correct.
///
/// A system declares it, and a scenario can override its parts under `assumes:`. `hunt` adds
/// exactly the faults that it allows, `shrink` stays inside it, and every result prints it.
///
/// - Source: Cachin, Guerraoui and Rodrigues, *Introduction to Reliable and Secure Distributed
///   Programming* (2011), §2.2 to §2.5.
public struct FaultModel: Hashable, Sendable {
  /// The promise of a link between two nodes that are up.
  public enum Links: String, CaseIterable, Sendable {
    /// Each message arrives once. A partition holds messages back, and loses none.
    case reliable
    /// Messages can be lost and duplicated. One that is sent again and again arrives in the end.
    case fairLossy = "fair-lossy"
    /// Servers talk over ordered connections, which can be reset. Clients' links are fair-lossy.
    case connections
  }

  /// The promise about the speed of messages, nodes and stores.
  public enum Timing: String, CaseIterable, Sendable {
    /// Messages may always be far slower than the scenario's links say.
    case asynchronous
    /// Anything may be slow for a while. Then the scenario's delays hold.
    case partiallySynchronous = "partially-synchronous"
    /// The scenario's delays always hold, and no node pauses.
    case synchronous
  }

  /// A fault that stores and files must survive.
  public enum StorageFault: String, CaseIterable, Sendable {
    /// The process dies, and the operating system keeps what was written.
    case processCrash = "process-crash"
    /// Data that is not yet durable can be lost or torn.
    case powerLoss = "power-loss"
    /// A write can fail, and may be stored all the same.
    case ioErrors = "io-errors"
    /// The disk of a node's files can have no free space for a while.
    case fullDisk = "full-disk"
    /// A read of a node's files can fail.
    case readErrors = "read-errors"

    /// Those that a system must survive unless it says otherwise.
    static let usual: [Self] = [.processCrash, .powerLoss, .ioErrors]

    var isCrash: Bool { self == .processCrash || self == .powerLoss }
  }

  /// The rules by which the names of files reach the disk.
  public enum FileSystem: String, CaseIterable, Sendable {
    /// Changes of names survive in their order. A sync of a file saves its name, and a file that
    /// replaces another keeps its data.
    case ext4
    /// Only a sync of a folder saves its names, and no change waits for another.
    case posix
  }

  /// A number of nodes.
  public enum Bound: Hashable, Sendable, ExpressibleByIntegerLiteral {
    case count(Int)
    /// The scenario's `f`.
    case f
    case all

    public init(integerLiteral count: Int) { self = .count(count) }
  }

  /// The faulty nodes of a role beside which the system still makes progress. With more, it claims
  /// only to be safe.
  public struct Progress: Hashable, Sendable {
    /// The nodes that are dead or Byzantine, because a Byzantine node can act as if it were dead.
    public var dead: Bound
    /// The Byzantine ones among them.
    public var byzantine: Bound

    public init(dead: Bound = .all, byzantine: Bound = .all) {
      self.dead = dead
      self.byzantine = byzantine
    }
  }

  /// The faults of the nodes of one role. Byzantine and dead nodes together are at most as many as
  /// the larger bound.
  public struct Role: Hashable, Sendable {
    public var byzantine: Bound
    /// The nodes that may crash and never return.
    public var dead: Bound
    /// By default, progress is owed beside all the faulty nodes that the other bounds allow.
    public var progress = Progress()
    /// Whether nodes may crash and restart. By default, only with a store.
    public var recovers: Bool?
    /// The correct nodes that may be down or recovering at once. A further crash does not happen.
    public var down = Bound.all
    /// The fact by which a restarted node says that it has recovered; nil if it needs no time.
    public var recoveredBy: String?

    public init(byzantine: Bound = 0, dead: Bound = 0, recovers: Bool? = nil) {
      self.byzantine = byzantine
      self.dead = dead
      self.recovers = recovers
    }
  }

  /// It is always `connections` in a system that has messages for connection events.
  public var links = Links.fairLossy
  /// Whether every link keeps the order of its messages.
  public var isFIFO = false
  public var timing = Timing.partiallySynchronous
  /// The largest difference between a wall clock and the true time; `Ticks.never` for any.
  public var clockError = Ticks.never
  /// The replicas that f faults need. By default 3f + 1, or 2f + 1 if none may be Byzantine.
  public var resilience: Resilience?
  public var replicas: Role
  public var clients = Role(recovers: false)
  /// The further roles by their plural names. One that is not listed has the default ``Role``.
  /// A scenario can add its roles of servers, which ``replicas`` then does not count.
  public var others: [Named<Role>] = []
  public var storage = StorageFault.usual
  public var fileSystem = FileSystem.ext4
  private var hasCommittee = false

  /// Up to f of 3f + 1 replicas behave arbitrarily, as in PBFT.
  public static let byzantine = Self(replicas: Role(byzantine: .f, dead: .f))
  /// Up to f of 2f + 1 replicas crash, as in Paxos and Raft.
  public static let crash = Self(replicas: Role(dead: .f))
  /// Up to f replicas behave arbitrarily, and only the first 3f + 1 vote. So n can be large.
  public static let byzantineCommittee = Self(
    resilience: byzantine.sizeBound, replicas: byzantine.replicas, hasCommittee: true)

  /// Whether some replica may be Byzantine.
  public var isByzantine: Bool { replicas.byzantine != 0 }
}

// The sizes follow from the system's own model, of which a scenario changes only the resilience.
extension FaultModel {
  /// The number of replicas that vote. They have the lowest IDs.
  public func voters(replicas: Int, faults: Int) -> Int {
    hasCommittee ? min(replicas, sizeBound.minReplicas(faults: faults)) : replicas
  }

  /// The declared resilience, or its default.
  package var sizeBound: Resilience { resilience ?? defaultResilience }

  var defaultResilience: Resilience { Resilience(isByzantine ? 3 : 2, plus: 1) }

  func maxByzantine(faults: Int) -> Int { isByzantine ? faults : 0 }

  /// The smallest size at which any two quorums share a replica that is not Byzantine.
  func quorumSize(replicas: Int, faults: Int) -> Int {
    (voters(replicas: replicas, faults: faults) + maxByzantine(faults: faults)) / 2 + 1
  }
}

extension Schedule {
  /// Lets it run on changed code, which may lack some inputs and have others.
  ///
  /// The run must still be a real one, so no step may overtake such an input.
  package mutating func makeLenient(under model: FaultModel) {
    isLenient = true
    keepsOrderOfLinks = model.links == .reliable && model.isFIFO
    firesOverdueTimers = true
  }
}
