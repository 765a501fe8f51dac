public import Determinism
import Machine

/// One event of a run, in the words of reports and trace files.
@Canonical
public struct TraceEntry: Canonical {
  /// The event's number, counted from 1.
  public var step: UInt64
  /// Virtual time in microseconds.
  public var microseconds: UInt64
  /// What kind of event: `deliver`, `timer`, `stored`, `client`, `start`, `crash`, ….
  public var action: String
  /// The node that it happened to.
  public var node: String
  /// The other end of a delivery.
  public var from: String?
  /// The message type, the timer or the store.
  public var label: String
  /// The view that it belongs to.
  public var view: UInt32
  /// The slot that it belongs to.
  public var slot: UInt64
  /// The length of the payload's canonical bytes.
  public var length: UInt32
  /// A fingerprint of the payload's canonical bytes.
  public var payload: UInt64
  /// The behaviours by which a Byzantine node has forged, or held up, the message; nil for a true one.
  public var forged: String?
  /// The facts that the step let the properties know, in words.
  public var facts: [String] = []
  /// What the step changed in the node's state, where that was asked for.
  public var changes: [StateChange] = []
  /// What it needed to happen, where that was asked for.
  public var causes: CausalHistory.Causes?
  /// Whether it is the arrival of a message of a node that may be Byzantine.
  public var isLiars = false

  /// The numbers that the message holds, each after a space and its label.
  public var values = ""
  /// Whether a partition was in force.
  public var isPartitioned = false
  /// Whether a bit of the message flipped on the way; known where causes are.
  public var isCorrupted = false
  /// The messages of the step that never arrived; known where causes are.
  public var dropped: [Dropped] = []

  /// A message that never arrived.
  @Canonical
  public struct Dropped: Canonical {
    /// Its type.
    public var label: String
    /// Its receiver.
    public var to: String
    /// Why it never arrived.
    public var reason: MessageRecord.Drop

    /// A dropped message.
    public init(label: String, to: String, reason: MessageRecord.Drop) {
      (self.label, self.to, self.reason) = (label, to, reason)
    }
  }

  /// The node's input in words, such as `PREPARE view 0 slot 1 from replica 2`.
  public var input: String {
    let place = view == 0 && slot == 0 ? "" : " view \(view) slot \(slot)"
    return switch action {
    case "deliver": "\(label)\(place)\(values) from \(from ?? "")"
    case "timer": "timer \(label)\(place) fires"
    case "stored": "write to \(label) is durable"
    case "failed": "write to \(label) fails"
    case "client": "a request is due"
    case "cut": "partition"
    default: action
    }
  }

  /// An event.
  public init(
    step: UInt64, microseconds: UInt64, action: String, node: String, from: String?, label: String,
    view: UInt32, slot: UInt64, length: UInt32, payload: UInt64
  ) {
    self.step = step
    self.microseconds = microseconds
    self.action = action
    self.node = node
    self.from = from
    self.label = label
    self.view = view
    self.slot = slot
    self.length = length
    self.payload = payload
  }
}
