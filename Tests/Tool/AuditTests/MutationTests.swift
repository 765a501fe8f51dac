import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneAudit
@testable import NocturneBenchmarks
@testable import NocturneLedger

/// A ledger as the bodies of its records. Its files always have correct lengths and checksums.
private struct Bodies {
  var genesis: [UInt8]
  var segments: [[[UInt8]]]

  init(_ files: Files) throws {
    genesis = files[0].bytes
    segments = try files.dropFirst().map { file in
      var reader = CanonicalReader(file.bytes)
      var bodies: [[UInt8]] = []
      while reader.remaining > 0 {
        bodies.append(try reader.readLengthPrefixedBytes())
        _ = try reader.readRawBytes(8)
      }
      return bodies
    }
  }

  var places: [(segment: Int, record: Int)] {
    segments.indices.flatMap { segment in segments[segment].indices.map { (segment, $0) } }
  }

  var files: Files {
    [("genesis", genesis)]
      + segments.enumerated().map { number, bodies in
        (
          String("00000\(number + 1)".suffix(6)) + ".segment",
          bodies.flatMap { $0.canonicalBytes + Hashing.blake2b($0).bytes[..<8] }
        )
      }
  }

  /// Signs a new seal, as a Byzantine replica could.
  mutating func sealAgain(as sample: SampleLedger) {
    segments[segments.count - 1].removeLast()
    let records = segments.joined().reduce(Digest.zero) {
      Hashing.blake2b($0.bytes + Hashing.blake2b($1).bytes)
    }
    let script = sample.script
    let signer = sample.script.signers[0]
    let body = SealBody(slot: script.state.slot, records: records, replica: signer.replica)
    let signature = script.crypto.sign(body, Tag("seal"), with: signer.key)
    segments[segments.count - 1].append(SegmentRecord.seal(body, signature).canonicalBytes)
  }
}

/// Applies mutations to a small ledger that has every type of record.
private struct Mutator {
  let sample: SampleLedger
  let original: Bodies
  private(set) var count = 0

  init() throws {
    var sample = try SampleLedger(slots: 4)
    sample.resume(removing: [3])
    sample.appendRandomSlot()
    sample.appendSummary(interval: 1)
    sample.appendSummary(interval: 2)
    self.sample = sample
    original = try Bodies(sample.files)
    var resealed = original
    resealed.sealAgain(as: sample)
    try #require(try verdict(resealed.files) == "PASS" && original.segments.count > 1)
  }

  private mutating func expectFailure(_ files: Files, _ name: @autoclosure () -> String) throws {
    count += 1
    #expect(try audit(files).failure != nil, "\(name())")
  }

  /// Flips a bit in every `step`-th byte. The seal is signed again, so that it hides no gap in the
  /// other checks.
  mutating func flipBytes(step: Int) throws {
    for offset in stride(from: 0, to: original.genesis.count, by: step) {
      var bodies = original
      bodies.genesis[offset] ^= 1 << (count % 8)
      try expectFailure(bodies.files, "byte \(offset) of the genesis")
    }
    let places = original.places
    for (segment, record) in places {
      for offset in stride(
        from: count % step, to: original.segments[segment][record].count, by: step)
      {
        var bodies = original
        bodies.segments[segment][record][offset] ^= 1 << (count % 8)
        if (segment, record) != places[places.count - 1] { bodies.sealAgain(as: sample) }
        try expectFailure(bodies.files, "byte \(offset) of record \(record) of segment \(segment)")
      }
    }
  }

  /// Removes, duplicates and swaps records and segments, and cuts the ledger at each boundary.
  mutating func moveRecords(swapsAllPairs: Bool) throws {
    let places = original.places
    for (position, (segment, record)) in places.enumerated() {
      var missing = original
      var twice = original
      var cut = original
      twice.segments[segment].insert(missing.segments[segment].remove(at: record), at: record)
      cut.segments = cut.segments[..<segment] + [Array(cut.segments[segment][..<record])]
      cut.segments.removeAll(where: \.isEmpty)
      for (name, bodies) in [("missing", missing), ("twice", twice), ("cut", cut)] {
        try expectFailure(bodies.files, "record \(position) \(name)")
      }
      for other in places[(position + 1)...].prefix(swapsAllPairs ? .max : 1) {
        var swapped = original
        swapped.segments[segment][record] = original.segments[other.segment][other.record]
        swapped.segments[other.segment][other.record] = original.segments[segment][record]
        try expectFailure(swapped.files, "record \(position) swapped with \(other)")
      }
    }
    for segment in original.segments.indices {
      var twice = original
      var swapped = original
      var files = original.files
      twice.segments.insert(original.segments[segment], at: segment)
      swapped.segments.swapAt(segment, (segment + 1) % original.segments.count)
      files.remove(at: segment + 1)
      for files in [twice.files, swapped.files, files] {
        try expectFailure(files, "segment \(segment)")
      }
    }
  }

  /// Cuts the files and flips their bytes, lengths and checksums too, without any repair.
  mutating func damageFiles(step: Int) throws {
    let files = original.files
    for file in files.indices {
      for offset in stride(from: 0, to: files[file].bytes.count, by: step) {
        var cut = files
        var flipped = files
        cut[file].bytes.removeLast(offset + 1)
        flipped[file].bytes[offset] ^= 0x80
        try expectFailure(cut, "\(files[file].path) without \(offset + 1) bytes")
        try expectFailure(flipped, "byte \(offset) of \(files[file].path)")
      }
      var longer = files
      longer[file].bytes.append(0)
      try expectFailure(longer, "\(files[file].path) with one more byte")
    }
  }
}

@Suite("Mutations of a ledger")
struct MutationTests {
  @Test("A sample of the mutations fails the audit")
  func sample() throws {
    var mutator = try Mutator()
    try mutator.flipBytes(step: TestScale.count(47, quick: 251))
    try mutator.moveRecords(swapsAllPairs: false)
    try mutator.damageFiles(step: TestScale.count(301, quick: 1_501))
    #expect(mutator.count > TestScale.count(250, quick: 80))
  }
}

@Suite("Mutations of a ledger, in every byte", .slow)
struct MutationTestsSlow {
  @Test("Every mutation fails the audit")
  func all() throws {
    var mutator = try Mutator()
    try mutator.flipBytes(step: 1)
    try mutator.moveRecords(swapsAllPairs: true)
    #expect(mutator.count > 2_000)
    try mutator.damageFiles(step: 13)
  }
}
