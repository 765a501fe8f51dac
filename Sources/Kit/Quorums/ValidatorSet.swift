import NocturneCryptography
import NocturneMachine
import NocturneScenarios

/// The replicas that may vote: their public keys, and how many of them make a quorum.
@Canonical
public struct ValidatorSet: Canonical {
  /// The keys, in the order of node IDs from 0.
  public let keys: [PublicKey]
  public let quorum: Int
  /// The number of Byzantine replicas that the protocol tolerates, f.
  public let faults: Int
  /// All replicas, for a broadcast.
  public let all: NodeSet

  public init(keys: [PublicKey], quorum: Int, faults: Int) {
    self.keys = keys
    self.quorum = quorum
    self.faults = faults
    all = NodeSet(keys.indices)
  }

  /// Takes `quorum` and `f` from a scenario. Register the system with `implements: [.quorum]`.
  public init(_ scenario: Scenario, keys: [PublicKey]) {
    self.init(keys: keys, quorum: scenario.cluster.quorum, faults: scenario.cluster.faults)
  }

  @inlinable
  public var count: Int { keys.count }

  /// Whether `signer` is a replica and has signed the value.
  @inlinable
  public func verify<Body: Signable, S>(
    _ value: Signed<Body>, by signer: NodeID, _ context: inout Context<S>
  ) -> Bool {
    Int(signer.index) < count
      && context.verify(value.signature, of: value.body, Body.tag, by: keys[Int(signer.index)])
  }

  /// Whether the certificate has a quorum of signatures, all valid and all of replicas.
  ///
  /// The node verifies them in parallel on its idle cores.
  @inlinable
  public func verify<Body, S>(_ certificate: QuorumCertificate<Body>, _ context: inout Context<S>)
    -> Bool
  {
    certificate.signatures.count >= quorum
      && context.inParallel { context in
        certificate.signatures.allSatisfy {
          verify(Signed(body: certificate.body, signature: $0.value), by: $0.key, &context)
        }
      }
  }
}
