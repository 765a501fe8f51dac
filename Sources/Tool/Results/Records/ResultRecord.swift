import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// The content of `record.bin` or a plan file. It includes the plan, so it is self-contained.
@Canonical
package struct ResultRecord: Canonical {
  @Canonical
  package indirect enum Content: Canonical {
    /// The planned cases. Once the run has ended, also the digests of the records that it wrote.
    case plan(cases: [String], results: [String]?)
    /// The report of one case.
    case result(RunReport)
    case shard(Shard)
    case hunt(HuntRecord)
  }

  /// What a file has turned out to be.
  package enum Reading {
    case record(ResultRecord, version: String)
    /// A format that is later than this program, or from a build between two releases.
    case unknownFormat(version: String)
    case damaged
  }

  package var content: Content
  package var plan: RunPlan

  private static let checksumLength = 32

  package init(content: Content, plan: RunPlan) {
    self.content = content
    self.plan = plan
  }

  /// A line with the format and the version, the record, and a checksum. Every later format must
  /// keep that line and that checksum.
  package var bytes: [UInt8] {
    let head = "nocturne record \(RecordFormat.current) \(ProductVersion.text)\n"
    let bytes = Array(head.utf8) + canonicalBytes
    return bytes + Hashing.blake2b(bytes).bytes
  }

  /// Reads a file of this version or of an earlier release.
  package static func read(_ bytes: [UInt8]) -> Reading {
    let line = bytes.prefix(80).prefix { $0 != UInt8(ascii: "\n") }
    let pattern = /nocturne record (\d{1,4})(?: ([0-9A-Za-z.+-]+))?/
    guard let head = String(decoding: line, as: UTF8.self).wholeMatch(of: pattern) else {
      return .damaged
    }
    let body = bytes.dropFirst(line.count + 1)
    guard let version = head.2.map(String.init) else {
      guard let format = RecordFormat.released.first(where: { $0.number == Int(head.1) }) else {
        return .damaged
      }
      return decode(format.convert(Array(body)), version: format.version)
    }
    let checksum = Hashing.blake2b(Array(bytes.dropLast(checksumLength))).bytes
    guard body.suffix(checksumLength).elementsEqual(checksum) else { return .damaged }
    let record = Array(body.dropLast(checksumLength))
    if Int(head.1) == RecordFormat.current { return decode(record, version: version) }
    return RecordFormat.released.first { $0.number == Int(head.1) }.map {
      decode($0.convert(record), version: version)
    } ?? .unknownFormat(version: version)
  }

  private static func decode(_ bytes: [UInt8]?, version: String) -> Reading {
    guard let bytes, let record = try? Self(canonicalBytes: bytes), record.isWellFormed else {
      return .damaged
    }
    return .record(record, version: version)
  }

  private var isWellFormed: Bool {
    guard plan.caseCount > 0, plan.outline.cases.isEmpty else { return false }
    return switch content {
    case .plan(let cases, _): cases.count == plan.caseCount
    case .shard(let shard): shard.matchesPlan(plan) && shard.sums.allSatisfy(\.isWellFormed)
    case .hunt(let hunt): hunt.part?.isInRange != false
    case .result(let report):
      report.cases.count == 1 && report.cases[0].measured.isWellFormed
        && (!report.isMet || report.runs == report.seeds.count)
    }
  }
}
