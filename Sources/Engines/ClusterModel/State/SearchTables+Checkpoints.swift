import NocturneDeterminism

/// Saves and restores the interning tables, so that a resumed search assigns the same IDs.
extension SearchTables {
  func encode() -> [UInt8] {
    var writer = CanonicalWriter(capacity: 1 << 16)
    writer.encode(meter.record)
    typed.monitors.encode(into: &writer)
    writer.put(UInt32(inputs.encodings.count))
    for input in inputs.summaries { writer.put(raw: inputs.encodings[input.identity]) }
    typed.values.encodeSnapshots(into: &writer)
    writer.encode(inputs.summaries.map(\.deadline))
    writer.put(UInt32(locals.all.count))
    for local in locals.all {
      writer.put(local.snapshot)
      writer.encode(locals.inboxes[local.inbox])
    }
    writer.encode(environments.states.values)
    for swap in symmetry.swaps {
      for map in [swap.inputs, swap.snapshots, swap.factBatches, swap.monitorStates] {
        writer.encode(map.pairs)
      }
    }
    return writer.bytes
  }

  /// An estimate, from measurements. A snapshot takes 1.5 times its encoded size. Each move is
  /// stored twice: here and in a worker's cache.
  var memoryBytes: Int {
    let results = steps.results.count + steps.ranges.reduce(0) { $0 + $1.count }
    let caches = moves.relevantConditions.count + compound.cache.count
    let images = symmetry.localImages.count * symmetry.permutations.all.count / 4
    let others = results + caches + images + steps.sentMessages.count + locals.inboxes.count
    let encoded =
      typed.values.snapshotBytes + inputs.encodings.canonicalBytes + typed.monitors.canonicalBytes
    return encoded * 3 / 2 + environments.states.canonicalBytes / 4
      + environments.conditions.canonicalBytes + locals.all.count * 256
      + moves.all.count * 2 * MemoryLayout<Move>.stride + others * 64
      + (typed.stepMonitor?.memoryBytes ?? 0)
  }

  func restore(_ bytes: [UInt8]) -> Bool {
    var reader = CanonicalReader(bytes)
    return (try? read(from: &reader)) == true && reader.remaining == 0
  }

  /// - Returns: Whether every local state received the ID that it had when saved.
  private func read(from reader: inout CanonicalReader) throws(CanonicalError) -> Bool {
    meter.record = try reader.decode()
    // Inputs and snapshots may get new IDs, because saved states do not refer to them directly.
    guard try typed.monitors.decode(&reader),
      let (identities, snapshots) = try typed.values.decode(&reader)
    else { return false }
    let timed = zip(identities, try reader.decode() as [Deadline])
    guard timed.allSatisfy({ !self.inputs[$0].isMessage || $1 == Deadline() }) else { return false }
    let inputs = timed.map { self.inputs.timer($0, due: $1) }
    for local in 0..<(try reader.readElementCount()) {
      let snapshot = Int(try reader.take(UInt32.self))
      let inbox: [UInt32] = try reader.decode()
      guard snapshot < snapshots.count, inbox.allSatisfy({ Int($0) < inputs.count }) else {
        return false
      }
      let waiting = inbox.map { inputs[Int($0)] }
      if locals.intern(snapshot: snapshots[snapshot], inbox: waiting) != local { return false }
    }
    let saved: [Environment] = try reader.decode()
    let batches = 0..<UInt32(typed.monitors.batchCount)
    let states = 0..<UInt32(typed.monitors.summaries.count)
    for swap in symmetry.swaps.indices {
      for (ids, map) in [
        (inputs, \NodeSwap.inputs), (snapshots, \.snapshots), (Array(batches), \.factBatches),
        (Array(states), \.monitorStates),
      ] {
        let pairs: [UInt32] = try reader.decode()
        for index in stride(from: 0, to: pairs.count - 1, by: 2) {
          let first = Int(pairs[index])
          let second = Int(pairs[index + 1])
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
      if symmetry.intern(environment) != id { return false }
    }
    return true
  }
}
