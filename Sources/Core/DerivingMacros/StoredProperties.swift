import SwiftSyntax

/// The stored properties of a struct, in declaration order.
struct StoredProperties {
  struct Field {
    var name: String
    /// Whether the property is a `let` with an initial value. Such a property is not encoded.
    var isFixed: Bool
  }

  var all: [Field] = []

  init(of members: MemberBlockItemListSyntax) throws {
    // A skipped property would make the model checker merge different states.
    if members.contains(where: { $0.decl.is(IfConfigDeclSyntax.self) }) {
      throw MacroError("@Canonical cannot encode members inside #if; move them to an extension")
    }
    for variable in members.compactMap({ $0.decl.as(VariableDeclSyntax.self) }) {
      let modifiers = variable.modifiers.map(\.name.text)
      if modifiers.contains("static") { continue }
      if modifiers.contains("lazy") { throw MacroError("@Canonical cannot encode a lazy property") }
      for binding in variable.bindings where Self.isStored(binding) {
        all.append(
          Field(
            name: binding.pattern.trimmedDescription,
            isFixed: variable.bindingSpecifier.tokenKind == .keyword(.let)
              && binding.initializer != nil))
      }
    }
  }

  /// Whether the property is stored: it has no accessors, or only observers.
  private static func isStored(_ binding: PatternBindingSyntax) -> Bool {
    guard let accessors = binding.accessorBlock?.accessors else { return true }
    guard case .accessors(let list) = accessors else { return false }
    return list.allSatisfy { ["willSet", "didSet"].contains($0.accessorSpecifier.text) }
  }
}
