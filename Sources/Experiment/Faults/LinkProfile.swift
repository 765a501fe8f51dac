import NocturneDeterminism

/// The delay, bandwidth and random faults of a directed link.
@frozen
public struct LinkProfile: Equatable, Sendable {
  /// The one-way propagation delay.
  public var delay: Sampler
  /// An extra delay, drawn independently; nil adds none.
  public var jitter: Sampler?
  /// The delay in a relay; nil for a direct link. A relayed link has two legs, and each draws its
  /// own delay, jitter and loss.
  public var relay: Sampler?
  /// The probability that a message is lost.
  public var loss: Probability
  /// The probability that a message is duplicated. The copy has an independent delay.
  public var duplicate = Probability.never
  /// The extra delays by which later messages overtake earlier ones.
  public var reorder = Reordering()
  /// The probability that one bit of the encoded message is flipped.
  public var corrupt = Probability.never
  /// The link's bandwidth; 0 means unlimited.
  public var bytesPerSecond: UInt64 = 0
  /// Whether the link is FIFO.
  public var isOrdered = false
  /// The time until which the link holds every message. The delay begins then.
  public var heldUntil = Ticks.zero
  /// The profiles that replace this one later in the run, in the order of time.
  public var changes: [Change] = []

  /// The profile for the messages that are sent from some time on.
  public struct Change: Equatable, Sendable {
    public let time: Ticks
    public let profile: LinkProfile

    package init(at time: Ticks, to profile: LinkProfile) {
      self.time = time
      self.profile = profile
    }
  }

  /// Every profile that the link has during a run.
  public var phases: [LinkProfile] { [self] + changes.map(\.profile) }

  /// Whether only delay, jitter and loss apply, so that the simulator can use its fast path.
  package var allowsFastPath: Bool {
    @inlinable get {
      duplicate == .never && reorder.chance == .never && corrupt == .never
        && bytesPerSecond == 0 && !isOrdered && relay == nil && heldUntil == .zero
        && changes.isEmpty
    }
  }

  /// Draws whether a message is lost, on either leg of a relayed link.
  @inlinable
  public func drawLoss(from stream: inout RandomStream) -> Bool {
    loss != .never && (stream.randomBool(loss) || relay != nil && stream.randomBool(loss))
  }

  /// Draws a message's delay, with jitter and relay.
  @inlinable
  public func drawDelay(from stream: inout RandomStream) -> Ticks {
    func drawLeg() -> Ticks {
      Ticks(delay.draw(from: &stream)) + Ticks(jitter?.draw(from: &stream) ?? 0)
    }
    let first = drawLeg()
    guard let relay else { return first }
    return first + Ticks(relay.draw(from: &stream)) + drawLeg()
  }

  /// Removes all faults, and keeps the delays, the bandwidth and the order.
  package mutating func removeFaults() {
    loss = .never
    duplicate = .never
    reorder.chance = .never
    corrupt = .never
    heldUntil = .zero
  }

  package init(delay: Sampler = .instant, loss: Probability = .never) {
    self.delay = delay
    self.loss = loss
  }
}

extension Sampler {
  /// A constant delay of zero.
  package static var instant: Sampler { .constantDelay(.zero) }

  /// A constant delay, capped at `Sampler.maxDuration`.
  package static func constantDelay(_ time: Ticks) -> Sampler {
    guard let sampler = try? Sampler.constant(min(time.microseconds, maxDuration)) else {
      preconditionFailure("a capped constant is always valid")
    }
    return sampler
  }
}
