import NocturneDeterminism

/// One item of a prefix: the scripted run after which a model check starts.
package enum PrefixStep: Equatable, Sendable {
  /// One step of a schedule.
  case single(Schedule.Step)
  /// Delivers the selected messages and completes the receivers' writes, oldest first.
  ///
  /// - Parameters:
  ///   - timers: The labels of the timers that fire, oldest first, when nothing else is left.
  ///   - until: A safety formula whose violation ends the item; nil to run until nothing is left.
  case run(Selection, timers: [UInt8], until: String?)
  /// Loses the selected messages that are in flight.
  case lose(Selection)
  /// Gives the receivers one forged message. Each selected one that changes them all is tried.
  case forge(Selection)

  /// A set of messages, by link and type.
  package struct Selection: Equatable, Sendable {
    /// The senders; nil for all nodes.
    package var senders: NodeSet?
    /// The receivers; nil for all nodes.
    package var receivers: NodeSet?
    /// The labels of the message types.
    package var labels: [UInt8]

    package init(from senders: NodeSet?, to receivers: NodeSet?, labels: [UInt8]) {
      self.senders = senders
      self.receivers = receivers
      self.labels = labels
    }
  }

  /// The formula that ends a `run` item.
  package var goal: String? { if case .run(_, _, let until) = self { until } else { nil } }
}

extension [PrefixStep] {
  /// The nodes that have crashed and not restarted at the end of the prefix.
  package var crashedNodes: NodeSet {
    reduce(NodeSet()) { down, item in
      guard case .single(let step) = item else { return down }
      return switch step.action {
      case .crash(let node): down.union([node])
      case .restart(let node): down.subtracting([node])
      default: down
      }
    }
  }
}
