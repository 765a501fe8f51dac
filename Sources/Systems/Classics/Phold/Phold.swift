public import NocturneKit

/// PHOLD, the standard synthetic benchmark for discrete-event simulators.
///
/// A fixed number of messages circulates among logical processes. Each arrival sends one new
/// message: to a random process with probability 1/4, otherwise to the same process. Each node
/// hosts several processes, which keeps the number of links small.
///
/// - Source: Fujimoto, *Performance of Time Warp Under Synthetic Workloads* (SCS 1990).
public enum Phold: System {
  public typealias Message = PholdMessage
  public typealias Timer = NoTimerOrRecord
  public typealias Record = NoTimerOrRecord
  public typealias Fact = NoTimerOrRecord

  /// The number of logical processes.
  public static let processes = 1_024
  /// The number of nodes that host the logical processes.
  public static let nodes = 32

  /// Creates a cluster in which `population` messages circulate.
  public static func makeCluster(population: Int) -> Cluster<PholdNode> {
    Cluster(
      (0..<nodes).map { index in
        let share = population / nodes + (index < population % nodes ? 1 : 0)
        return .init(group: "host", index: index, node: PholdNode(id: index, population: share))
      })
  }
}

/// A PHOLD message, addressed to a logical process.
@frozen
public struct PholdMessage: Labelled {
  public static let labels = ["JOB"]

  public var process: UInt32

  @inlinable
  public init(process: UInt32) { self.process = process }

  @inlinable
  public var label: UInt8 { 0 }

  @inlinable
  public func encode(into writer: inout CanonicalWriter) { writer.put(process) }

  /// Decodes a message, and rejects a process index that is out of range.
  @inlinable
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    process = try reader.take()
    guard process < Phold.processes else {
      throw .notCanonical("no process \(process)", at: reader.offset - 4)
    }
  }
}

/// A node that hosts several of PHOLD's logical processes.
@Canonical
@frozen
public struct PholdNode: Node {
  public typealias S = Phold

  @usableFromInline
  let id: UInt32
  @usableFromInline
  let population: UInt32
  /// The number of messages received.
  @inlinable
  public var arrivals: UInt64 { arrivalCount }

  @usableFromInline
  var arrivalCount: UInt64 = 0

  init(id: Int, population: Int) {
    self.id = UInt32(id)
    self.population = UInt32(population)
  }

  @inlinable
  public mutating func step(_ input: Input<Phold>, _ context: inout Context<Phold>) {
    switch input {
    case .start:
      let share = UInt32(Phold.processes / Phold.nodes)
      for number in 0..<population {
        sendToProcess(id * share + number % share, &context)
      }
    case .received(let message, _):
      arrivalCount += 1
      let isRemote = context.choose(4) == 0
      sendToProcess(
        isRemote ? UInt32(context.choose(Phold.processes)) : message.process, &context)
    case .timerFired, .stored, .storeFailed: break
    }
  }

  @inlinable
  func sendToProcess(_ process: UInt32, _ context: inout Context<Phold>) {
    let host = Int(process) / (Phold.processes / Phold.nodes)
    context.send(PholdMessage(process: process), to: NodeID(host))
  }

}
