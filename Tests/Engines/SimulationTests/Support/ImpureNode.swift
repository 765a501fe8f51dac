import NocturneDeterminism
import NocturneMachine
import Synchronization

/// A nondeterministic node. It sends itself numbers that, from some point on, depend on a global
/// counter.
struct ImpureNode: Node {
  typealias S = Toy

  /// Global state, which a valid node must not read.
  static let steps = Atomic<UInt64>(0)

  /// The first number that depends on the global counter.
  var from: UInt64
  var count: UInt64 = 0

  init(from: UInt64) { self.from = from }

  mutating func step(_ input: Input<Toy>, _ context: inout Context<Toy>) {
    let all = Self.steps.wrappingAdd(1, ordering: .relaxed).newValue
    count += 1
    context.send(ToyMessage(count >= from ? all << 32 | count : count), to: context.me)
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(from)
    writer.put(count)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    from = try reader.take()
    count = try reader.take()
  }
}
