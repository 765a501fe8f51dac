import NocturneKit

/// The events that nodes emit. ``FlatnetProjection`` turns them into propositions.
@Canonical @Labelled
enum FlatnetFact: Labelled {
  /// The node starts or restarts, with nothing in memory.
  case started(node: NodeID, committee: Int, quorum: Int)
  case signed(origin: NodeID, intent: Digest)
  case issued(origin: NodeID, intent: Digest)
  case stored(node: NodeID, origin: NodeID, sequence: UInt32, intent: Digest)
  /// The intent that the node has just stored is for the node itself.
  case arrived(target: NodeID, intent: Digest, effect: EffectKind)
  case convicted(node: NodeID, origin: NodeID)
  /// The cut has a proof against the origin.
  case quarantined(origin: NodeID, cut: UInt64)
  /// A member of the committee has accepted a proposal for this cut.
  case voted(node: NodeID, cut: UInt64)
  case cut(node: NodeID, number: UInt64, digest: Digest)
  /// The node takes the intent's position as final. Positions count from 1; cut 0 means no cut.
  case stable(node: NodeID, intent: Digest, cut: UInt64, position: Int)
  case moved(node: NodeID, intent: Digest, position: Int)
  /// The node's stable state as of `time`, after this cut.
  case state(node: NodeID, cut: UInt64, time: Ticks, state: UInt64)
  case fired(node: NodeID, intent: Digest, effect: EffectKind)
  case read(node: NodeID, stable: UInt64, tentative: UInt64)
  /// `before` and `after` are the node's live state around the reconstruction.
  case reconstructed(node: NodeID, time: Ticks, state: UInt64, before: UInt64, after: UInt64)
}

/// The propositions that formulas can use.
enum FlatnetProposition: Int, CaseIterable {
  case correct, healed, issued, stored, partial, delivered, abandoned, convicted, evidence, voted
  case cut, stable, placed, applied, state, fired, read, reconstructed
  case reached, ranked, quarantined, owes

  var declaration: Proposition {
    let (fields, lifetime, summary) = description
    let typed = fields.split(separator: " ").map { field in
      let isDigest = ["intent", "digest", "state", "set", "stable", "tentative", "before", "after"]
        .contains(field)
      let kind: ValueKind = isDigest ? .digest : ["time", "at"].contains(field) ? .time : .number
      return Proposition.Field(String(field), kind)
    }
    return Proposition("\(self)", typed, summary, lifetime: lifetime)
  }

  /// *Live* nodes are the correct nodes; in a liveness phase, its core.
  private var description: (fields: String, Proposition.Lifetime, summary: String) {
    switch self {
    case .correct: ("node", .latched, "The node is not Byzantine.")
    case .healed: ("", .latched, "The liveness phase has begun.")
    case .issued: ("origin intent", .latched, "A correct origin has sent the intent.")
    case .stored: ("node origin sequence intent", .latched, "The node has stored the intent.")
    case .partial: ("origin intent", .durable, "Some live nodes have the intent, but not all.")
    case .delivered: ("intent", .latched, "The intent is stable at all live nodes.")
    case .abandoned: ("intent", .latched, "The origin is outside the core of the liveness phase.")
    case .convicted: ("node origin", .latched, "The node has a proof against the origin.")
    case .evidence:
      ("origin", .durable, "Live nodes have a proof or its two halves, but not all have it.")
    case .voted: ("node cut", .latched, "The member has accepted a proposal for the cut.")
    case .cut: ("node number digest at", .latched, "The node took the cut, at this true time.")
    case .stable:
      (
        "node intent cut needed", .pulsed,
        "The intent is final here; so many correct votes must exist."
      )
    case .placed:
      ("node intent position first", .pulsed, "A final intent's position, and its first one here.")
    case .applied:
      ("node intent times", .pulsed, "How often the node has stored, ordered or fired the intent.")
    case .state:
      ("node time set state", .latched, "The stable state as of a time, and its set of intents.")
    case .fired:
      (
        "node intent effect cut", .pulsed,
        "Effect 2 is irrevocable. Cut 0: the intent is in no cut."
      )
    case .read: ("node stable tentative at", .latched, "An audit has read the node's two states.")
    case .reconstructed:
      ("node time state before after", .pulsed, "A past state, and the live state around the call.")
    case .reached: ("node cut state", .latched, "The node's stable state after the cut.")
    case .ranked:
      ("origin sequence rank cut", .latched, "The cut makes the origin's rank-th intent stable.")
    case .quarantined: ("origin cut", .latched, "The cut has a proof against the origin.")
    case .owes:
      ("node intent", .durable, "A live node has yet to send the intent, or to fire its effect.")
    }
  }
}
