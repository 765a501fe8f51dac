import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneQuorums
import NocturneTestScale
import Testing

@testable import NocturneFaults

@Canonical
private struct Bundle: Signable {
  static let tag = Tag("bundle")
  var certificate: QuorumCertificate<Choice>
  var request: Signed<Choice>
}

private enum Bundling: System {
  @Canonical @Labelled
  enum Message: Labelled { case bundle(Signed<Bundle>) }
  typealias Fact = NoTimerOrRecord
}

/// It says nothing about how to sign a changed message.
@Canonical
private struct Bundler: Forging {
  let bundle: Bundle

  func step(_: Input<Bundling>, _ context: inout Context<Bundling>) {
    context.send(.bundle(context.signed(bundle)), to: NodeID(1))
  }

  func signableMessages(given _: [Bundling.Message], _: inout Context<Bundling>) -> [Bundling
    .Message]
  { [] }
}

struct InnerSignatureTests {
  private let poll = QuorumTests()

  private func isSigned<Body: Signable>(_ value: Signed<Body>, by node: Int) -> Bool {
    poll.step {
      $0.verify(
        value.signature, of: value.body, Body.tag, by: poll.crypto.publicKey(of: poll.keys[node]))
    }
  }

  /// The changed bundles of replica 0 that have its valid signature. The request is that of node 4.
  private func forged(withAccomplice: Bool) -> [Bundle] {
    let honest = Bundle(certificate: poll.certificate(by: [1, 2, 3]), request: poll.vote(7, by: 4))
    return (1...TestScale.count(UInt64(1_000), quick: withAccomplice ? 200 : 400)).flatMap { seed in
      var node = ByzantineWrapper(
        Bundler(bundle: honest),
        behaviours: [Behaviour(.mutate(MessageMutator(chance: .always)), number: BehaviourSet(0))])
      var context = Context<Bundling>(
        cryptographer: poll.crypto, costs: CostModel(),
        choices: .randomPerNode(seed: seed, nodes: 1))
      if withAccomplice {
        context.addAccomplice(NodeID(4), of: NodeID(0))
        context.grantKey(poll.keys[4], of: NodeID(4), to: NodeID(0))
      }
      context.beginStep(as: NodeID(0), at: .zero, key: poll.keys[0], nextTicket: 0)
      node.step(.start(durable: []), &context)
      return context.effects.flatMap(\.sentMessages).compactMap { sent -> Bundle? in
        guard case .bundle(let signed) = sent.message, signed.body != honest,
          isSigned(signed, by: 0)
        else { return nil }
        return signed.body
      }
    }
  }

  @Test func anInnerSignatureIsSpoiledOrRepeatedUnderAValidOuterOne() {
    let good = poll.certificate(by: [1, 2, 3]).signatures.values
    let bundles = forged(withAccomplice: false)
    let signatures = bundles.map(\.certificate.signatures.values).filter { $0.count == 3 }
    #expect(signatures.contains { Set($0).count == 2 })
    #expect(signatures.contains { Set($0).subtracting(good).count == 1 })
    #expect(!bundles.contains { $0.request.body.value != 7 && isSigned($0.request, by: 4) })
  }

  @Test func aChangedRequestIsSignedWithTheKeyOfAnAccomplice() {
    #expect(
      forged(withAccomplice: true).contains {
        $0.request.body.value != 7 && isSigned($0.request, by: 4)
      })
  }
}
