import NocturneKit

/// A format in which a release has written its records. It converts them into today's.
///
/// To change a stored type, raise ``current`` and update ``currentLayout``. If a release has
/// written the previous format, add it to ``released`` with the definitions that it had.
struct RecordFormat: Sendable {
  typealias Value = RecordLayout.Value

  let number: Int
  /// The release that has written it.
  let version: String
  /// The definitions that differ from those of the next format.
  let differences: String
  /// What today's reports show, and this format lacks.
  let lacks: String
  /// Moves the fields that have another name or place today.
  var upgrade: @Sendable (_ type: Substring, _ fields: inout [String: Value]) -> Void = { _, _ in }

  static let current = 16

  /// The formats of earlier releases, the latest first.
  static let released = [
    RecordFormat(
      number: 15, version: "0.3.0", differences: layout15,
      lacks: "the stake, which patterns never matched, or the message and the line of a trap"),
    RecordFormat(
      number: 12, version: "0.2.0", differences: layout12,
      lacks: "whether only safety was checked, or the setup and the parts of a run"),
    RecordFormat(
      number: 11, version: "0.1.0", differences: layout11,
      lacks: "whether only safety was checked, the setup and the parts of a run, "
        + "which calls a program's machine lacked, "
        + "or how many runs of a hunt used a smaller scenario",
      upgrade: { type, fields in
        if type == "HuntReport" { upgradeHunt(&fields) }
        if type == "Shard" { upgradeShard(&fields) }
      }),
  ]

  /// Converts the bytes of a record in this format to those of today's; nil if they are no record.
  func convert(_ bytes: [UInt8]) -> [UInt8]? {
    let later = Self.released.filter { $0.number >= number }
    let layout = RecordLayout(
      ([Self.currentLayout] + later.map(\.differences)).joined(separator: "\n"))
    var reader = CanonicalReader(bytes)
    let record = try? layout.read("ResultRecord", from: &reader) { type, fields in
      for format in later.reversed() { format.upgrade(type, &fields) }
    }
    guard let record, reader.remaining == 0 else { return nil }
    var writer = CanonicalWriter()
    RecordLayout(Self.currentLayout).write(record, as: "ResultRecord", into: &writer)
    return writer.bytes
  }

  /// Format 11 has no symptoms, and says only through the files of `--bugs` which bugs are known.
  private static func upgradeHunt(_ report: inout [String: Value]) {
    report["safetyRuns"] = report["reducedRuns"]
    var files = report["bugFiles"]?.elements ?? []
    var bugs = report["violations"]?.elements ?? []
    for index in bugs.indices { bugs[index]["symptom"] = bugs[index] }
    for (index, file) in files.enumerated() {
      let own = bugs.indices.filter { bugs[$0]["file"]?.elements.first == file["path"] }
      let alike = bugs.indices.filter {
        bugs[$0]["file"] == .list([]) && bugs[$0]["lastingSignature"] == file["signature"]
          && bugs[$0]["property"] == file["property"] && bugs[$0]["needs"] == file["needs"]
      }
      let found = own.isEmpty ? alike : own
      for each in found where file["isKnown"] == Value(true) { bugs[each]["isKnown"] = Value(true) }
      var bug = file
      bug["verdict"] = Value(Verdict.violated)
      bug["signature"] = .list([file["signature"]].compactMap(\.self).filter { $0 != Value("") })
      bug["symptom"] = bug
      files[index]["bug"] = found.first.map { bugs[$0] } ?? bug
      files[index]["hasFailed"] = Value(!own.isEmpty && file["isKnown"] == Value(false))
    }
    report["bugFiles"] = .list(files)
    report["violations"] = .list(bugs)
  }

  /// Format 11 says only through its seeds that a shard has failed.
  private static func upgradeShard(_ shard: inout [String: Value]) {
    let hasFailed = shard["sums"]?.elements.contains { sum in
      let excused = sum["excusedSeeds"]?.elements ?? []
      let unmet = (sum["seeds"]?.elements ?? []).filter { $0["isMet"] == Value(false) }
        .compactMap { $0["seed"] }.filter { !excused.contains($0) }
      let failed = (sum["tallies"]?.elements ?? []).filter {
        [Value(Verdict.violated), Value(Verdict.presumablyViolated)].contains(
          $0["result"]?["verdict"])
      }
      return failed.contains { $0["seed"].map(unmet.contains) == true }
        || sum["traps"]?.elements.contains { $0["child"] == .list([]) } == true
        || sum["agreesWithRealSignatures"] == .list([Value(false)])
    }
    if hasFailed == true { shard["failure"] = .list([Value("One of its seeds has failed.")]) }
  }
}
