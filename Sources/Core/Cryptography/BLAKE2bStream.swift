import NocturneCSodium

/// An incremental BLAKE2b-256 hash.
///
/// - Source: Saarinen and Aumasson, *The BLAKE2 Cryptographic Hash* (RFC 7693).
@safe
package struct BLAKE2bStream: ~Copyable {
  /// Two libsodium states: the running state, then a scratch copy for `snapshot()`.
  private let state: UnsafeMutableRawPointer
  private let stateSize: Int

  package init() {
    Sodium.ensureInitialised()
    // Round up to the alignment, so that the second state is aligned too.
    stateSize = (crypto_generichash_statebytes() + 63) & ~63
    // Safe: the type is noncopyable, so `deinit` frees this memory exactly once.
    unsafe state = UnsafeMutableRawPointer.allocate(byteCount: 2 * stateSize, alignment: 64)
    // Safe: libsodium's state is opaque, and requires only 64-byte alignment.
    _ = unsafe crypto_generichash_init(OpaquePointer(state), nil, 0, Bytes32.count)
  }

  deinit {
    // Safe: this value is the only owner of the memory.
    unsafe state.deallocate()
  }

  package mutating func update(_ bytes: UnsafeRawBufferPointer) {
    // Safe: the state is initialised and exclusively owned. libsodium does not keep `bytes`.
    _ = unsafe crypto_generichash_update(
      OpaquePointer(state), bytes.baseAddress?.assumingMemoryBound(to: UInt8.self),
      UInt64(bytes.count))
  }

  /// The digest of the bytes so far. The stream remains usable.
  package mutating func currentDigest() -> Digest {
    // Safe: the allocation holds two states. Finalising destroys a state, so use a copy.
    let copy = unsafe state + stateSize
    unsafe copy.copyMemory(from: state, byteCount: stateSize)
    // Safe: `digest` has room for 32 bytes, the output length set in `init`.
    return unsafe Digest(
      Bytes32 { digest in
        _ = unsafe crypto_generichash_final(OpaquePointer(copy), digest, Bytes32.count)
      })
  }
}
