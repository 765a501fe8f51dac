import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import Synchronization

/// The tables that all workers of a search share. Each is built on those before it.
final class SearchTables: StepTableUser {
  let steps: StepTable
  let typed: TypedCode
  let symmetry: SymmetryCheck
  let moves: MoveTable
  let compound: CompoundMoves
  var environments: Environments { symmetry.environments }

  init(_ steps: StepTable, _ typed: TypedCode, _ permutations: Permutations) {
    self.steps = steps
    self.typed = typed
    symmetry = SymmetryCheck(steps, typed, permutations)
    moves = MoveTable(symmetry)
    compound = CompoundMoves(moves)
    let adversary = rules.bounds.adversary
    if !adversary.nodes.isEmpty, !adversary.isActive { meter.reach(ReachedLimit(.perTypeViewSlot)) }
  }

  /// For each property over emitted facts, whether any of those facts occurred (a vacuity check).
  var exercised: [Bool] {
    typed.stepMonitor.map { [$0.result.matched > 0] } ?? typed.monitors.exercised
  }

  /// Advances the clock, or adds the move's messages to the adversary's knowledge.
  func environment(after move: Move, in id: UInt32) -> UInt32 {
    var environment = environments.states[id]
    if move.kind == .tick {
      environment.time.tick += 1
      return symmetry.intern(environment)
    }
    if move.leavesGrid { environment.time.isOffGrid = true }
    for input in steps.overheard[move.overheard] where !environment.knowledge.contains(input) {
      environment.knowledge.append(input)
    }
    return environments.learn(symmetry.intern(environment), after: id)
  }

  func refresh(_ cache: inout WorkerCache) {
    cache.localKeys.catchUp(with: locals.keys)
    cache.localLetters.catchUp(with: locals.letters)
    typed.copyMonitorStates(&cache)
    cache.moves.catchUp(with: moves.all)
    cache.sentMessages.catchUp(with: steps.sentMessages)
    for id in cache.ticks.count..<environments.conditionIDs.count {
      cache.environmentKeys.append(environments.states.keys[id])
      cache.conditionIDs.append(environments.conditionIDs[id])
      cache.ticks.append(environments.states[UInt32(id)].time.tick)
    }
  }
}

/// Guards the shared tables. Workers cache the results, so calls are rare and one lock is enough.
final class LockedTables: @unchecked Sendable {
  // Sendable is unchecked because this lock guards all mutable state.
  private let lock = Mutex(())
  private let tables: SearchTables

  init(_ tables: SearchTables) { self.tables = tables }

  /// Runs `body` under the lock, which is not recursive.
  func callAsFunction<Result>(_ body: (SearchTables) -> Result) -> Result {
    lock.withLock { _ in body(tables) }
  }

  // These two are cache misses in the search's inner loop, which must stay small.

  @inline(never)
  func addInput(_ input: UInt32, to local: UInt32) -> UInt32 {
    self { $0.locals.addInput(input, to: local) }
  }

  @inline(never)
  func observeFacts(_ factBatch: UInt32, in state: UInt32) -> UInt32 {
    self { $0.symmetry.observeFacts(factBatch, in: state) }
  }
}

/// One worker's copy of the shared tables, indexed by ID. Reading it needs no lock.
struct WorkerCache: Sendable {
  var localKeys: [Fingerprint128] = []
  var localLetters: [UInt64] = []
  var monitorKeys: [Fingerprint128] = []
  var monitorSummaries: [MonitorSummary] = []
  var environmentKeys: [Fingerprint128] = []
  var conditionIDs: [UInt32] = []
  /// The clock's reading in each environment.
  var ticks: [UInt32] = []
  var moves: [Move] = []
  var sentMessages: [SentMessage] = []
}

extension Array {
  /// Copies the new entries of a table that only grows.
  mutating func catchUp(with all: Self) {
    if count < all.count { self += all[count...] }
  }
}
