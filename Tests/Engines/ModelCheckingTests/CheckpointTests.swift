import NocturneClassics
import NocturneDeterminism
import Synchronization
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneModelChecking

/// Keeps blocks in memory.
final class MemoryBlocks: BlockStore {
  let blocks = Mutex<[String: [UInt8]]>([:])
  /// The number of writes that will still succeed.
  let room = Mutex(Int.max)

  func write(_ bytes: [UInt8], to name: String) throws(BlockStoreError) {
    let isFull = room.withLock { room in
      room -= 1
      return room < 0
    }
    if isFull { throw .ioFailure(name: name, reason: "full") }
    blocks.withLock { $0[name] = bytes }
  }

  func read(_ name: String) throws(BlockStoreError) -> [UInt8] {
    guard let bytes = blocks.withLock({ $0[name] }) else { throw .missing(name) }
    return bytes
  }

  var names: [String] { blocks.withLock { $0.keys.sorted() } }
}

@Suite("Checkpoints")
struct CheckpointTests {
  /// Describes a result for comparison, without the frontier's memory use.
  static func summary(_ exploration: Exploration) -> String {
    var counts = exploration.counts
    counts.frontierBytes = 0
    return "\(counts) \(exploration.properties) \(String(describing: exploration.deadlock?.states))"
  }

  /// Explores, stopping and resuming after every `pause` states.
  static func explore<System: TransitionSystem>(
    _ system: System, _ properties: [StateProperty], _ options: SearchOptions, pause: Int
  ) throws -> (exploration: Exploration, pauses: Int) {
    let checker = ModelChecker(system)
    let store = MemoryBlocks()
    var options = options
    options.checkpoints = CheckpointOptions(store, every: max(1, pause / 3))
    options.limits.states = pause
    var result = try checker.explore(properties, options)
    var pauses = 0
    while result.limit == .states {
      pauses += 1
      options.limits.states += pause
      options.workers = pauses % 2 == 0 ? SingleWorker() : TestPool(count: 2)
      result = try checker.resume(from: store, properties, options)
    }
    return (result, pauses)
  }

  @Test("A resumed search gives the same result as an uninterrupted search")
  func same() throws {
    let managers = TestScale.count(5, quick: 4)
    for (number, identity) in [
      SearchOptions.StateComparison.fingerprint64, .fingerprint128, .exact,
    ]
    .enumerated() {
      var options = SearchOptions()
      options.stateComparison = identity
      options.round = TestScale.count(256, quick: 64)
      options.batch = 32
      for missing in TestScale.input([0, 1], quick: [number % 2]) {
        let system = TwoPhaseCommit(managers: managers, preparedNeeded: managers - missing)
        let plain = try ModelChecker(system).explore(TwoPhaseCommit.checked, options)
        let (resumed, pauses) = try Self.explore(
          system, TwoPhaseCommit.checked, options,
          pause: TestScale.count(1_500, quick: 250) + number)
        #expect(Self.summary(resumed) == Self.summary(plain) && pauses > 2)
      }
    }
  }

  @Test("Resuming also preserves the result under symmetry reduction")
  func reduced() throws {
    for seed in UInt64(1)...TestScale.count(30, quick: 10) {
      let program = RandomProgram(seed: seed, processes: 4, isSymmetric: seed % 2 == 0)
      var options = ReductionTests.options(symmetry: true)
      options.round = 4
      options.batch = 2
      let properties = RandomWalkTests.properties
      let plain = try ModelChecker(program).explore(properties, options)
      let (resumed, _) = try Self.explore(program, properties, options, pause: 7)
      #expect(Self.summary(resumed) == Self.summary(plain), "seed \(seed)")
    }
  }

  @Test("A search stopped by the depth limit resumes with a higher limit")
  func depth() throws {
    let store = MemoryBlocks()
    let checker = ModelChecker(Philosophers(seats: 6))
    let plain = try checker.explore()
    var options = SearchOptions()
    options.checkpoints = CheckpointOptions(store)
    for depth in 1...4 {
      options.limits.depth = depth
      let bounded =
        try depth == 1 ? checker.explore([], options) : checker.resume(from: store, [], options)
      #expect(bounded.limit == .depth && bounded.counts.depth == depth)
    }
    #expect(Self.summary(try checker.resume(from: store)) == Self.summary(plain))
  }

