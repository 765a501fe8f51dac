import Determinism

/// Saves and restores the interning tables, so that a resumed search assigns the same IDs.
extension ClusterCore {
  func encodeTables() -> [UInt8] {
    withLock {
      var writer = CanonicalWriter(capacity: 1 << 16)
      writer.encode(monitors.exercised)
      writer.encode(record)
      monitors.encode(into: &writer)
      writer.put(UInt32(inputs.count))
      for input in inputs.values { writer.encode(input) }
      writer.put(UInt32(snapshots.count))
      for snapshot in snapshots.values { writer.encode(snapshot) }
      writer.put(UInt32(locals.count))
      for local in locals {
        writer.put(local.snapshot)
        writer.encode(inboxes[local.inbox])
      }
      writer.encode(environments.states.values)
      for swap in symmetry.swaps {
        for map in [swap.inputs, swap.snapshots, swap.factBatches, swap.monitorStates] {
          writer.encode(map.pairs)
        }
      }
      return writer.bytes
    }
  }

  /// An estimate, from measurements. A snapshot takes 1.5 times its encoded size. Each move is
  /// stored twice: here and in a worker's cache.
  var memoryBytes: Int {
    withLock {
      let others =
        results.count + sentMessages.count + inboxes.count + resultCache.reduce(0) { $0 + $1.count }
        + environments.relevantConditions.count + compoundMoveCache.count
        + symmetry.images.count * symmetry.permutations.all.count / 4
      let encoded = snapshots.canonicalBytes + inputs.canonicalBytes + monitors.canonicalBytes
      return encoded * 3 / 2 + environments.states.canonicalBytes / 4
        + environments.conditions.canonicalBytes + locals.count * 256
        + moves.count * 2 * MemoryLayout<Move>.stride + others * 64
        + (stepMonitor?.memoryBytes ?? 0)
    }
  }

  func restoreTables(_ bytes: [UInt8]) -> Bool {
    withLock {
      var reader = CanonicalReader(bytes)
      return (try? readTables(from: &reader)) == true && reader.remaining == 0
    }
  }

  /// - Returns: Whether every local state received the ID that it had when saved.
  private func readTables(from reader: inout CanonicalReader) throws(CanonicalError) -> Bool {
    let exercised: [Bool] = try reader.decode()
    record = try reader.decode()
    guard exercised.count == monitors.exercised.count, try monitors.decode(&reader) else {
      return false
    }
    monitors.exercised = exercised
    // Inputs and snapshots may get new IDs, because saved states do not refer to them directly.
    var (inputs, snapshots): ([UInt32], [UInt32]) = ([], [])
    for _ in 0..<(try reader.readElementCount()) {
      inputs.append(intern(try PendingInput<N.S>(decoding: &reader)))
    }
    for _ in 0..<(try reader.readElementCount()) {
      let snapshot = try NodeSnapshot<N>(decoding: &reader)
      guard Int(snapshot.nodeIndex) < nodes.count,
        snapshot.timerBudgets.count == bounds.timerBudgets.count
      else {
        return false
      }
      snapshots.append(intern(snapshot))
    }
    for local in 0..<(try reader.readElementCount()) {
      let snapshot = Int(try reader.take(UInt32.self))
      let inbox: [UInt32] = try reader.decode()
      guard snapshot < snapshots.count, inbox.allSatisfy({ Int($0) < inputs.count }) else {
        return false
      }
      let waiting = internInbox(
        inbox.map { inputs[Int($0)] }, at: snapshotSummaries[Int(snapshots[snapshot])].nodeIndex)
      if internLocalState(snapshot: snapshots[snapshot], inbox: waiting) != local { return false }
    }
    let saved: [Environment] = try reader.decode()
    let (batches, states) = (0..<UInt32(monitors.batchCount), 0..<UInt32(monitors.keys.count))
    for swap in symmetry.swaps.indices {
      for (ids, map) in [
        (inputs, \NodeSwap.inputs), (snapshots, \.snapshots), (Array(batches), \.factBatches),
        (Array(states), \.monitorStates),
      ] {
        let pairs: [UInt32] = try reader.decode()
        for index in stride(from: 0, to: pairs.count - 1, by: 2) {
          let (first, second) = (Int(pairs[index]), Int(pairs[index + 1]))
          guard first < ids.count, second < ids.count,
            symmetry.swaps[swap][keyPath: map].insertPair(ids[first], ids[second])
          else { return false }
        }
      }
    }
    // These come last, because their symmetry check needs the swapped inputs.
    for (id, var environment) in saved.enumerated() {
      guard environment.knowledge.allSatisfy({ Int($0) < inputs.count }) else { return false }
      environment.knowledge = environment.knowledge.map { inputs[Int($0)] }
      if internEnvironment(environment) != id { return false }
    }
    return true
  }
}
