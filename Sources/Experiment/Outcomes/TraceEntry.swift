import NocturneDeterminism
import NocturneMachine

/// One event of a run, as shown in reports and trace files.
@Canonical
package struct TraceEntry: Canonical {
  /// The event's number, counted from 1.
  package var step: UInt64
  /// Virtual time in microseconds.
  package var microseconds: UInt64
  /// The kind of event, such as `deliver`, `timer`, `stored`, `client`, `start` or `crash`.
  package var action: String
  /// The node that handled the event.
  package var node: String
  /// The sender, if the event is a delivery.
  package var from: String?
  /// The message type, the timer or the store.
  package var label: String
  package var view: UInt32
  package var slot: UInt64
  /// The length of the payload's canonical bytes.
  package var length: UInt32
  /// A fingerprint of the payload's canonical bytes.
  package var payload: UInt64
  /// The Byzantine behaviours that forged or delayed the message; nil for an honest message.
  package var forged: String?
  /// The facts that the step emitted, as text.
  package var facts: [String] = []
  /// The changes to the node's state, if they were recorded.
  package var changes: [StateChange] = []
  /// The state to which ``changes`` apply, unless an earlier entry of the trace leads to it.
  /// Empty if values were not recorded.
  package var state: [ValuePart] = []
  /// The whole message of a delivery, if values were recorded.
  package var message: [ValuePart] = []
  /// The messages that the step sent, if values were recorded. Some may never arrive.
  package var sends: [SentMessage] = []
  /// The writes that the step began, if values were recorded.
  package var writes: [BegunWrite] = []
  /// The timers that the step set, and the running ones that it cancelled, if values were recorded.
  package var timers: [String] = []
  package var cancelledTimers: [String] = []
  /// The event's direct predecessors in the happens-before relation, if they were recorded.
  package var causes: CausalHistory.DirectCauses?
  /// Whether the event delivers a message from a Byzantine node.
  package var isFromByzantineNode = false

  /// The message's fields as text, each in the form ` label value`.
  package var values = ""
  /// The digest that the message carries, with its short name such as `batch A`.
  package var namedDigest: NamedDigest?
  /// The lines that the step wrote with `context.log`.
  package var log: [String] = []
  /// The actions of TLA+ modules that the step took, such as `VoteOnce!Vote`.
  package var specActions: [String] = []
  /// A choice that the model checker has made in this step, such as `choosing 3`.
  package var note = ""
  /// Whether a partition was active.
  package var isPartitioned = false
  /// Whether a bit of the message flipped in transit. Recorded only together with ``causes``.
  package var isCorrupted = false
  /// The messages that the step sent and that never arrived. Recorded only together with
  /// ``causes``.
  package var dropped: [DroppedMessage] = []

  /// A message and its receivers.
  @Canonical
  package struct SentMessage: Canonical {
    /// The message type.
    package var label: String
    package var view: UInt32
    package var slot: UInt64
    package var to: [String]
    package var message: [ValuePart]
    /// The Byzantine behaviours that forged or delayed it; nil for an honest message.
    package var forged: String?
    /// The message that the honest code sent in its place; empty if there is none.
    package var original: [ValuePart] = []
    /// Whether only the honest code sent it, and a Byzantine behaviour has dropped it.
    package var isWithheld = false

    package init(label: String, view: UInt32, slot: UInt64, to: [String], message: [ValuePart]) {
      self.label = label
      self.view = view
      self.slot = slot
      self.to = to
      self.message = message
    }
  }

  /// A write that is not yet durable.
  @Canonical
  package struct BegunWrite: Canonical {
    package var store: String
    package var record: [ValuePart]

    package init(store: String, record: [ValuePart]) {
      self.store = store
      self.record = record
    }
  }

  /// A message that never arrived.
  @Canonical
  package struct DroppedMessage: Canonical {
    /// The message type.
    package var label: String
    package var to: String
    package var reason: MessageStatistics.DropReason

    package init(label: String, to: String, reason: MessageStatistics.DropReason) {
      self.label = label
      self.to = to
      self.reason = reason
    }
  }

  /// The end of a fact that a handler has emitted, but that counts only after a blocking write.
  package static let heldSuffix = ", once a write is durable"

  /// The start of a log line by which Nocturne reports the start or the end of a program.
  package static let processPrefix = "process: "
  /// The start of a line with a system call.
  package static let callPrefix = "call: "

  /// The start of the log line by which an altered build reports a changed message.
  package static let forgeryPrefix = "forges a message: "

  /// A sentence on the files that a restart has found damaged, from the lines that `Volume` logs.
  package var powerLossText: String? {
    let losses = log.drop { $0 != "files: power loss" }.dropFirst().prefix { $0.hasPrefix("lost:") }
    guard let first = losses.first else { return nil }
    let more = losses.count > 1 ? ", and \(losses.count - 1) more" : ""
    return "At step \(step), \(node) restarts after a power loss; \(first)\(more)."
  }

  /// Returns a fact as text, with `+` if it starts to hold and `-` if it stops.
  package static func text(ofFact fact: Any, _ change: FactChange) -> String {
    var text = "\(fact)"
    // Formulas know a case by its label, which may differ from its name in Swift.
    if let fact = fact as? any Labelled, !text.hasPrefix(fact.labelText + "("),
      !(fact is any CustomStringConvertible), Mirror(reflecting: fact).displayStyle == .enum
    {
      text = fact.labelText + text.drop { $0 != "(" }
    }
    return (change == .latch ? "+" : change == .unlatch ? "-" : "") + text
  }

  /// Returns the name in the text of a fact.
  package static func name(ofFact text: String) -> String {
    String(text.drop(while: "+-".contains).prefix { !"(,".contains($0) })
  }

  /// Takes the step's log lines. Those with ``heldSuffix`` are facts, if the node is correct.
  package mutating func setLog(_ lines: [String], isCorrect: Bool) {
    log = lines.filter { !$0.hasSuffix(Self.heldSuffix) }
    if isCorrect { facts += lines.filter { $0.hasSuffix(Self.heldSuffix) } }
  }

  /// The node's input as text, such as `PREPARE view 0 slot 1 from replica 2`.
  package var input: String { note.isEmpty ? plainInput : "\(plainInput), \(note)" }

  /// Such as `view 2 slot 5`; empty in a system that has neither.
  package var position: String {
    // The `slot` of a write is its ticket.
    if action == "stored" || action == "failed" { return "" }
    return slot > 0 ? "view \(view) slot \(slot)" : view > 0 ? "view \(view)" : ""
  }

  private var plainInput: String {
    let viewAndSlot = position.isEmpty ? "" : " " + position
    return switch action {
    case "deliver": "\(label)\(viewAndSlot)\(values) from \(from ?? "")"
    case "drop": "\(label)\(viewAndSlot)\(values) from \(from ?? "") is lost"
    // The key of a timer need not be a slot.
    case "timer" where view == 0 && slot > 0: "timer \(label) \(slot) fires"
    case "timer": "timer \(label)\(viewAndSlot) fires"
    // A write to a file is not durable before `fsync`.
    case "stored" where label == "files": "a file operation ends"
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

  package init(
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

extension [TraceEntry] {
  /// Returns `steps` and the handlers whose facts have waited until one of them, in order.
  package func addingEmitters(to steps: [UInt64]) -> [UInt64] {
    var all = steps
    for release in self where release.action == "stored" && steps.contains(release.step) {
      // A node releases its facts in order, and a crash discards them.
      var waiting: [(fact: String, step: UInt64)] = []
      for event in self where event.node == release.node && event.step <= release.step {
        if event.action == "start" { waiting = [] }
        for fact in event.facts {
          if fact.hasSuffix(TraceEntry.heldSuffix) { waiting.append((fact, event.step)) }
          guard event.action == "stored", waiting.first?.fact == fact + TraceEntry.heldSuffix
          else { continue }
          let emitter = waiting.removeFirst().step
          if event.step == release.step, !all.contains(emitter) { all.append(emitter) }
        }
      }
    }
    return all.count == steps.count ? steps : all.sorted()
  }
}
