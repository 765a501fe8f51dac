import NocturneCryptography
import NocturneDeterminism
import NocturneTemporalLogic

/// What a run keeps of a panic: a text for the reader, and the identity.
@Canonical
package struct PanicReport: Canonical, CustomDebugStringConvertible {
  /// A saved bug has room for more, but a signature is also a title.
  private static let maxSignatureLength = 1_000

  package var text: String
  /// One line. If it is too long, a hash stands for its end.
  package let signature: String

  package init(_ panic: Panic) {
    let whole = Self.line(panic.signature)
    let start = String(whole.unicodeScalars.prefix(Self.maxSignatureLength))
    text = panic.text
    signature =
      start == whole ? whole : start + "… " + Hashing.sha256(Array(whole.utf8)).hex.prefix(16)
  }

  package var debugDescription: String { text.debugDescription }

  /// The text with a space for each line break.
  package static func line(_ text: String) -> String {
    String(text.map { $0.isNewline ? " " : $0 })
  }

  /// The violation of `NoPanic`.
  package func violation(at moment: RunPosition, _ explanation: String) -> Violation {
    var violation = Violation(at: moment, explanation)
    violation.signature = signature
    return violation
  }
}
