import SwiftSyntax
import SwiftSyntaxBuilder
import SwiftSyntaxMacros

/// Implements `@Facts`: each enum case becomes a proposition, and each associated value a field.
struct FactsMacro: ExtensionMacro {
  static func expansion(
    of node: AttributeSyntax, attachedTo declaration: some DeclGroupSyntax,
    providingExtensionsOf type: some TypeSyntaxProtocol, conformingTo protocols: [TypeSyntax],
    in context: some MacroExpansionContext
  ) throws -> [ExtensionDeclSyntax] {
    let cases = EnumCases(of: declaration.memberBlock.members).all
    if cases.isEmpty { throw MacroError("@Facts is for enumerations with cases") }
    if let bad = cases.first(where: { $0.labels.contains(nil) || $0.labels.count > 8 }) {
      throw MacroError(
        "'\(bad.name)' may have up to 8 values, each with a label for formulas to use")
    }
    let fields = cases.map { enumCase in
      let fields = zip(enumCase.labels, enumCase.types).map {
        ".init(\"\($0 ?? "")\", \($1).factKind)"
      }
      return "[\(fields.joined(separator: ", "))]"
    }
    func branches(_ open: String, _ member: String, _ close: String) -> String {
      cases.map { enumCase in
        let names = enumCase.labels.indices.map { "value\($0)" }
        let pattern =
          names.isEmpty
          ? ".\(enumCase.name)" : "let .\(enumCase.name)(\(names.joined(separator: ", ")))"
        return
          "case \(pattern): \(open)\(names.map { $0 + member }.joined(separator: ", "))\(close)"
      }.joined(separator: "\n")
    }
    return [
      try ExtensionDeclSyntax(
        """
        extension \(type.trimmed) {
          \(raw: declaration.access)static var fields: [[Proposition.Field]] { [\(raw: fields.joined(separator: ", "))] }
          \(raw: declaration.access)var values: FactValues {
            switch self {
            \(raw: branches("FactValues(", ".factValue", ")"))
            }
          }
          \(raw: declaration.access)var data: [FactDatum] {
            switch self {
            \(raw: branches("[", ".factDatum", "]"))
            }
          }
        }
        """)
    ]
  }
}
