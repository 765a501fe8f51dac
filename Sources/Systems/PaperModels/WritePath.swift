public import ModelChecking
import TemporalLogic

/// The order in which a gateway validates, persists, signs and broadcasts a command. The model
/// checks whether a crash can leave a record unsigned or never broadcast.
///
/// A port of `WritePath.tla`. Claims NOC-023, NOC-038 and NOC-089; flaw FN-11 (see
/// `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, §8.1 and appendix B.
@frozen
public struct WritePath: CompiledModel {
  /// The order of the steps, and the recovery after a crash.
  public enum Variant: String, CaseIterable, Sendable {
    /// §8.1: validate, persist, sign, broadcast. A crash can leave a record unsigned for ever.
    case published
    /// Validate, sign, persist, broadcast. A crash can lose the broadcast.
    case appendixB
    /// Consensus certifies a record before it is stored. After a crash, the gateway confirms and
    /// broadcasts all stored records that are certified.
    case repaired
    /// The published order, but recovery signs every unsigned record in the store.
    case signOnRestart
    /// Validate, broadcast, persist, sign.
    case broadcastFirst
  }

  /// A stage in the processing of a command.
  @usableFromInline
  enum CommandStage: Int, CaseIterable, Sendable {
    case validate, order, persist, sign, broadcast
  }

  /// The number of commands that clients submit, from 1 to 4.
  public let commands: Int
  /// The number of records that an attacker writes directly to the store, from 0 to 4.
  public let forgeries: Int
  /// The maximum number of gateway crashes, from 0 to 7.
  public let maxCrashes: Int
  public let variant: Variant
  public let fairness: [ActionFairness]
  @usableFromInline let steps: [CommandStage]

  public init(
    commands: Int = 3, forgeries: Int = 1, maxCrashes: Int = 2, variant: Variant = .repaired
  ) {
    precondition(
      (1...4).contains(commands) && (0...4).contains(forgeries) && (0...7).contains(maxCrashes),
      "\(commands) commands, \(forgeries) forgeries, \(maxCrashes) crashes")
    (self.commands, self.forgeries) = (commands, forgeries)
    (self.maxCrashes, self.variant) = (maxCrashes, variant)
    steps =
      switch variant {
      case .published, .signOnRestart: [.validate, .persist, .sign, .broadcast]
      case .appendixB: [.validate, .sign, .persist, .broadcast]
      case .repaired: [.validate, .order, .persist, .sign, .broadcast]
      case .broadcastFirst: [.validate, .broadcast, .persist, .sign]
      }
    let ofCommands = 5 * commands
    fairness =
      [ActionFairness(.weak("WF Restart"), actions: [ofCommands + forgeries + 1])]
      + (0..<commands).map { command in
        ActionFairness(
          .weak("WF Proceed(c\(command + 1))"), actions: (0..<5).map { 5 * command + $0 })
      }
  }

