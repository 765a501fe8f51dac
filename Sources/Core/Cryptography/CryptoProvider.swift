import NocturneDeterminism

/// Holds the keys of one run, and signs and verifies for its nodes.
///
/// **Ideal signatures.** An ideal signature is a 128-bit keyed fingerprint of the signer, tag,
/// chain and message. Its secret is derived from the seed and never leaves this object. So a node
/// can obtain a valid signature only through ``sign(_:_:with:)`` with the owner's key, or by a
/// guess with a probability of about 2⁻¹²⁸. Unlike the textbook table of signed messages, this adds
/// nothing to the model checker's states. If messages are injected from outside the run, call
/// ``trackIssuedSignatures()``.
///
/// Not thread-safe. Results depend only on the mode, the seed and the sequence of calls.
public final class CryptoProvider {
  public let mode: CryptoMode
  /// The domain separator for hashes and signatures. Its chain ID is zero until ``setChainID(to:)``
  /// is called.
  public private(set) var domain = DomainSeparator()
  public var counters: CryptoCounters {
    var counters = counts
    counters.evictions = signatureCache.evictions + verificationCache.evictions
    return counters
  }

  @usableFromInline
  struct KeyRecord {
    @usableFromInline
    let publicKey: PublicKey
    /// The seed of the Ed25519 key pair; unused in the ideal mode.
    let seed: Bytes32
  }

  @usableFromInline
  var scratch = CanonicalWriter()
  @usableFromInline
  var counts = CryptoCounters()
  @usableFromInline
  var keys: [KeyRecord] = []
  /// A keyed hasher that has already absorbed the chain ID. Each message is hashed into a copy.
  @usableFromInline
  var base: KeyedFingerprint

  /// The run's hash cache; nil in `full` mode.
  public let hashCache: HashCache?

  /// The first 16 bytes of every issued signature; nil until ``trackIssuedSignatures()`` is called.
  @usableFromInline
  var issuedSignatures: LookupTable<Fingerprint128, Bool>?

  private let seed: UInt64
  private let secret: Bytes32
  private var signatureCache: TwoGenerationCache<Signature>
  private var verificationCache: TwoGenerationCache<Bool>
  private var sharedKeyCache: TwoGenerationCache<[UInt8]>

  /// The default number of entries after which a signature cache evicts its older half. All caches
  /// together then take about 30 MB.
  public static let cacheLimit = 1 << 16

  /// Creates a signer with no keys.
  ///
  /// - Parameters:
  ///   - mode: The signature scheme.
  ///   - seed: The run's seed, from which all keys and secrets are derived.
  ///   - cacheLimit: The capacity of one cache generation.
  public init(mode: CryptoMode, seed: UInt64, cacheLimit: Int = CryptoProvider.cacheLimit) {
    Sodium.ensureInitialised()
    self.mode = mode
    self.seed = seed
    secret = Self.deriveSecret("nct-secret", seed, role: "", index: 0).raw
    base = KeyedFingerprint(secret: secret)
    hashCache = mode == .full ? nil : HashCache(base: base)
    signatureCache = TwoGenerationCache(limit: cacheLimit)
    verificationCache = TwoGenerationCache(limit: cacheLimit)
    sharedKeyCache = TwoGenerationCache(limit: cacheLimit)
    setChainID(to: .zero)
  }

  /// Accepts only the signatures that this object issues from now on. This rejects signatures
  /// copied from another run with the same seed.
  public func trackIssuedSignatures() { issuedSignatures = LookupTable() }

  /// Records the signature as issued if tracking is on, and returns it.
  @inlinable
  func recordIssuedSignature(_ signature: Signature) -> Signature {
    if issuedSignatures != nil {
      issuedSignatures?.insert(Self.signatureLookupKey(of: signature), true)
    }
    return signature
  }

  @inlinable
  static func signatureLookupKey(of signature: Signature) -> Fingerprint128 {
    Fingerprint128(high: signature.head.word0, low: signature.head.word1)
  }

