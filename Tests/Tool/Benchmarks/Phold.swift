import NocturneKit

/// PHOLD, the standard synthetic benchmark for discrete-event simulators.
///
/// A fixed number of messages circulates among logical processes. Each arrival sends one new
/// message: to a random process with probability 1/4, otherwise to the same process. Each node
/// hosts several processes, which keeps the number of links small.
///
/// - Source: Fujimoto, *Performance of Time Warp Under Synthetic Workloads* (SCS 1990).
enum Phold: System {
  typealias Message = PholdMessage
  typealias Fact = NoTimerOrRecord

  /// The number of logical processes.
  static let processes = 1_024
  /// The number of nodes that host the logical processes.
  static let nodes = 32
  /// The number of events in a measurement.
  static let events: UInt64 = 2_000_000

  static func baseline(population: Int) -> Benchmark.Baseline {
    .program(
      .init(program: "phold", arguments: ["\(population)", "\(events)"], name: "C++ 4-ary heap"))
  }

  /// Creates a cluster in which `population` messages circulate.
  static func makeCluster(population: Int) -> Cluster<PholdNode> {
    Cluster(
      (0..<nodes).map { index in
        let share = population / nodes + (index < population % nodes ? 1 : 0)
        let node = PholdNode(id: UInt32(index), population: UInt32(share))
        return .init(group: "host", index: index, node: node)
      })
  }
}

/// A PHOLD message, addressed to a logical process.
@Canonical
struct PholdMessage: Labelled {
  static let labels = ["JOB"]

  var process: UInt32

  var label: UInt8 { 0 }

  func validate() throws(InvalidValue) {
    guard process < Phold.processes else { throw InvalidValue("no process \(process)") }
  }
}

/// A node that hosts several of PHOLD's logical processes.
@Canonical
struct PholdNode: Node {
  let id: UInt32
  let population: UInt32
  /// The number of messages received.
  private(set) var arrivals: UInt64 = 0

  mutating func step(_ input: Input<Phold>, _ context: inout Context<Phold>) {
    switch input {
    case .start:
      let share = UInt32(Phold.processes / Phold.nodes)
      for number in 0..<population {
        sendToProcess(id * share + number % share, &context)
      }
    case .received(let message, _):
      arrivals += 1
      let isRemote = context.choose(4) == 0
      sendToProcess(
        isRemote ? UInt32(context.choose(Phold.processes)) : message.process, &context)
    case .timerFired, .stored, .storeFailed: break
    }
  }

  func sendToProcess(_ process: UInt32, _ context: inout Context<Phold>) {
    let host = Int(process) / (Phold.processes / Phold.nodes)
    context.send(PholdMessage(process: process), to: NodeID(host))
  }
}
