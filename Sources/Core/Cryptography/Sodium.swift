import NocturneCSodium

/// libsodium, initialised once.
enum Sodium {
  /// 0 on success, 1 if libsodium was already initialised, negative on failure.
  private static let status = sodium_init()

  /// Initialises libsodium on first use, and traps on failure.
  static func ensureInitialised() { precondition(status >= 0, "libsodium does not initialise") }
}
