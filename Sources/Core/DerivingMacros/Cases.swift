import SwiftSyntax

/// The cases of an enumeration, in their order.
struct Cases {
  /// A case.
  struct Case {
    var name: String
    /// The labels of its values; nil for one without a label.
    var labels: [String?]
    /// The types of its values.
    var types: [String]
  }

  var all: [Case]

  init(of members: MemberBlockItemListSyntax) {
    all = members.compactMap { $0.decl.as(EnumCaseDeclSyntax.self) }.flatMap(\.elements).map {
      one in
      Case(
        name: one.name.text,
        labels: one.parameterClause?.parameters.map { $0.firstName?.text } ?? [],
        types: one.parameterClause?.parameters.map(\.type.trimmedDescription) ?? [])
    }
  }
}
