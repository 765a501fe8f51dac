extension CanonicalWriter {
  /// The 64-bit fingerprint of the written bytes.
  @inlinable
  public var fingerprint: UInt64 {
    // Safe: the pointer does not outlive the call.
    unsafe withUnsafeBytes { unsafe Fingerprint.hash64($0) }
  }
}
