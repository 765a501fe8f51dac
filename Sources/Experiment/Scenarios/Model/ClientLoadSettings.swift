import NocturneDeterminism

/// The timing of a client's commands.
public struct ClientLoadSettings: Hashable, Sendable {
  /// Open-loop or closed-loop load.
  package enum LoopKind: String, CaseIterable, Sendable {
    /// The client sends at a given rate, regardless of replies.
    case open
    /// The client sends the next command when it gets a reply.
    case closed
  }

  /// The arrival process of an open-loop load.
  package enum ArrivalProcess: String, CaseIterable, Sendable {
    /// Commands are evenly spaced.
    case constant
    case poisson
    /// Bursts of simultaneous commands are evenly spaced.
    case burst
  }

  package var model = LoopKind.open
  package var pattern = ArrivalProcess.constant
  var chosenRate: Rate?
  /// The field `every`, if it is written in place of `rate`.
  public internal(set) var interval: Ticks?
  var stages: [Named<LoadStage>] = []
  /// The number of commands in a burst.
  public var burst = 10
  /// The number of commands that a closed-loop client keeps in flight.
  public var outstanding = 1
  /// A closed-loop client's think time between a reply and its next command.
  public var thinkTime = Delay.none
  /// The number of commands per client; nil means unlimited.
  public var commands: Int?
  /// When the load begins.
  public var start = Ticks.zero
  /// Whether all clients send at the same instants.
  public var isInPhase = false
  /// The drain time: an open-loop load stops this long before the end of the run.
  public var drainTime: Ticks?
  /// The times of each client's events, after ``start``; nil unless `events:` decides them.
  public internal(set) var eventTimes: [[Ticks]]?

  /// Whether the load itself says when commands are due.
  var hasOwnTiming: Bool {
    model == .closed || chosenRate != nil || interval != nil || !stages.isEmpty
  }

  /// The rate of one client's commands, or of its bursts. With stages, the highest.
  package var rate: Rate { chosenRate ?? peakRate ?? Rate(1, per: interval ?? .seconds(1)) }

  /// The number of open-loop commands that become due simultaneously.
  package var batchSize: Int { pattern == .burst ? burst : 1 }

  static let type = FieldType.mapping("a load", Self()) {
    Field("model", \.model, .enumKeyword("load model"))
      .about("`open`: a client sends at a given rate. `closed`: it sends when it gets a reply.")
    Field("pattern", \.pattern, .enumKeyword("load pattern"))
      .about("The arrival process of an open-loop load.")
    Field("rate", \.chosenRate, .rate, ifNil: "1/s")
      .about("How often one client sends, or how often a burst comes.")
    Field("every", \.interval, .positiveDuration, ifNil: "see rate")
      .about("The interval between commands or bursts; in place of `rate`.")
    Field("stages", \.stages, LoadStage.all, .described("none"))
      .about("Named stages, which follow each other from `start` on; in place of `rate`.")
    Field("burst", \.burst, .integerInRange(1...1_000_000))
      .about("How many commands one burst has.")
    Field("outstanding", \.outstanding, .integerInRange(1...65_535))
      .about("The number of commands that a closed-loop client keeps in flight.")
    Field("think", \.thinkTime, .delay)
      .about("A closed-loop client's think time between a reply and its next command.")
    Field("commands", \.commands, .countOrUnlimited).about("How many commands one client sends.")
    Field("start", \.start, .duration).about("When the load begins.")
    Field("together", \.isInPhase, .boolean)
      .about(
        "Whether all clients send at the same instants, to provoke races. Otherwise they are",
        "spread over one interval.")
    Field("rest", \.drainTime, .duration, ifNil: "an open load goes on to the end")
      .about(
        "An open load stops this long before the end of the run, so that pending commands",
        "can finish.")
  } check: {
    $0.check($1)
  }

  private func check(_ section: Section<Self>) {
    if chosenRate != nil, interval != nil {
      section.report(
        .conflictingFields, at: \.interval, "'rate' and 'every' both set the rate",
        hint: "keep one of the two")
    }
    // Avoid follow-up errors after a misspelt model or pattern.
    if section.context.hasErrors { return }
    let ofOpen: [PartialKeyPath<Self>] = [
      \.pattern, \.chosenRate, \.interval, \.stages, \.burst, \.start, \.isInPhase, \.drainTime,
    ]
    if model == .closed {
      section.rejectAndHide(ofOpen, "with 'model: closed'")
      section.reject([\.model], unless: .closedLoad)
      section.reject([\.thinkTime], unless: .think)
    } else {
      checkStages(section)
      section.rejectAndHide([\.outstanding, \.thinkTime], "without 'model: closed'")
      if pattern != .burst { section.rejectAndHide([\.burst], "without 'pattern: burst'") }
      if pattern == .poisson { section.rejectAndHide([\.isInPhase], "with 'pattern: poisson'") }
      section.reject(ofOpen + [\.model, \.commands], unless: .openLoad)
    }
  }
}
