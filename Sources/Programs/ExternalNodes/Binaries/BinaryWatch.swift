import NocturneKit
import NocturneOutcomes

/// What the kernels of a run's binaries report beside their effects.
struct BinaryWatch {
  /// The place on this machine of each file that was loaded, by the path that the programs see.
  private var loaded: OrderedMap<String, String> = OrderedMap()
  /// The loop in which a thread of each node waits for another one.
  private var spins: OrderedMap<NodeID, String> = OrderedMap()
  private(set) var spinPlaces: Set<String> = []
  /// The instances that have run, the latest one last.
  private(set) var instances: [(node: NodeID, instance: Int)] = []

  mutating func read(_ reply: Conversation.Reply, of node: NodeID, instance: Int?) {
    guard let instance else { return }
    for (path, place) in reply.loaded?.members ?? [] {
      loaded[path.stringValue ?? ""] = place.stringValue
    }
    spins[node] = reply.spins?.stringValue
    if let place = spins[node] { spinPlaces.insert(place) }
    if instances.last?.instance == instance { return }
    instances.removeAll { $0.node == node }
    instances.append((node, instance))
  }

  /// The latest instance of a node, or of any node.
  func instance(of node: NodeID?) -> Int? {
    instances.last { $0.node == node ?? $0.node }?.instance
  }

  /// Says why a run that has ended with a spinning thread shows neither a bug nor its absence.
  func lastingSpin(in scenario: Scenario) -> String? {
    spins.first.map { Self.busyLoop(of: scenario.name(of: $0.key), in: $0.value) }
  }

  static func busyLoop(of node: String, in place: String?) -> String {
    "\(node) is in a busy loop\(place.map { " in " + $0 } ?? ""), which may only wait for time to "
      + "pass or for another thread; both happen only at system calls"
  }

  var loadedFiles: [Named<String>] { loaded.map { Named($0.key, LoadedFiles.note($0.value)) } }
}

extension RunOutcome {
  /// The loaded files that the saved run had with other bytes, and the programs that it lacked.
  func files(changedSince saved: Scenario) -> [String] {
    let known: [Named<String>] = saved.loadedFiles
    return loadedFiles.filter { file in
      let isProgram: Bool = file.name.hasPrefix(LinuxBinary.programFolder + "/") && !known.isEmpty
      return !known.contains(file) && (isProgram || known.contains { $0.name == file.name })
    }.map(\.name)
  }
}
