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
        about: "DEGRADED eventually leads back to SYNC_WS",
        tla: "HysteresisPub!ModeReturn"),
      ModelProperty(
        "LeavesDegraded", .sometimes, "leavesDegraded", about: "DEGRADED can be left",
        tla: "HysteresisPub!DegAbsorbing"),
      ModelProperty(
        "ReturnsToWS", .sometimes, "returnsToWS", about: "SYNC_WS can be entered again",
        tla: "HysteresisPub!NoReturnWS"),
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let mode = row[Layout.mode]
    let hasBurst = row[Layout.polled] == 1 && failureCount(of: row[1]) > thresholds.tooMany
    let isLate = hasBurst && row[Layout.dwell] >= thresholds.hold && mode == Mode.synced
    return (isLate ? 0 : 16) | (row[Layout.fails] > 0 || mode == Mode.synced ? 32 : 0)
      | (mode == Mode.degraded ? 64 : 0) | (mode == Mode.synced ? 128 : 0)
  }

  public func variables(of row: Span<UInt32>) -> [ModelVariable] {
    [
      ModelVariable("mode", Mode.names[Int(row[Layout.mode])]),
      ModelVariable("fails", "\(row[Layout.fails])"), ModelVariable("age", "\(row[Layout.age])"),
      ModelVariable(
        "window", TLASyntax.sequence((0..<window).map { "\(row[Layout.window[$0]])" })),
      ModelVariable("dwell", "\(row[Layout.dwell])"), ModelVariable("calm", "\(row[Layout.calm])"),
      ModelVariable("quiet", "\(row[Layout.quiet])"),
      ModelVariable("polled", TLASyntax.boolean(row[Layout.polled] == 1)),
    ]
  }
}
