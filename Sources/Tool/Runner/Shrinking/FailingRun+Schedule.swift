import NocturneKit
import Simulation

// The scenarios under which a schedule can repeat a run.
extension FailingRun {
  /// Adds a schedule with only the `crash` and `heal` steps, so that the scenario parser accepts
  /// the document. The real steps are passed to each run separately.
  private func addPlaceholderSchedule(of document: inout ScenarioDocument, isHealed: Bool) {
    let steps = crashingClients.map { "{crash: \($0)}" } + (isHealed ? ["{heal: core}"] : [])
    if !steps.isEmpty { document.setField("schedule", "[\(steps.joined(separator: ", "))]") }
    if isHealed { document.removeField("liveness.after") }
  }

  /// The names of the crashing nodes that are not replicas.
  private var crashingClients: [String] {
    let scenario = self.scenario.scenario
    let replicas = scenario.serverNodes
    var nodes = NodeSet()
    for entry in entries {
      if case .crash(let node) = entry.step.action, !replicas.contains(node) { nodes.insert(node) }
    }
    return nodes.filter { Int($0.index) < scenario.nodeCount }.map(scenario.name)
  }

  /// The scenario with its link delays, but without crashes and link faults.
  ///
  /// - Parameter keepsPartitions: Whether to keep partitions and pauses.
  func scenarioWithoutLinkFaults(keepsPartitions: Bool) -> ScenarioDocument {
    var document = self.document
    for field in ["crashes", "triggers", "gst", "mode"]
      + (keepsPartitions ? [] : ["partitions", "pauses"])
    {
      document.removeField(field)
    }
    if !keepsPartitions { document.removeRoundPartitions() }
    addPlaceholderSchedule(of: &document, isHealed: true)
    document.removeLinkFaults()
    return document
  }

  /// The scenario without the fields that a schedule replaces. Steps cannot express store faults,
  /// so those may be kept. The leaders of `rounds:` stay, because the nodes read them.
  func scenarioForSchedule(keepsStoreFaults: Bool, isHealed: Bool = false)
    -> ScenarioDocument
  {
    var document = self.document
    for field in Self.fieldsReplacedBySchedule
    where !isHealed || !Self.fieldsAfterGST.contains(field) {
      document.removeField(field)
    }
    document.removeRoundPartitions()
    addPlaceholderSchedule(of: &document, isHealed: isHealed)
    // Shrinking may go on from the saved file, and must then keep the order too.
    let isOrdered = self.document.scalarValue("links.default.fifo") == "true"
    document.setField(
      "links", isOrdered && !scenario.scenario.hasLossyLinks ? "{default: {fifo: true}}" : "{}")
    for store in outcome.stores {
      if !keepsStoreFaults { document.removeField("stores.\(store)") }
      document.setField("stores.\(store).delay", "0 ms")
    }
    return document
  }

  private static let fieldsReplacedBySchedule = [
    "links", "bandwidth", "classes", "costs", "cores", "partitions", "crashes", "pauses", "gst",
    "triggers", "delta", "warmup", "duration", "mode", "liveness", "schedule",
  ]

  /// The fields that a run needs to continue after GST.
  private static let fieldsAfterGST = ["liveness", "duration", "delta"]
}
