/// Why a text is not the value it should be.
struct Malformed: Error {
  var code: ScenarioDiagnostic
  var message: String
  var hint: String?

  init(_ code: ScenarioDiagnostic, _ message: String, hint: String? = nil) {
    self.code = code
    self.message = message
    self.hint = hint
  }
}
