import SwiftSyntax

/// The cases of an enum, in declaration order.
struct EnumCases {
  struct Case {
    var name: String
    /// The label of each associated value; nil if it has none.
    var labels: [String?]
    /// The type of each associated value.
    var types: [String]
  }

  var all: [Case]

  init(of members: MemberBlockItemListSyntax) {
    all = members.compactMap { $0.decl.as(EnumCaseDeclSyntax.self) }.flatMap(\.elements).map {
      enumCase in
      Case(
        name: enumCase.name.text,
        labels: enumCase.parameterClause?.parameters.map { $0.firstName?.text } ?? [],
        types: enumCase.parameterClause?.parameters.map(\.type.trimmedDescription) ?? [])
    }
  }
}
