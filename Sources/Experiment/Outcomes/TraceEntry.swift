public import Determinism
import Machine

/// One event of a run, as shown in reports and trace files.
@Canonical
public struct TraceEntry: Canonical {
  /// The event's number, counted from 1.
  public var step: UInt64
  /// Virtual time in microseconds.
  public var microseconds: UInt64
  /// The kind of event, such as `deliver`, `timer`, `stored`, `client`, `start` or `crash`.
  public var action: String
  /// The node that handled the event.
  public var node: String
  /// The sender, if the event is a delivery.
  public var from: String?
  /// The message type, the timer or the store.
  public var label: String
  public var view: UInt32
  public var slot: UInt64
  /// The length of the payload's canonical bytes.
  public var length: UInt32
  /// A fingerprint of the payload's canonical bytes.
  public var payload: UInt64
  /// The Byzantine behaviours that forged or delayed the message; nil for an honest message.
  public var forged: String?
  /// The facts that the step emitted, as text.
  public var facts: [String] = []
  /// The changes to the node's state, if they were recorded.
  public var changes: [StateChange] = []
  /// The state to which ``changes`` apply, unless an earlier entry of the trace leads to it.
  /// Empty if values were not recorded.
  public var state: [ValuePart] = []
  /// The whole message of a delivery, if values were recorded.
  public var message: [ValuePart] = []
  /// The event's direct predecessors in the happens-before relation, if they were recorded.
  public var causes: CausalHistory.DirectCauses?
  /// Whether the event delivers a message from a Byzantine node.
  public var isFromByzantineNode = false

  /// The message's fields as text, each in the form ` label value`.
  public var values = ""
  /// The digest that the message carries, with its short name such as `batch A`.
  public var namedDigest: NamedDigest?
  /// The lines that the step wrote with `context.log`.
  public var log: [String] = []
  /// The actions of TLA+ modules that the step took, such as `VoteOnce!Vote`.
  public var specActions: [String] = []
  /// A choice that the model checker has made in this step, such as `choosing 3`.
  public var note = ""
  /// Whether a partition was active.
  public var isPartitioned = false
  /// Whether a bit of the message flipped in transit. Recorded only together with ``causes``.
  public var isCorrupted = false
  /// The messages that the step sent and that never arrived. Recorded only together with
  /// ``causes``.
  public var dropped: [DroppedMessage] = []

  /// A message that never arrived.
  @Canonical
  public struct DroppedMessage: Canonical {
    /// The message type.
    public var label: String
    public var to: String
    public var reason: MessageStatistics.DropReason

    public init(label: String, to: String, reason: MessageStatistics.DropReason) {
      (self.label, self.to, self.reason) = (label, to, reason)
    }
  }

  /// Adds a fact, with `+` if it starts to hold and `-` if it stops.
  public mutating func addFact(_ fact: Any, _ change: FactChange) {
    // A case that only groups the facts of another enum is left out.
    let fact = Mirror(reflecting: fact).children.first?.value as? any Labelled ?? fact
    facts.append((change == .latch ? "+" : change == .unlatch ? "-" : "") + "\(fact)")
  }

  /// The node's input as text, such as `PREPARE view 0 slot 1 from replica 2`.
  public var input: String { note.isEmpty ? plainInput : "\(plainInput), \(note)" }

  private var plainInput: String {
    let viewAndSlot = view == 0 && slot == 0 ? "" : " view \(view) slot \(slot)"
    return switch action {
    case "deliver": "\(label)\(viewAndSlot)\(values) from \(from ?? "")"
    case "drop": "\(label)\(viewAndSlot)\(values) from \(from ?? "") is lost"
    case "timer": "timer \(label)\(viewAndSlot) fires"
    case "stored": "write to \(label) is durable"
    case "failed": "write to \(label) fails"
    case "client": "a request is due"
    case "cut": "partition"
    case "reset": "the connection between \(label) is reset"
    case "tick": "time passes"
    case "wait": "nothing happens"
    case "round": "after GST, the timers become due"
    default: action
    }
  }

  public init(
    step: UInt64, microseconds: UInt64, action: String, node: String, from: String? = nil,
    label: String = "",
    view: UInt32 = 0, slot: UInt64 = 0, length: UInt32 = 0, payload: UInt64 = 0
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
