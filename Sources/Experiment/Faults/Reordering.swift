import NocturneDeterminism

/// The extra delays by which a link lets later messages overtake earlier ones.
///
/// Messages that share a draw have one priority, and ``period`` gives the points of change.
///
/// - Source: Burckhardt et al., PCT (ASPLOS 2010). Here a low priority is a long delay, so timers
///   can overtake too.
public struct Reordering: Hashable, Sendable {
  /// A property that messages can have in common.
  package enum Key: String, CaseIterable, Sendable { case sender, receiver, type, round, slot }

  /// The probability of an extra delay.
  public var chance: Probability
  /// The shortest extra delay.
  public var by: Ticks
  /// The longest extra delay; nil for ``by``. Each doubling in between is equally likely.
  public var upTo: Ticks?
  /// Messages that agree in all of these share one draw. If empty, each has its own.
  package var keys: [Key] = []
  /// The time after which shared draws are made anew.
  public var period = Ticks.never

  public init(chance: Probability = .never, by: Ticks = .zero) {
    self.chance = chance
    self.by = by
  }

  /// The longest extra delay that a message can get.
  package var longest: Ticks { chance == .never ? .zero : max(by, upTo ?? by) }

  /// Draws the extra delay of a message; nil if it gets none.
  package func drawDelay(from stream: inout RandomStream) -> Ticks? {
    guard stream.randomBool(chance) else { return nil }
    guard let upTo, upTo > by else { return by }
    let least = max(by.microseconds, 1)
    let doublings = max(64 - ((upTo.microseconds - 1) / least).leadingZeroBitCount, 1)
    let low = least << stream.randomBelow(UInt64(doublings))
    return Ticks(low + stream.randomBelow(min(low, upTo.microseconds - low) + 1))
  }

  /// Returns the stream that all messages with these values share at this time.
  package func sharedStream(seed: UInt64, at now: Ticks, _ value: (Key) -> UInt64) -> RandomStream {
    let values = keys.map(value) + [now.microseconds / max(period.microseconds, 1)]
    return RandomStream(
      seed: seed, name: "reorder", index: Fingerprint.hash64(values.canonicalBytes))
  }
}