  @Test("Damaged checkpoints and checkpoints of other searches are rejected")
  func damage() throws {
    let store = MemoryBlocks()
    let checker = ModelChecker(TwoPhaseCommit(managers: 4))
    var options = SearchOptions()
    options.checkpoints = CheckpointOptions(store)
    options.limits.states = 500
    options.round = 64
    let properties = TwoPhaseCommit.checked
    _ = try checker.explore(properties, options)
    options.limits.states = .max
    options.checkpoints = nil
    for name in store.names {
      let whole = try store.read(name)
      if whole.isEmpty { continue }  // A segment without states.
      for index in stride(
        from: 0, to: whole.count, by: max(1, whole.count / TestScale.count(5, quick: 2)))
      {
        var corrupted = whole
        corrupted[index] ^= 0x40
        try store.write(corrupted, to: name)
        #expect(throws: ExplorationError.self, "\(name), byte \(index)") {
          try checker.resume(from: store, properties, options)
        }
      }
      try store.write(Array(whole.dropLast()), to: name)
      #expect(throws: ExplorationError.self, "\(name)") {
        try checker.resume(from: store, properties, options)
      }
      try store.write(whole, to: name)
    }
    #expect(throws: ExplorationError.checkpoint(.mismatch(subject: ""))) {
      try checker.resume(from: store, [], options)
    }
    #expect(throws: ExplorationError.checkpoint(.mismatch(subject: ""))) {
      try ModelChecker(TwoPhaseCommit(managers: 3)).resume(from: store, properties, options)
    }
    #expect(throws: ExplorationError.checkpoint(.store(.missing("head")))) {
      try checker.resume(from: MemoryBlocks(), properties, options)
    }
    options.stateComparison = .exact
    #expect(throws: ExplorationError.checkpoint(.mismatch(subject: ""))) {
      try checker.resume(from: store, properties, options)
    }
    options.stateComparison = .fingerprint64
    options.subject = "something else"
    #expect(throws: ExplorationError.checkpoint(.mismatch(subject: ""))) {
      try checker.resume(from: store, properties, options)
    }
    options.subject = ""
    // This system has the same action names but different steps.
    #expect(throws: ExplorationError.checkpoint(.mismatch(subject: ""))) {
      try ModelChecker(TwoPhaseCommit(managers: 4, preparedNeeded: 0))
        .resume(from: store, properties, options)
    }
    #expect(try checker.resume(from: store, properties, options).isComplete)
  }

  @Test("A full store ends the search, and leaves the previous checkpoint intact")
  func full() throws {
    let store = MemoryBlocks()
    let checker = ModelChecker(TwoPhaseCommit(managers: 5))
    var options = SearchOptions()
    options.checkpoints = CheckpointOptions(store, every: 1_000)
    options.round = 128
    store.room.withLock { $0 = 400 }
    #expect(throws: ExplorationError.self) { try checker.explore([], options) }
    options.checkpoints = nil
    #expect(
      Self.summary(try checker.resume(from: store, [], options))
        == Self.summary(try checker.explore([], options)))
  }

  /// A store that refuses further writes simulates a killed process.
  @Test("A search can be resumed after being killed at any point of a save")
  func killed() throws {
    for identity in TestScale.sample(
      [SearchOptions.StateComparison.fingerprint64, .exact], quick: 1)
    {
      let checker = ModelChecker(TwoPhaseCommit(managers: 4))
      var options = SearchOptions()
      options.stateComparison = identity
      options.round = 64
      let plain = Self.summary(try checker.explore(TwoPhaseCommit.checked, options))
      var resumed = 0
      let step = TestScale.count(7, quick: 29)
      for blocks in stride(from: 60, to: 380, by: step) {
        let store = MemoryBlocks()
        options.checkpoints = CheckpointOptions(store, every: 300)
        store.room.withLock { $0 = blocks }
        _ = try? checker.explore(TwoPhaseCommit.checked, options)
        store.room.withLock { $0 = .max }
        guard store.names.contains("head") else { continue }
        resumed += 1
        let result = try checker.resume(from: store, TwoPhaseCommit.checked, options)
        #expect(Self.summary(result) == plain, "\(blocks) blocks")
      }
      #expect(resumed * step > 210)
    }
  }
}

extension CheckpointOptions {
  /// Saves after every `every` new states.
  init(_ store: any BlockStore, every: Int = 10_000_000) {
    self.init(store, isDue: { $0 >= every })
  }
}
