import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
import Testing

/// Chooses two digits in silent steps. Its third step shows whether their number is a marked one.
private struct Lock: Node {
  typealias S = RandomProtocol

  let base: UInt16
  var steps: UInt8 = 0
  var number: UInt16 = 0

  /// The ends of the first and the last two rows, and a number that two digits cannot make.
  static func marks(base: UInt16) -> [UInt16] {
    let last: UInt16 = base - 1
    let starts: [UInt16] = [0, last - 1, last].map { $0 * base }
    return starts.flatMap { (start: UInt16) -> [UInt16] in [start, start + last] } + [base * base]
  }

  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    guard case .received = input else {
      for _ in 0..<3 { context.send(RandomMessage(0), to: context.me) }
      return
    }
    steps += 1
    if steps < 3 {
      number = number * base + UInt16(context.choose(Int(base)))
    } else if !Self.marks(base: base).contains(number) {
      number = .max
    }
  }

  init(base: UInt16) { self.base = base }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(base)
    writer.put(steps)
    writer.put(number)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    base = try reader.take()
    steps = try reader.take()
    number = try reader.take()
  }
}

@Suite("A node with more silent paths than one compound move may search")
struct SilentPathLimitTests {
  /// With 64 digits, the limit of 4,096 paths comes before the last first digit is expanded.
  @Test("The reduced search still finds every state, by a shortest path", arguments: [8, 64])
  func marks(base: UInt16) throws {
    var setting = ClusterSetting(
      Cluster([.init(group: "node", index: 0, node: Lock(base: base))]),
      CryptoProvider(mode: .ideal, seed: 0), ClusterBounds(network: .bag)
    ) { "\($0)" }
    let marks = Lock.marks(base: base)
    setting.propositions = marks.map { mark in
      .init("shows\(mark)") { _, node in node.steps == 3 && node.number == mark }
    }
    setting.modelProperties = marks.map {
      ModelProperty("Shows\($0)", .sometimes, "shows\($0)", about: "the node has chosen \($0)")
    }
    let both = try CompoundClusterTests.Comparison(ClusterSystem(setting))
    both.expectAgreement()
    let lengths = marks.map { both.compound["Shows\($0)"]?.path?.steps.count }
    #expect(lengths == [3, 3, 3, 3, 3, 3, nil])
    // A silent step leads to a state of its own only beyond the limit.
    #expect((both.compound.counts.distinct > Int(base)) == (base == 64))
  }
}
