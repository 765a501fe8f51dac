import SwiftSyntax
import SwiftSyntaxBuilder
import SwiftSyntaxMacros

/// Implements `@Flattened`. Each case of the enum wraps another enum, and the macro numbers all the
/// inner cases as one list.
struct FlattenedMacro: ExtensionMacro {
  static func expansion(
    of node: AttributeSyntax, attachedTo declaration: some DeclGroupSyntax,
    providingExtensionsOf type: some TypeSyntaxProtocol, conformingTo protocols: [TypeSyntax],
    in context: some MacroExpansionContext
  ) throws -> [ExtensionDeclSyntax] {
    let cases = EnumCases(of: declaration.memberBlock.members).all
    guard !cases.isEmpty, cases.allSatisfy({ $0.labels == [nil] }) else {
      throw MacroError("@Flattened is for enumerations with one unlabelled value in each case")
    }
    func switchCode(_ body: (Int) -> String) -> String {
      let lines = cases.enumerated().map { "case .\($1.name)(let inner): \(body($0))\n" }
      return "{\nswitch self {\n\(lines.joined())}\n}"
    }
    let access = declaration.access
    let groups = cases.map { "FlatLabels.names(inCase: Self.\($0.name))" }.joined(separator: ", ")
    let order = node.arguments?.trimmedDescription ?? ""
    let decode = cases.enumerated().map { "case \($0): self = .\($1.name)(try reader.decode())\n" }
    let members = """
      private static let flatLabels = FlatLabels([\(groups)], order: [\(order)])
      \(access)static var labels: [String] { flatLabels.names }
      \(access)static var untrustedType: Any.Type? { nil }
      \(access)var label: UInt8 \(switchCode { "Self.flatLabels[\($0), inner.label]" })
      \(access)var view: UInt32 \(switchCode { _ in "inner.view" })
      \(access)var slot: UInt64 \(switchCode { _ in "inner.slot" })
      \(access)var conflictKey: UInt64 \(switchCode { _ in "inner.conflictKey" })
      \(access)func encode(into writer: inout CanonicalWriter) \
      \(switchCode { _ in "writer.encode(inner, replacingTagWith: label)" })
      \(access)init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
      switch try Self.flatLabels.readGroup(from: &reader) {
      \(decode.joined())default: preconditionFailure("each group has a case")
      }
      }
      """
    return [try ExtensionDeclSyntax("extension \(type.trimmed) {\n\(raw: members)\n}")]
  }
}