  /// Sets the chain ID for all later hashes and signatures. Call once the genesis is known.
  public func setChainID(to chain: Digest) {
    domain = DomainSeparator(chain: chain)
    base = KeyedFingerprint(secret: secret)
    base.absorb(chain.raw)
  }

  /// Derives a node's key: `crypto_sign_seed_keypair(SHA-256("nct-key" ‖ u64 seed ‖ role ‖ u32
  /// index))`.
  ///
  /// The key is the same in every mode, so any order that depends on keys is the same too.
  public func makeKey(role: String, index: UInt32) -> SigningKey {
    let seed = Self.deriveSecret("nct-key", seed, role: role, index: index).raw
    let record = KeyRecord(publicKey: Ed25519.publicKey(seed: seed), seed: seed)
    keys.append(record)
    return SigningKey(position: keys.count - 1)
  }

  private static func deriveSecret(
    _ label: StaticString, _ seed: UInt64, role: String, index: UInt32
  ) -> Digest {
    var writer = CanonicalWriter()
    // Safe: a static string is never freed.
    label.withUTF8Buffer { unsafe writer.put(raw: UnsafeRawBufferPointer($0)) }
    writer.put(seed)
    writer.put(raw: Array(role.utf8))
    writer.put(index)
    return Hashing.sha256(writer)
  }

  @inlinable
  public func publicKey(of key: SigningKey) -> PublicKey { keys[Int(key.position)].publicKey }

  /// The domain-separated SHA-256 of `body`, in every mode.
  @inlinable
  public func hash(_ body: some Canonical, _ tag: Tag) -> Digest {
    domain.hash(body, tag, scratch: &scratch, hashCache)
  }

  /// Signs `body`, prefixed with `tag` and the chain ID for domain separation.
  @inlinable
  public func sign(_ body: some Canonical, _ tag: Tag, with key: SigningKey) -> Signature {
    scratch.reset()
    switch mode {
    case .ideal:
      body.encode(into: &scratch)
      counts.signs += 1
      return recordIssuedSignature(idealSignature(tag, of: publicKey(of: key)))
    case .memo, .full:
      domain.writePrefix(tag, into: &scratch)
      body.encode(into: &scratch)
      return recordIssuedSignature(signEd25519(with: key))
    }
  }

  /// Returns whether `signature` is a valid signature by `key` of `body`, `tag` and the chain ID.
  @inlinable
  public func verify(
    _ signature: Signature, of body: some Canonical, _ tag: Tag, by key: PublicKey
  ) -> Bool {
    if issuedSignatures != nil, issuedSignatures?[Self.signatureLookupKey(of: signature)] == nil {
      return false
    }
    scratch.reset()
    switch mode {
    case .ideal:
      body.encode(into: &scratch)
      counts.verifies += 1
      return signature == idealSignature(tag, of: key)
    case .memo, .full:
      domain.writePrefix(tag, into: &scratch)
      body.encode(into: &scratch)
      return verifyEd25519(signature, by: key)
    }
  }

  /// Returns the keyed hash that replaces a real signature of the bytes in `scratch`.
  @inlinable
  func idealSignature(_ tag: Tag, of key: PublicKey) -> Signature {
    var fingerprint = base
    fingerprint.absorb(tag.word, 0)
    fingerprint.absorb(key.raw)
    // Safe: the pointer does not outlive the call.
    unsafe scratch.withUnsafeBytes { unsafe fingerprint.absorb($0) }
    let words = fingerprint.words
    return Signature(head: Bytes32(words.0, words.1, 0, 0), tail: Bytes32(0, 0, 0, 0))
  }

