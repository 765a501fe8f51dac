import NocturneCryptography
import NocturneDeterminism

extension Context {
  /// Signs `body` with the node's key. `tag` provides domain separation.
  ///
  /// - Precondition: The node has a key.
  @inlinable
  public mutating func sign(_ body: some Canonical, _ tag: Tag) -> Signature {
    guard let key else { preconditionFailure("node \(me) has no key to sign with") }
    addCPUCost(.sign, tag)
    return cryptographer.sign(body, tag, with: key)
  }

  /// Signs `body` with the key of `owner`: this node, or a colluding Byzantine node.
  ///
  /// - Precondition: The node holds that key.
  @inlinable
  public mutating func sign(_ body: some Canonical, _ tag: Tag, as owner: NodeID) -> Signature {
    if owner == me { return sign(body, tag) }
    guard let grant = grants.first(where: { $0.holder == node && $0.owner == owner }) else {
      preconditionFailure("node \(me) has no key of node \(owner)")
    }
    addCPUCost(.sign, tag)
    return cryptographer.sign(body, tag, with: grant.key)
  }

  /// Verifies a signature, and charges the cost to the step.
  @inlinable
  public mutating func verify(
    _ signature: Signature, of body: some Canonical, _ tag: Tag, by key: PublicKey
  ) -> Bool {
    addCPUCost(.verify, tag)
    return cryptographer.verify(signature, of: body, tag, by: key)
  }

  /// Encrypts bytes so that only this node and the owner of `receiver` can read them.
  ///
  /// It charges no cost; call `work(_:)` for that.
  ///
  /// - Returns: Nil if `receiver` is not a valid public key.
  /// - Precondition: The node has a key.
  @inlinable
  public func seal(_ plaintext: [UInt8], for receiver: PublicKey) -> [UInt8]? {
    guard let key else { preconditionFailure("node \(me) has no key to seal with") }
    return cryptographer.seal(plaintext, with: key, for: receiver)
  }

  /// Decrypts a box between this node and the owner of `sender`; nil for any other bytes.
  @inlinable
  public func open(_ box: [UInt8], from sender: PublicKey) -> [UInt8]? {
    key.flatMap { cryptographer.open(box, with: $0, from: sender) }
  }

  /// Returns the hash of `body`, domain-separated by `tag` and the run's chain ID.
  @inlinable
  public mutating func hash(_ body: some Canonical, _ tag: Tag) -> Digest {
    addCPUCost(.hash, tag)
    return cryptographer.hash(body, tag)
  }

  /// The run's hash cache, if any. Hashing through the cache costs no virtual time.
  @inlinable
  public var hashCache: HashCache? { cryptographer.hashCache }

  @inlinable
  @inline(__always)
  mutating func addCPUCost(_ operation: CostModel.Operation, _ tag: Tag) {
    if costs.isFree { return }
    charge(operation, tag, times: 1)
  }

  @usableFromInline
  @inline(never)
  mutating func charge(_ operation: CostModel.Operation, _ tag: Tag, times count: UInt64) {
    let cost = costs.cost(of: operation, tag, at: node) * count
    accumulatedCost = accumulatedCost + cost
    if isInParallelGroup, cost != .zero { parallelGroups[parallelGroups.count - 1].append(cost) }
  }

  /// Returns false if a group is open already.
  @usableFromInline
  mutating func beginParallelGroup() -> Bool {
    if isInParallelGroup { return false }
    isInParallelGroup = true
    parallelGroups.append([])
    return true
  }

  @usableFromInline
  mutating func endParallelGroup() {
    isInParallelGroup = false
    if parallelGroups.last == [] { parallelGroups.removeLast() }
  }
}
