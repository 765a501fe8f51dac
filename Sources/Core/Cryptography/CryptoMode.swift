/// How signatures are made and checked in a run.
///
/// All modes accept and reject the same signatures; they differ in cost and in the signature's
/// bytes.
public enum CryptoMode: String, CaseIterable, Sendable {
  /// A keyed fingerprint replaces the signature. Takes tens of nanoseconds.
  case ideal
  /// Ed25519. A signature that the run has itself made for the same key and message is valid. Any
  /// other (message, signature, key) is verified once.
  case memo
  /// Ed25519 without caching.
  case full
}
