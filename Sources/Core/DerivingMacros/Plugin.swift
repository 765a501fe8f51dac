@_spi(PluginMessage) import SwiftCompilerPluginMessageHandling
import SwiftSyntax
import SwiftSyntaxMacros

/// What the compiler asks for the text of an attribute.
///
/// It is built with the toolchain's own swift-syntax, which lacks the module that would write this for us.
@main
struct Plugin: PluginProvider {
  func resolveMacro(moduleName: String, typeName: String) throws -> any Macro.Type {
    switch typeName {
    case "CanonicalMacro": CanonicalMacro.self
    case "FactsMacro": FactsMacro.self
    case "FlattenedMacro": FlattenedMacro.self
    case "LabelledMacro": LabelledMacro.self
    case "OmissibleMacro": OmissibleMacro.self
    default: throw MacroError("there is no macro \(typeName)")
    }
  }

  static func main() throws {
    try CompilerPluginMessageListener(connection: StandardIOMessageConnection(), provider: Plugin())
      .main()
  }
}

/// Why an attribute cannot stand where it does, as the compiler says it.
struct MacroError: Error, CustomStringConvertible {
  let description: String

  init(_ description: String) { self.description = description }
}

/// `@Omissible`: marks a property for `@Canonical`, and writes nothing itself.
struct OmissibleMacro: PeerMacro {
  static func expansion(
    of node: AttributeSyntax, providingPeersOf declaration: some DeclSyntaxProtocol,
    in context: some MacroExpansionContext
  ) -> [DeclSyntax] { [] }
}

extension DeclGroupSyntax {
  /// What stands before members that are as visible as the type; inlined elsewhere if that is laid out for ever.
  var access: String {
    let isFrozen = attributes.contains { $0.trimmedDescription == "@frozen" }
    let level = modifiers.first {
      ["public", "package", "private", "fileprivate"].contains($0.name.text)
    }
    return (isFrozen ? "@inlinable " : "")
      + (level.map { $0.name.text == "private" ? "fileprivate " : "\($0.name.text) " } ?? "")
  }
}
