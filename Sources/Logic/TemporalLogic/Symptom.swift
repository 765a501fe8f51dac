import NocturneDeterminism

/// The identity of a failure. Two runs fail in the same way if their symptoms are equal.
///
/// That is a guess: one mistake can have several symptoms, and two mistakes can share one.
@Canonical
package struct Symptom: Canonical {
  package let property: String
  /// Either `violated` or `presumablyViolated`; `inconclusive` if the failure may show no bug.
  package let verdict: Verdict
  /// The ``Panic/signature`` of a panic or an exit; nil for another failure.
  package let signature: String?

  package init(property: String, verdict: Verdict = .violated, signature: String? = nil) {
    self.property = property
    self.verdict = verdict
    self.signature = signature
  }

  /// Returns nil unless the result is a failure.
  package init?(of property: String, _ result: MonitorResult) {
    guard result.verdict == .violated || result.verdict == .presumablyViolated else { return nil }
    self.init(property: property, verdict: result.verdict, signature: result.violation?.signature)
  }

  /// False for a panic or an exit without a frame of the user's code. Many bugs can share that.
  package var namesOneBug: Bool {
    guard let signature else { return true }
    let isEnding: Bool = signature.hasPrefix("the program ") || signature.hasPrefix("your program ")
    return !isEnding && !signature.hasSuffix(" (\(Panic.unknownPlace))")
  }

  /// The property and the signature.
  package var title: String { property + (signature.map { ": " + $0 } ?? "") }
}

/// An exception, a panic, an exit or a hang in the user's code.
@Canonical
package struct Panic: Canonical {
  /// A call in the stack.
  @Canonical
  package struct Frame: Canonical {
    package let function: String
    /// The text of the statement, or else its line within the function, such as `+3`.
    package let statement: String

    package init(function: String, statement: String) {
      self.function = function
      self.statement = statement
    }
  }

  /// The name of the property that a panic violates.
  package static let property = "NoPanic"

  /// The statement of a frame that stands for a whole program or thread.
  package static let unknownPlace: String = "end"

  /// The message for the reader. It may have values that differ from run to run.
  package let text: String
  /// The type of the exception, or the kind of exit.
  package let type: String
  /// The frames of the user's code, the innermost first.
  package let frames: [Frame]

  package init(_ text: String, type: String = "", frames: [Frame] = []) {
    self.text = text
    self.type = type
    self.frames = Array(frames.prefix(3))
  }

  /// The type and the frames, which outlast edits elsewhere in the code.
  ///
  /// Without frames, only the whole text can distinguish two panics.
  package var signature: String {
    if frames.isEmpty { return text }
    return type + " in "
      + frames.map { "\($0.function) (\($0.statement))" }.joined(separator: " < ")
  }
}
