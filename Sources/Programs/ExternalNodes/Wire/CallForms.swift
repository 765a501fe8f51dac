import NocturneScenarios

/// The syntax of some calls. Each is a list of its name and its values.
struct CallForms {
  private let noun: String
  /// Each call's name, and the names of its values. An optional value ends with `?`.
  private let forms: [[String]]
  private let names: [String]

  init(_ noun: String, _ forms: [[String]]) {
    self.noun = noun
    self.forms = forms
    names = forms.map { $0[0] }
  }

  func hasName(of json: JSON) -> Bool {
    json.parts.first?.stringValue.map(names.contains) == true
  }

  func read(_ json: JSON) throws(WireError) -> (form: [String], parts: [JSON]) {
    let parts = try json.list("a \(noun)")
    let form = forms[try (parts.first ?? json).word("the \(noun)", among: names)]
    guard (form.count { !$0.hasSuffix("?") }...form.count).contains(parts.count) else {
      throw json.error(
        "the \(noun) has the wrong number of values",
        hint: "write [\"\(form[0])\", \(form.dropFirst().joined(separator: ", "))]")
    }
    return (form, parts)
  }
}
