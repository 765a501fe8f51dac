public import ModelChecking

extension HysteresisBreaker {
  public var propositions: [String] {
    ["tripsInCalm", "flaps", "leavesDegraded", "returnsToWS"]
      + ["tripsInBurst", "healthyIsWS", "degraded", "synced"]
  }

  public var pulses: UInt64 { TransitionProposition.all }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "TripsInBurst", .always, "tripsInBurst",
        about: "after too many failures in the window, and the hold time, the mode is not "
          + "SYNC_WS", tla: "HysteresisPub!TripsInBurst"),
      ModelProperty(
        "TripsOnlyInBurst", .always, "!tripsInCalm",
        about: "DEGRADED is entered only after too many failures in the window",
        tla: "HysteresisPub!TripsOnlyInBurst"),
      ModelProperty(
        "NeverFVfromHealthy", .always, "healthyIsWS",
        about: "without a failure, the mode is SYNC_WS", tla: "HysteresisPub!NeverFVfromHealthy"),
      ModelProperty(
        "NoFlap", .always, "!flaps", about: "each mode lasts at least the hold time",
        tla: "HysteresisPub!NoFlap"),
      ModelProperty(
        "ModeReturn", .temporal, "G (degraded -> F synced)",
        about: "DEGRADED eventually leads back to SYNC_WS", tla: "HysteresisPub!ModeReturn"),
      ModelProperty(
        "LeavesDegraded", .sometimes, "leavesDegraded", about: "DEGRADED can be left",
        tla: "HysteresisPub!DegAbsorbing"),
      ModelProperty(
        "ReturnsToWS", .sometimes, "returnsToWS", about: "SYNC_WS can be entered again",
        tla: "HysteresisPub!NoReturnWS"),
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let mode = row[StateBitLayout.mode]
    let hasBurst =
      row[StateBitLayout.polled] == 1 && failureCount(inWindow: row[1]) > thresholds.tooMany
    let isLate = hasBurst && row[StateBitLayout.dwell] >= thresholds.hold && mode == Mode.synced
    return (isLate ? 0 : 16) | (row[StateBitLayout.fails] > 0 || mode == Mode.synced ? 32 : 0)
      | (mode == Mode.degraded ? 64 : 0) | (mode == Mode.synced ? 128 : 0)
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    [
      ModelVariable("mode", Mode.names[Int(row[StateBitLayout.mode])]),
      ModelVariable("fails", "\(row[StateBitLayout.fails])"),
      ModelVariable("age", "\(row[StateBitLayout.age])"),
      ModelVariable(
        "window", TLASyntax.formatSequence((0..<window).map { "\(row[StateBitLayout.window[$0]])" })
      ),
      ModelVariable("dwell", "\(row[StateBitLayout.dwell])"),
      ModelVariable("calm", "\(row[StateBitLayout.calm])"),
      ModelVariable("quiet", "\(row[StateBitLayout.quiet])"),
      ModelVariable("polled", TLASyntax.formatBoolean(row[StateBitLayout.polled] == 1)),
    ]
  }
}
