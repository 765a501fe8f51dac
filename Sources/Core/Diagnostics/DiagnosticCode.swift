/// An enum of the diagnostic codes that one module can report.
///
/// Write ``explanation`` as a `switch` without `default`, so that the compiler demands an
/// explanation for each new code.
///
/// ```swift
/// enum RecipeDiagnostic: String, DiagnosticCode {
///   case tooSalty = "too-salty"
///
///   var explanation: Explanation {
///     switch self {
///     case .tooSalty: Explanation("Too much salt", "Use at most 10 g.", example: "salt: 50 g")
///     }
///   }
/// }
/// ```
package protocol DiagnosticCode: CaseIterable, RawRepresentable<String>, Hashable, Sendable {
  /// The text that `nocturne explain` prints for this code.
  var explanation: Explanation { get }
}

/// The documentation of a diagnostic code.
package struct Explanation: Hashable, Sendable {
  /// A one-line title.
  package let summary: String
  /// A paragraph on the problem and how to fix it.
  package let text: String
  /// An input that causes the diagnostic, optionally followed by a corrected version.
  package let example: String

  package init(_ summary: String, _ text: String, example: String) {
    self.summary = summary
    self.text = text
    self.example = example
  }
}
