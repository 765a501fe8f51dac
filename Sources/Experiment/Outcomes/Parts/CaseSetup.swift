import NocturneDeterminism

/// What a case has simulated, for a reader who does not have its scenario.
@Canonical
package struct CaseSetup: Canonical {
  /// The nodes of one role, in all or in one region.
  @Canonical
  package struct Nodes: Canonical {
    package var singular: String
    package var plural: String
    package var count: Int
    /// Their stake together; nil unless they are replicas with weights.
    package var stake: Int?

    package init(_ count: Int, singular: String, plural: String) {
      self.singular = singular
      self.plural = plural
      self.count = count
    }
  }

  @Canonical
  package struct Region: Canonical {
    package var name: String
    package var nodes: [Nodes]

    package init(_ name: String, _ nodes: [Nodes]) {
      self.name = name
      self.nodes = nodes
    }
  }

  /// A fault with fixed times.
  @Canonical
  package struct PlannedFault: Canonical {
    /// It has no measurements.
    package var window: FaultWindow
    /// A clause such as `eu-west-1 was cut off from the others`.
    package var text: String

    package init(_ window: FaultWindow, text: String) {
      self.window = window
      self.text = text
    }
  }

  /// A time in which no planned fault begins or ends, and who could reach whom in it.
  @Canonical
  package struct Stretch: Canonical {
    package var from: Ticks
    package var until: Ticks
    /// No more replicas than these all reached each other. Other faults can make them fewer.
    package var connectedReplicas = 0
    /// The faults that stop or separate replicas.
    package var faultsOfReplicas: [FaultWindow] = []
    /// The clients on a side that has no quorum, and the partitions that have put them there.
    package var isolatedClients = 0
    package var faultsOfClients: [FaultWindow] = []

    package init(from: Ticks, until: Ticks) {
      self.from = from
      self.until = until
    }
  }

  /// A stage of the load. Its rates are those of ``LoadCurve``, for all clients that have it.
  @Canonical
  package struct Stage: Canonical {
    package var name: String
    package var from: Ticks
    package var until: Ticks
    package var first: UInt64 = 0
    package var last: UInt64 = 0

    package init(_ name: String, from: Ticks, until: Ticks) {
      self.name = name
      self.from = from
      self.until = until
    }
  }

  package var system = ""
  package var nodes: [Nodes] = []
  package var regions: [Region] = []
  /// Both are 0 in a system without replicas.
  package var replicas = 0
  package var quorum = 0
  /// The weight of each replica; empty if each has one vote. The quorum is then a number of nodes.
  package var stake: [Int] = []
  package var clients = 0
  /// One phrase for each group of clients.
  package var loads: [String] = []
  package var stages: [Stage] = []
  /// A phrase about the cores, costs and bandwidth that the scenario sets; may be empty.
  package var hardware = ""
  /// Whether some nodes are programs for whose work no cost can be set.
  package var computesInNoTime: Bool = false
  /// A phrase about the delays of the links.
  package var network = ""
  package var duration = Ticks.zero
  package var warmup = Ticks.zero
  package var faults: [PlannedFault] = []
  /// Empty if only a run shows who is a member, or which faults happen.
  package var stretches: [Stretch] = []
  /// The faults without fixed times, each as a noun phrase.
  package var otherFaults: [String] = []
  /// The fields that each seed draws. The other values here are those of the file.
  package var drawn: [String] = []

  package init() {}

  package func fault(in window: FaultWindow) -> PlannedFault? {
    faults.first { $0.window.isSameFault(as: window) }
  }
}
