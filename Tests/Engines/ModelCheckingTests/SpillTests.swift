import NocturneClassics
import NocturneDeterminism
import Synchronization
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneModelChecking

@Suite("Spilling to disk")
struct SpillTests {
  /// Explores with a memory limit of `bytes`.
  static func explore<System: TransitionSystem>(
    _ system: System, _ properties: [StateProperty], _ options: SearchOptions, bytes: Int,
    to scratch: MemoryScratch = MemoryScratch()
  ) throws -> Exploration {
    var options = options
    options.spill = SpillOptions(scratch)
    options.limits.bytes = bytes
    return try ModelChecker(system).explore(properties, options)
  }

  @Test("The result is the same under any memory limit")
  func same() throws {
    let identities: [SearchOptions.StateComparison] = [.fingerprint64, .fingerprint128]
    let managers = TestScale.count(5, quick: 4)
    // With one manager fewer, there is a sixth of the states.
    let divisor = TestScale.count(1, quick: 6)
    for needed in [managers, managers - 1] {
      let system = TwoPhaseCommit(managers: managers, preparedNeeded: needed)
      for identity in TestScale.input(identities, quick: [identities[needed % 2]]) {
        var options = SearchOptions()
        options.stateComparison = identity
        let plain = try ModelChecker(system).explore(TwoPhaseCommit.checked, options)
        for (bytes, workers, round) in [
          (0, 1, 700), (50_000, 2, 64), (120_000, 1, 64), (90_000, 2, 300),
        ] {
          options.workers = TestPool(count: workers)
          options.round = round / divisor
          options.batch = 16
          let scratch = MemoryScratch()
          let spilled = try Self.explore(
            system, TwoPhaseCommit.checked, options, bytes: bytes / divisor, to: scratch)
          #expect(SystemSweep.summary(spilled) == SystemSweep.summary(plain))
          // Many keys were spilled, and the reported peak covers the data still on disk.
          let key = identity == .fingerprint64 ? 8 : 16
          #expect(spilled.counts.spilledBytes > key * spilled.counts.distinct / 2)
          #expect(scratch.bytes <= spilled.counts.spilledBytes)
        }
      }
    }
  }

  @Test("Symmetry reduction works with spilling")
  func symmetry() throws {
    let system = TwoPhaseCommit(managers: 7, isSymmetric: true)
    let plain = try ModelChecker(system).explore(TwoPhaseCommit.checked)
    var options = SearchOptions()
    options.round = 32
    let spilled = try Self.explore(system, TwoPhaseCommit.checked, options, bytes: 0)
    #expect(SystemSweep.summary(spilled) == SystemSweep.summary(plain))
    #expect(plain.counts.distinct < 1_000)
  }

  @Test("With enough memory nothing is written")
  func room() throws {
    let scratch = MemoryScratch()
    let result = try Self.explore(
      TwoPhaseCommit(managers: 5), [], SearchOptions(), bytes: 1 << 24, to: scratch)
    #expect(result.isComplete && result.counts.spilledBytes == 0 && scratch.names.isEmpty)
  }

  @Test("Disk use is reported during the search")
  func diskUse() throws {
    let reported = Mutex(0)
    var options = SearchOptions()
    options.limits.bytes = TestScale.count(100_000, quick: 16_000)
    options.round = 64
    options.spill = SpillOptions(MemoryScratch()) { bytes in
      reported.withLock { $0 = max($0, bytes) }
    }
    let result = try ModelChecker(TwoPhaseCommit(managers: TestScale.count(5, quick: 4))).explore(
      [], options)
    let peak = reported.withLock { $0 }
    #expect(peak > 8 * result.counts.distinct / 2 && peak <= result.counts.spilledBytes)
  }

  @Test("A full store, a lost block or a corrupt block ends the search")
  func failing() throws {
    let system = TwoPhaseCommit(managers: 4)
    var options = SearchOptions()
    options.round = 32
    let all = MemoryScratch()
    _ = try Self.explore(system, TwoPhaseCommit.checked, options, bytes: 10_000, to: all)
    for room in [0, 1, 5, 20, 100] {
      let scratch = MemoryScratch()
      scratch.room = room
      #expect(throws: ExplorationError.self, "\(room) blocks") {
        try Self.explore(system, [], options, bytes: 10_000, to: scratch)
      }
    }
    let corruptions: [@Sendable ([UInt8]) -> [UInt8]?] = [
      { _ in nil }, { _ in [] }, { $0.dropLast() }, { $0 + [0] },
      { bytes in
        var bytes = bytes
        if !bytes.isEmpty { bytes[bytes.count / 2] ^= 1 }
        return bytes
      },
    ]
    for (number, corrupt) in corruptions.enumerated() {
      for whole in [0, 1, 7, 50, 200] {
        let scratch = MemoryScratch(corrupt: corrupt)
        scratch.intactReads = whole
        #expect(throws: ExplorationError.self, "spoil \(number) after \(whole) blocks") {
          try Self.explore(system, [], options, bytes: 10_000, to: scratch)
        }
      }
    }
  }

  @Test("Options that do not support spilling are rejected")
  func refused() {
    for change: (inout SearchOptions) -> Void in [
      { $0.stateComparison = .exact }, { $0.usesPartialOrderReduction = true },
      { $0.checkpoints = CheckpointOptions(MemoryBlocks()) },
    ] {
      var options = SearchOptions()
      change(&options)
      #expect(throws: ExplorationError.self) {
        try Self.explore(TwoPhaseCommit(managers: 2), [], options, bytes: 0)
      }
    }
  }
}
