public import ModelChecking
import TemporalLogic

/// Compares three formalisations of L1, "every submitted command is eventually final".
///
/// A port of `Fairness.tla`, without the formula `L1_pub_tla`, which TLC rejects. Claims NOC-046,
/// NOC-047, NOC-122 and NOC-126; flaw FN-02 (see `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, invariant L1.
@frozen
public struct LivenessFormulas: CompiledModel {
  /// The system on which the formulas are evaluated.
  public enum Variant: String, CaseIterable, Sendable {
    /// Commands are submitted but never finalised.
    case neverFinalises
    /// A command is finalised unless a conflicting command is final. No command is discarded.
    case published
    /// A command is discarded if a conflicting command is final.
    case repaired
    /// A planted bug: a command can be finalised or discarded regardless of earlier outcomes.
    case unguarded
  }

  /// The number of commands, from 2 to 4.
  public let commands: Int
  /// Whether the commands conflict, so that at most one may become final.
  public let commandsConflict: Bool
  public let variant: Variant
  public let fairness: [ActionFairness]

  public init(
    commands: Int = 2, commandsConflict: Bool = true, variant: Variant = .repaired,
    isFair: Bool = true
  ) {
    precondition((2...4).contains(commands), "\(commands) commands")
    (self.commands, self.commandsConflict, self.variant) = (commands, commandsConflict, variant)
    let perCommand = (0..<commands).flatMap { command in
      [
        ActionFairness(.weak("WF Finalise(m\(command + 1))"), actions: [2 + 3 * command]),
        ActionFairness(.weak("WF Discard(m\(command + 1))"), actions: [3 + 3 * command]),
      ]
    }
    fairness = isFair ? [ActionFairness(.weak("WF Pass"), actions: [0])] + perCommand : []
  }

  // State layout: four 8-bit sets of commands: submitting, submitted, final, discarded.
  @inlinable public var width: Int { 1 }
  public var actions: [String] {
    ["Pass"]
      + (1...commands).flatMap { ["Submit(m\($0))", "Finalise(m\($0))", "Discard(m\($0))"] }
  }
  public var propositions: [String] {
    ["rivalsApart", "outcomesApart", "severalFinal"]
      + ["submitting", "submitted", "final", "discarded"].flatMap { name in
        (1...commands).map { "\(name)\($0)" }
      }
  }
  public var mayTerminate: Bool { true }

  public var properties: [ModelProperty] {
    func forAllCommands(_ formula: (Int) -> String) -> String {
      (1...commands).map { "(" + formula($0) + ")" }.joined(separator: " & ")
    }
    return [
      ModelProperty(
        "S1", .always, "rivalsApart", about: "no two conflicting commands are final",
        tla: "Fairness!S1"),
      ModelProperty(
        "OutcomeUnique", .always, "outcomesApart", about: "nothing is both final and discarded",
        tla: "Fairness!OutcomeUnique"),
      ModelProperty(
        "BothFinal", .sometimes, "severalFinal", about: "two commands can be final",
        tla: "Fairness!NeverBothFinal"),
      ModelProperty(
        "L1pubTransient", .temporal, forAllCommands { "G F (submitting\($0) -> final\($0))" },
        about: "infinitely often, a command submitted in this very step is final",
        tla: "Fairness!L1_pub_transient"),
      ModelProperty(
        "L1pubLatched", .temporal, forAllCommands { "G F (submitted\($0) -> final\($0))" },
        about: "infinitely often, a command that was ever submitted is final",
        tla: "Fairness!L1_pub_latched"),
      ModelProperty(
        "L1", .temporal, forAllCommands { "G (submitted\($0) -> F (final\($0) | discarded\($0)))" },
        about: "every submitted command is eventually final or discarded", tla: "Fairness!L1"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0]) }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let (submitted, final, discarded) = (row[0] >> 8 & 255, row[0] >> 16 & 255, row[0] >> 24)
    let conflictsWithFinal = commandsConflict && final != 0
    let isGuarded = variant != .unguarded
    if row[0] & 255 != 0 { buffer.emit(0, copying: row) { $0[0] &= ~255 } }
    for command in 0..<UInt32(commands) {
      let bit: UInt32 = 1 << command
      let action = 1 + 3 * Int(command)
      let isSettled = (final | discarded) & bit != 0
      if !isSettled {
        buffer.emit(action, copying: row) { $0[0] = $0[0] & ~255 | bit | bit << 8 }
      }
      if submitted & bit == 0 { continue }
      if variant != .neverFinalises, !isGuarded || !isSettled && !conflictsWithFinal {
        buffer.emit(action + 1, copying: row) { $0[0] = $0[0] & ~255 | bit << 16 }
      }
      if variant == .repaired || variant == .unguarded, conflictsWithFinal, !isGuarded || !isSettled
      {
        buffer.emit(action + 2, copying: row) { $0[0] = $0[0] & ~255 | bit << 24 }
      }
    }
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let (final, discarded) = (row[0] >> 16 & 255, row[0] >> 24)
    let isSeveral = final.nonzeroBitCount > 1
    var letter: UInt64 = (commandsConflict && isSeveral ? 0 : 1) | (isSeveral ? 4 : 0)
    if final & discarded == 0 { letter |= 2 }
    for part in 0..<4 {
      letter |= UInt64(row[0] >> UInt32(8 * part) & 255) << UInt64(3 + commands * part)
    }
    return letter
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let names = TLASyntax.numberedNames("m", commands)
    return ["submitting", "submitted", "final", "discarded"].enumerated().map { part, name in
      ModelVariable(name, TLASyntax.formatSet(row[0] >> UInt32(8 * part), of: names))
    }
  }
}
