public import Determinism
public import Faults

/// A named entry of `links:`: settings for the links from some nodes to others.
///
/// The fields are those of `LinkProfile`. A nil field keeps its value from earlier rules.
public struct LinkRule: Hashable, Sendable {
  public internal(set) var name: String
  public internal(set) var from: NodeSet
  public internal(set) var to: NodeSet
  public internal(set) var delay: Delay?
  public internal(set) var jitter: Delay?
  public internal(set) var relay: Delay?
  public internal(set) var loss: Probability?
  public internal(set) var duplicate: Probability?
  public internal(set) var reorder: Probability?
  public internal(set) var reorderBy: Ticks?
  public internal(set) var corrupt: Probability?
  /// The link's bandwidth; 0 means unlimited.
  public internal(set) var bytesPerSecond: UInt64?
  public internal(set) var isOrdered: Bool?

  /// Overwrites the fields of `profile` that this rule sets.
  public func apply(to profile: inout LinkProfile) {
    if let delay { profile.delay = delay.sampler }
    if let jitter { profile.jitter = jitter == .none ? nil : jitter.sampler }
    if let relay { profile.relay = relay == .noRelay ? nil : relay.sampler }
    if let loss { profile.loss = loss }
    if let duplicate { profile.duplicate = duplicate }
    if let reorder { profile.reorder = reorder }
    if let reorderBy { profile.reorderBy = reorderBy }
    if let corrupt { profile.corrupt = corrupt }
    if let bytesPerSecond { profile.bytesPerSecond = bytesPerSecond }
    if let isOrdered { profile.isOrdered = isOrdered }
  }
}
