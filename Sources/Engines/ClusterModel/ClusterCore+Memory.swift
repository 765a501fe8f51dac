import Determinism

/// Saves and restores the interning tables, so that a resumed search assigns the same IDs.
extension ClusterCore {
  func encodeMemory() -> [UInt8] {
    locked {
      var writer = CanonicalWriter(capacity: 1 << 16)
      writer.encode(facts.exercised)
      facts.encode(into: &writer)
      writer.put(UInt32(inputs.count))
      for input in inputs.things { writer.put(bytes: input.bytes()) }
      writer.put(UInt32(seats.count))
      for seat in seats.things { writer.put(bytes: seat.bytes()) }
      writer.put(UInt32(locals.count))
      for local in locals {
        writer.put(local.seat)
        writer.encode(inbox(local.inbox))
      }
      for exchange in symmetry.exchanges {
        for map in [exchange.inputs, exchange.seats, exchange.told, exchange.facts] {
          writer.encode(map.pairs)
        }
      }
      return writer.bytes
    }
  }

  /// An estimate, from measurements. A snapshot takes 1.5 times its encoded size. Each move is
  /// stored twice: here and in a worker's cache.
  var memoryBytes: Int {
    locked {
      let others =
        results.count + sendings.count + uses.count + inboxes.count
        + symmetry.images.count * symmetry.permutations.all.count / 4
      return seats.canonicalBytes * 3 / 2 + locals.count * 256
        + moves.count * 2 * MemoryLayout<Move>.stride + others * 64
    }
  }

  func decodeMemory(_ bytes: [UInt8]) -> Bool {
    locked {
      var reader = CanonicalReader(bytes)
      do throws(CanonicalError) {
        return try takeMemory(from: &reader) && reader.remaining == 0
      } catch {
        return false
      }
    }
  }

  /// - Returns: Whether every local state received the ID that it had when saved.
  private func takeMemory(from reader: inout CanonicalReader) throws(CanonicalError) -> Bool {
    let exercised: [Bool] = try reader.decode()
    guard exercised.count == facts.exercised.count, try facts.decode(&reader) else { return false }
    facts.exercise(exercised)
    // Inputs and snapshots may get new IDs, because saved states do not refer to them directly.
    var (inputs, seats): ([UInt32], [UInt32]) = ([], [])
    for _ in 0..<(try reader.takeCount()) {
      var input = CanonicalReader(try reader.takeBytes())
      inputs.append(number(try Pending<N.S>(decoding: &input)))
    }
    for _ in 0..<(try reader.takeCount()) {
      var bytes = CanonicalReader(try reader.takeBytes())
      let seat = try Seat<N>(decoding: &bytes)
      guard Int(seat.place) < members.count, seat.timers.count == bounds.timerCounts.count else {
        return false
      }
      seats.append(number(seat))
    }
    for local in 0..<(try reader.takeCount()) {
      let seat = Int(try reader.take(UInt32.self))
      let inbox: [UInt32] = try reader.decode()
      guard seat < seats.count, inbox.allSatisfy({ Int($0) < inputs.count }) else { return false }
      let waiting = number(
        ofInbox: inbox.map { inputs[Int($0)] }, at: seatMarks[Int(seats[seat])].place)
      if number(seat: seats[seat], inbox: waiting) != local { return false }
    }
    let (told, states) = (0..<UInt32(facts.toldCount), 0..<UInt32(facts.keys.count))
    for number in symmetry.exchanges.indices {
      for (things, map) in [
        (inputs, \Exchange.inputs), (seats, \.seats), (Array(told), \.told),
        (Array(states), \.facts),
      ] {
        let pairs: [UInt32] = try reader.decode()
        for index in stride(from: 0, to: pairs.count - 1, by: 2) {
          let (one, other) = (Int(pairs[index]), Int(pairs[index + 1]))
          guard one < things.count, other < things.count,
            symmetry.exchanges[number][keyPath: map].pair(things[one], things[other])
          else { return false }
        }
      }
    }
    return true
  }
}
