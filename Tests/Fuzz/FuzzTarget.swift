import NocturneAudit
import NocturneCatalog
import NocturneClassics
import NocturneCommands
import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics
import NocturneLinearizability
import NocturneLedger
import NocturnePBFT
import NocturneRegistration
import NocturneScenarios

@testable import NocturneBenchmarks

/// A parser under test. For any bytes, it must return a value or an error.
struct FuzzTarget: Sendable {
  let name: String
  /// Parses the bytes, and traps if an invariant fails.
  let run: @Sendable ([UInt8]) -> Void

  static let all: [FuzzTarget] = [
    FuzzTarget(name: "canonical") { bytes in
      // The first byte chooses the type to decode.
      guard let choice = bytes.first else { return }
      let rest = Array(bytes.dropFirst())
      switch choice % 12 {
      case 0: roundTrip(ThreePhaseMessage.self, rest)
      case 1: roundTrip([UInt8?].self, rest)
      case 2: roundTrip([[UInt64]].self, rest)
      case 3: roundTrip(Bool??.self, rest)
      case 4: roundTrip(NodeSet.self, rest)
      case 5: roundTrip(Genesis.self, rest)
      case 6: roundTrip(Batch<Ledger>.self, rest)
      case 7: roundTrip(SlotRecord<Ledger>.self, rest)
      case 8: roundTrip(LedgerRecord.self, rest)
      case 9, 10: roundTrip(LedgerMessage.self, rest)
      default: roundTrip([[[UInt16]?]].self, rest)
      }
    },
    FuzzTarget(name: "scenario") { bytes in
      let text = SourceText(name: "fuzz.yaml", bytes: bytes)
      let file = ScenarioFile.load(text, systems: Systems.all.schemas)
      precondition(file.cases.isEmpty == file.diagnostics.hasErrors, "neither cases nor an error")
      precondition(!file.diagnostics.hasErrors || !file.diagnostics.rendered.isEmpty)
    },
    FuzzTarget(name: "command-line") { bytes in
      let text = String(decoding: bytes, as: UTF8.self)
      let words = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
      do throws(ArgumentParser.Failure) {
        _ = try ArgumentParser.parse(words, for: Program(systems: Systems.all, models: Models.all))
      } catch {
        precondition(!error.diagnostics.isEmpty, "rejected without a diagnostic")
      }
    },
    FuzzTarget(name: "audit", run: auditEditedLedger),
    FuzzTarget(name: "history") { bytes in
      let initial = RegisterModel.Value(edn: String(decoding: bytes.suffix(8), as: UTF8.self))
      for hasKeys in [false, true] {
        let file = HistoryFile(
          name: "fuzz.edn", bytes: bytes, hasKeys: hasKeys, initial: initial ?? .empty)
        _ = file.error?.description
        _ = file.check(limit: 100_000)?.conflict?.timeline(client: "process", unit: "line")
      }
    },
    LogicTargets.formula,
    LogicTargets.properties,
    .specification,
    .wire,
  ]

  /// The target named on the command line. It is global, because a C callback cannot capture it.
  static let chosen = all.first { CommandLine.arguments.dropFirst().first == $0.name }

  /// A valid ledger of one slot with two commands.
  private static let ledger: [(path: String, bytes: [UInt8])] = {
    var configuration = LedgerConfiguration()
    configuration.parameters.lanes = 2
    configuration.workload.lanes = 2
    guard var ledger = try? ScriptedLedger(configuration) else { preconditionFailure("no ledger") }
    ledger.appendFullSlot()
    ledger.seal()
    return ledger.writer.files
  }()

  /// Reads the bytes as edits (record, two bytes of offset, value), and repairs the checksums.
  @Sendable
  private static func auditEditedLedger(_ bytes: [UInt8]) {
    var reader = CanonicalReader(ledger[1].bytes)
    var bodies = [ledger[0].bytes]
    while let body = try? reader.readLengthPrefixedBytes(), (try? reader.readRawBytes(8)) != nil {
      bodies.append(body)
    }
    let original = bodies
    for edit in stride(from: 0, to: bytes.count - 3, by: 4) {
      let record = Int(bytes[edit]) % bodies.count
      let offset = (Int(bytes[edit + 1]) << 8 | Int(bytes[edit + 2])) % bodies[record].count
      bodies[record][offset] = bytes[edit + 3]
    }
    let segment = bodies[1...].flatMap { $0.canonicalBytes + Hashing.blake2b($0).bytes[..<8] }
    let files = LedgerFiles([(ledger[0].path, bodies[0]), (ledger[1].path, segment)])
    let report = try? files.audit(workers: SingleWorker())
    precondition((report?.failure == nil) == (bodies == original), "a wrong verdict")
  }

  /// Checks that decoded bytes encode to the same bytes, and decode again to the same value.
  private static func roundTrip<Value: Canonical>(_ type: Value.Type, _ bytes: [UInt8]) {
    guard let value = try? Value(canonicalBytes: bytes) else { return }
    let encoded = value.canonicalBytes
    precondition(encoded == bytes, "\(type) reads other bytes than it writes")
    guard let again = try? Value(canonicalBytes: encoded) else {
      preconditionFailure("\(type) refuses what it wrote")
    }
    precondition(again == value, "\(type) reads another value than it wrote")
  }
}
