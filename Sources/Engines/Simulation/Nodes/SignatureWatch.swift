import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneTemporalLogic

/// Checks the property `SignaturesVerified`.
///
/// A node may carry a false signature as mere data, but then it keeps the signed values beside it.
/// A node that parts the signature from all of them, and lists it with genuine ones, has counted it
/// for a certificate of its own.
struct SignatureWatch {
  /// A spoilt signature at one correct node.
  private struct Holding: Comparable {
    let node: UInt16
    let signature: [UInt8]

    static func < (left: Self, right: Self) -> Bool {
      left.node == right.node
        ? left.signature.lexicographicallyPrecedes(right.signature) : left.node < right.node
    }
  }

  private struct History {
    /// For each way in which it came, the values beside it.
    var neighbours: [[String]] = []
    /// The first message in which an attacker sent it.
    var origin: (attacker: NodeID, type: String, step: UInt64)?
  }

  /// The property's place among the verdicts.
  let index: Int
  /// Whether an attacker has sent a spoilt signature. Until then, no step needs watching.
  var isActive: Bool = false
  /// The nodes that an attacker has given one that they could count.
  private(set) var targets: NodeSet = []
  private var histories: OrderedMap<Holding, History> = OrderedMap()

  init(at index: Int) { self.index = index }

  /// - Parameter isAttacker: Whether the sender is a Byzantine node of the receiver's role.
  mutating func noteArrival(
    of signature: SpoiltSignature, in type: String, from sender: NodeID, isAttacker: Bool,
    at moment: RunPosition
  ) {
    let holding: Holding = Holding(node: moment.node, signature: signature.bytes)
    // A certificate names the signer too.
    let signer: String = "\(sender.index)"
    let neighbours: [String] = signature.neighbours.filter { $0 != signer }
    if histories[holding]?.neighbours.contains(neighbours) != true {
      histories[holding, default: History()].neighbours.append(neighbours)
    }
    guard isAttacker, !neighbours.isEmpty, histories[holding]?.origin == nil else { return }
    histories[holding]?.origin = (sender, type, moment.step)
    targets.insert(NodeID(Int(moment.node)))
  }

  /// Judges a signature that a correct node sends to another node.
  func violation(bySending signature: SpoiltSignature, in type: String, at moment: RunPosition)
    -> Violation?
  {
    guard let history = histories[Holding(node: moment.node, signature: signature.bytes)],
      let origin = history.origin, let item = signature.itemOfCertificate,
      history.neighbours.allSatisfy({ !$0.isEmpty && !$0.contains(where: item.contains) })
    else { return nil }
    return Violation(
      at: moment,
      "node \(moment.node) accepted a signature that was never made, in \(origin.type) from node "
        + "\(origin.attacker.index), and built it into \(type)", against: origin.step)
  }
}