  /// The Ed25519 signature of the scratch writer's bytes.
  @usableFromInline
  func signEd25519(with key: SigningKey) -> Signature {
    let record = keys[Int(key.position)]
    let fingerprint = cacheKeyHasher(for: record.publicKey).words
    if mode == .memo, let signature = signatureCache.lookUpAndPromote(fingerprint) {
      counts.hits += 1
      return signature
    }
    // Safe: the pointer does not outlive the call.
    let signature = unsafe scratch.withUnsafeBytes {
      unsafe Ed25519.sign($0, seed: record.seed, publicKey: record.publicKey)
    }
    counts.signs += 1
    if mode == .memo { signatureCache.insert(fingerprint, signature) }
    return signature
  }

  /// Verifies an Ed25519 signature of the bytes in `scratch`.
  @usableFromInline
  func verifyEd25519(_ signature: Signature, by key: PublicKey) -> Bool {
    let ofMessage = cacheKeyHasher(for: key)
    var fingerprint = ofMessage
    fingerprint.absorb(signature.head)
    fingerprint.absorb(signature.tail)
    let words = fingerprint.words
    let known = verificationCache.lookUpAndPromote(words)
    if mode == .memo, let known {
      counts.hits += 1
      return known
    }
    // libsodium has made this very signature, for this key and these bytes. Only `memo` keeps them.
    var isValid = signatureCache[ofMessage.words] == signature
    if !isValid {
      // Safe: the pointer does not outlive the call.
      isValid = unsafe scratch.withUnsafeBytes { unsafe Ed25519.verify(signature, of: $0, by: key) }
    }
    counts.verifies += 1
    if known == nil {
      counts.distinct += 1
      verificationCache.insert(words, isValid)
    }
    return isValid
  }

  /// Returns a hasher that has absorbed `key` and the bytes in `scratch`, to make a cache key.
  private func cacheKeyHasher(for key: PublicKey) -> KeyedFingerprint {
    var fingerprint = base
    fingerprint.absorb(key.raw)
    // Safe: the pointer does not outlive the call.
    unsafe scratch.withUnsafeBytes { unsafe fingerprint.absorb($0) }
    return fingerprint
  }
}

extension CryptoProvider {
  /// Encrypts and authenticates `plaintext` with libsodium's `crypto_box`.
  ///
  /// The bytes are the same in every mode, so hashes of them are too. Equal plaintexts give equal
  /// boxes: include a sequence number to hide repetitions.
  ///
  /// - Returns: Nil if `receiver` is not a valid public key.
  public func seal(_ plaintext: [UInt8], with key: SigningKey, for receiver: PublicKey) -> [UInt8]?
  {
    guard let shared = sharedKey(of: key, receiver) else { return nil }
    let nonceKey = Hashing.blake2b(keys[Int(key.position)].seed.bytes + receiver.bytes)
    return AuthenticatedBox.seal(plaintext, key: shared, nonceKey: nonceKey.raw)
  }

  /// Decrypts a box between the owners of `key` and `sender`, in either direction.
  ///
  /// - Returns: Nil if the box was changed, or was sealed for another pair of keys.
  public func open(_ box: [UInt8], with key: SigningKey, from sender: PublicKey) -> [UInt8]? {
    sharedKey(of: key, sender).flatMap { AuthenticatedBox.open(box, key: $0) }
  }

  /// The key agreement is the slow part. Except in `full` mode, each pair of keys needs only one.
  private func sharedKey(of key: SigningKey, _ peer: PublicKey) -> [UInt8]? {
    let record = keys[Int(key.position)]
    var pair = KeyedFingerprint(secret: secret)
    pair.absorb(min(record.publicKey, peer).raw)
    pair.absorb(max(record.publicKey, peer).raw)
    if let known = sharedKeyCache.lookUpAndPromote(pair.words) { return known }
    let shared = AuthenticatedBox.sharedKey(seed: record.seed, own: record.publicKey, peer: peer)
    if mode != .full, let shared { sharedKeyCache.insert(pair.words, shared) }
    return shared
  }
}

@available(*, unavailable)
extension CryptoProvider: Sendable {}
