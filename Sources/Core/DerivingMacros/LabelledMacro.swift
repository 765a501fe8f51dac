import SwiftSyntax
import SwiftSyntaxBuilder
import SwiftSyntaxMacros

/// Implements `@Labelled`: names each enum case, by its identifier or by the attribute's arguments.
struct LabelledMacro: ExtensionMacro {
  static func expansion(
    of node: AttributeSyntax, attachedTo declaration: some DeclGroupSyntax,
    providingExtensionsOf type: some TypeSyntaxProtocol, conformingTo protocols: [TypeSyntax],
    in context: some MacroExpansionContext
  ) throws -> [ExtensionDeclSyntax] {
    guard declaration.is(EnumDeclSyntax.self) else {
      throw MacroError("@Labelled is for enumerations")
    }
    let cases = EnumCases(of: declaration.memberBlock.members).all
    var names = cases.map { "\"\($0.name)\"" }
    if case .argumentList(let list)? = node.arguments {
      names = list.map(\.expression.trimmedDescription)
      guard names.count == cases.count else {
        throw MacroError("@Labelled has \(names.count) names for \(cases.count) cases")
      }
    }
    let numbers = cases.enumerated().map { "case .\($1.name): \($0)" }
    let access = declaration.access
    let typeName = declaration.as(EnumDeclSyntax.self)?.name.text
    var extraProperties = ""
    for (name, kind) in [("view", "UInt32"), ("slot", "UInt64")]
    where typeName == "Message" || typeName == "Timer" && name == "view" {
      extraProperties += try generateViewOrSlotGetter(name, kind, of: cases, in: declaration)
    }
    return [
      try ExtensionDeclSyntax(
        """
        extension \(type.trimmed) {
          \(raw: access)static var labels: [String] { [\(raw: names.joined(separator: ", "))] }
          \(raw: access)var label: UInt8 {
            switch self {
            \(raw: numbers.joined(separator: "\n"))
            }
          }
          \(raw: extraProperties)
        }
        """)
    ]
  }

  /// Generates the `view` or `slot` property from the associated values with that label. Returns an
  /// empty string if there are none, or if the enum already declares the property.
  private static func generateViewOrSlotGetter(
    _ name: String, _ kind: String, of cases: [EnumCases.Case], in declaration: some DeclGroupSyntax
  ) throws -> String {
    let variables = declaration.memberBlock.members.compactMap {
      $0.decl.as(VariableDeclSyntax.self)
    }
    if let own = variables.flatMap(\.bindings).first(where: {
      $0.pattern.trimmedDescription == name
    }) {
      if own.typeAnnotation?.type.trimmedDescription == kind { return "" }
      throw MacroError("'\(name)' must be a \(kind); the engines would not see one of another type")
    }
    guard cases.contains(where: { $0.labels.contains(name) }) else { return "" }
    let lines = cases.map { enumCase in
      guard enumCase.labels.contains(name) else { return "case .\(enumCase.name): 0" }
      let pattern = enumCase.labels.map { $0 == name ? "let value" : "_" }.joined(separator: ", ")
      return "case .\(enumCase.name)(\(pattern)): \(kind)(clamping: value)"
    }
    return
      "\(declaration.access)var \(name): \(kind) {\nswitch self {\n\(lines.joined(separator: "\n"))\n}\n}\n"
  }
}