  // State layout:
  // - Word 0, 8 bits per command: the number of completed steps (3 bits), then the flags committed,
  //   signed, anchored and shown.
  // - Word 1: 4 bits per forgery (committed, signed, 2 unused), whether the gateway is up (bit 16),
  //   and the crashes left.
  @inlinable public var width: Int { 2 }
  public var actions: [String] {
    (1...commands).flatMap { command in
      ["Validate", "Order", "Persist", "Sign", "Broadcast"].map { "\($0)(c\(command))" }
    } + (0..<forgeries).map { "Forge(x\($0 + 1))" } + ["Crash", "Restart"]
  }
  public var propositions: [String] {
    [
      "verifiable", "shownVerifiable", "shownCommitted", "authentic", "shownAnchored",
      "allShownAfterCrashes", "forgedAndShown",
    ] + (1...commands).map { "committed\($0)" } + (1...commands).map { "shown\($0)" }
  }
  public var mayTerminate: Bool { true }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "Verifiable", .always, "verifiable",
        about: "every committed record is signed, unless it is in progress",
        tla: "WritePath!Verifiable"),
      ModelProperty(
        "ShownVerifiable", .always, "shownVerifiable", about: "every visible record is signed",
        tla: "WritePath!ShownVerifiable"),
      ModelProperty(
        "S2", .always, "shownCommitted", about: "every visible record is committed",
        tla: "WritePath!S2"),
      ModelProperty(
        "Authentic", .always, "authentic",
        about: "no forged record is signed", tla: "WritePath!Authentic"),
      ModelProperty(
        "ShownAnchored", .always, "shownAnchored", about: "every visible record has an ANCHOR",
        tla: "WritePath!ShownAnchored"),
      ModelProperty(
        "ShownInTheEnd", .temporal,
        (1...commands).map { "G (committed\($0) -> F shown\($0))" }.joined(separator: " & "),
        about: "every committed command is eventually shown", tla: "WritePath!ShownInTheEnd"),
      ModelProperty(
        "AllShownAfterCrashes", .sometimes, "allShownAfterCrashes",
        about: "all commands can be shown after all crashes",
        tla: "WritePath!NeverAllShownAfterCrashes"),
      ModelProperty(
        "ForgedAndShown", .sometimes, "forgedAndShown",
        about: "a forgery can be in the store while a command is shown",
        tla: "WritePath!NeverForgedAndShown"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, [0, 1 << 16 | UInt32(maxCrashes) << 17])
  }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let isUp = row[1] >> 16 & 1 == 1
    if isUp {
      for command in 0..<commands { appendNextCommandStep(of: row, command, &buffer) }
    }
    let forge = 5 * commands
    for forgery in 0..<forgeries where row[1] >> UInt32(4 * forgery) & 1 == 0 {
      buffer.emit(forge + forgery, copying: row) { $0[1] |= 1 << UInt32(4 * forgery) }
    }
    if isUp, row[1] >> 17 != 0 {
      buffer.emit(forge + forgeries, copying: row) {
        $0[0] &= 0x7878_7878  // A crash resets the step counters, which are volatile.
        $0[1] = $0[1] & ~(1 << 16) - 1 << 17
      }
    }
    if !isUp {
      let after = stateAfterRecovery(row)
      buffer.emit(forge + forgeries + 1, copying: row) {
        ($0[0], $0[1]) = after
        $0[1] |= 1 << 16
      }
    }
  }

  /// Emits the next step of a command, if it has one.
  @inlinable
  func appendNextCommandStep(of row: Span<UInt32>, _ command: Int, _ buffer: inout SuccessorBuffer)
  {
    let shift = UInt32(8 * command)
    var state = row[0] >> shift & 255
    let done = Int(state & 7)
    if done == steps.count { return }
    let step = steps[done]
    switch step {
    case .validate:
      // A command that is already stored is dropped as a duplicate.
      if state & 8 != 0 { return }
    case .order: break
    case .persist:
      let isSigned = steps[..<done].contains { $0 == .sign || $0 == .order }
      state = state & ~16 | 8 | (isSigned ? 16 : 0)
    case .sign:
      switch variant {
      case .repaired: state |= 32
      case .appendixB: break  // The signature stays in memory until `persist`.
      case .published, .signOnRestart, .broadcastFirst: state |= 16
      }
    case .broadcast: state |= 64
    }
    let next = state + 1
    buffer.emit(5 * command + step.rawValue, copying: row) {
      $0[0] = $0[0] & ~(255 << shift) | next << shift
    }
  }

  /// Returns both state words after crash recovery. The caller sets the `up` bit.
  @inlinable
  func stateAfterRecovery(_ row: Span<UInt32>) -> (UInt32, UInt32) {
    var words = (row[0], row[1])
    switch variant {
    case .repaired:
      for command in 0..<UInt32(commands) where row[0] >> (8 * command) & 24 == 24 {
        words.0 |= 3 << (8 * command)  // Resume at the step `sign`.
      }
    case .signOnRestart:
      words.0 = words.0 & ~0x1010_1010 | (words.0 & 0x0808_0808) << 1
      words.1 = words.1 & ~0x2222 | (words.1 & 0x1111) << 1
    case .published, .appendixB, .broadcastFirst: break
    }
    return words
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    var isVerifiable = true
    var (committed, shown): (UInt64, UInt64) = (0, 0)
    for command in 0..<commands {
      let state = row[0] >> UInt32(8 * command)
      let isInFlight = (1..<steps.count).contains(Int(state & 7))
      if state & 24 == 8 && !isInFlight { isVerifiable = false }
      committed |= UInt64(state >> 3 & 1) << UInt64(command)
      shown |= UInt64(state >> 6 & 1) << UInt64(command)
    }
    // Shift each command's `shown` flag to bit 0 of its byte, to test all commands at once.
    let isShown = row[0] >> 6 & 0x0101_0101
    let isForged = row[1] & 0x1111 != 0
    let isAll = shown == 1 << UInt64(commands) - 1
    var letter: UInt64 = isVerifiable ? 1 : 0
    if isShown & ~(row[0] >> 4) == 0 { letter |= 2 }
    if isShown & ~(row[0] >> 3) == 0 { letter |= 4 }
    if row[1] & 0x2222 == 0 { letter |= 8 }
    if isShown & ~(row[0] >> 5) == 0 { letter |= 16 }
    if row[1] >> 17 == 0 && isAll { letter |= 32 }
    if isShown != 0 && isForged { letter |= 64 }
    return letter | committed << 7 | shown << UInt64(7 + commands)
  }

  /// Each command has one fairness constraint, and so does `Restart`. No action stutters.
  @inlinable
  public func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    if action < 5 * commands { return 2 << UInt64(action / 5) }
    return action == 5 * commands + forgeries + 1 ? 1 : 0
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    func formatRecord(_ bits: UInt32) -> String {
      let names = ["committed", "signed", "anchored"]
      return TLASyntax.formatRecord(
        names.enumerated().map { ($1, TLASyntax.formatBoolean(bits >> UInt32($0) & 1 == 1)) })
    }
    let states = (0..<commands).map { row[0] >> UInt32(8 * $0) & 255 }
    let shown = states.indices.reduce(0 as UInt32) { $0 | (states[$1] >> 6 & 1) << UInt32($1) }
    return states.enumerated().map { ModelVariable("pc[c\($0 + 1)]", "\($1 & 7)") }
      + states.enumerated().map { ModelVariable("record[c\($0 + 1)]", formatRecord($1 >> 3 & 7)) }
      + (0..<forgeries).map {
        ModelVariable("record[x\($0 + 1)]", formatRecord(row[1] >> UInt32(4 * $0) & 3))
      }
      + [
        ModelVariable(
          "shown", TLASyntax.formatSet(shown, of: TLASyntax.numberedNames("c", commands))),
        ModelVariable("up", TLASyntax.formatBoolean(row[1] >> 16 & 1 == 1)),
        ModelVariable("crashes", "\(row[1] >> 17)"),
      ]
  }
}
