import Catalog
import Classics
import Commands
import Determinism
import Diagnostics
import NocturneLedger
import PBFT
import Registration
import Scenarios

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
      let file = ScenarioFile.load(text, systems: Systems.schemas(Systems.all))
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
    LogicTargets.formula,
    LogicTargets.automaton,
    LogicTargets.properties,
  ]

  /// The target named on the command line. It is global, because a C callback cannot capture it.
  static let chosen = all.first { CommandLine.arguments.dropFirst().first == $0.name }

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
