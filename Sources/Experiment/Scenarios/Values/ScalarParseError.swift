/// An error in a scalar value. The caller adds the source location.
struct ScalarParseError: Error {
  var code: ScenarioDiagnostic
  var message: String
  var hint: String?

  init(_ code: ScenarioDiagnostic, _ message: String, hint: String? = nil) {
    self.code = code
    self.message = message
    self.hint = hint
  }
}
