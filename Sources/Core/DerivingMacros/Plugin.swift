@_spi(PluginMessage) import SwiftCompilerPluginMessageHandling
import SwiftSyntax
import SwiftSyntaxMacros

/// The compiler plugin that provides the macros.
///
/// The entry point is hand-written, because the toolchain's swift-syntax lacks
/// `SwiftCompilerPlugin`.
@main
struct Plugin: PluginProvider {
  func resolveMacro(moduleName: String, typeName: String) throws -> any Macro.Type {
    switch typeName {
    case "CanonicalMacro": CanonicalMacro.self
    case "FactsMacro": FactsMacro.self
    case "FlattenedMacro": FlattenedMacro.self
    case "LabelledMacro": LabelledMacro.self
    default: throw MacroError("there is no macro \(typeName)")
    }
  }

  static func main() throws {
    try CompilerPluginMessageListener(connection: StandardIOMessageConnection(), provider: Plugin())
      .main()
  }
}

/// A misuse of a macro, which the compiler reports as an error.
struct MacroError: Error, CustomStringConvertible {
  let description: String

  init(_ description: String) { self.description = description }
}

extension DeclGroupSyntax {
  /// The modifiers for generated members: the type's access level, and `@inlinable` if it is
  /// frozen.
  var access: String {
    let isFrozen = attributes.contains { $0.trimmedDescription == "@frozen" }
    let level = modifiers.first {
      ["public", "package", "private", "fileprivate"].contains($0.name.text)
    }
    return (isFrozen ? "@inlinable " : "")
      + (level.map { $0.name.text == "private" ? "fileprivate " : "\($0.name.text) " } ?? "")
  }
}
