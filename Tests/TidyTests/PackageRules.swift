/// Rules about the repository as a whole.
enum PackageRules {
  /// No target may share its name with a public type, nor differ from another in case alone.
  static func names(targets: [String], files: [SourceFile]) -> [Violation] {
    var violations: [Violation] = []
    for (index, target) in targets.enumerated() {
      let others = targets[..<index].filter { $0.lowercased() == target.lowercased() }
      for other in others {
        violations.append(
          Violation(
            path: "Package.swift", line: 1,
            message: "\(target) beside \(other) is banned, use names that differ in more than case")
        )
      }
    }
    for file in files where file.isSource {
      for type in publicTypes(of: file) where targets.contains(type.name) {
        violations.append(
          file.violation(
            type.line, "the type \(type.name) is banned, use a name that is not a target's"))
      }
    }
    return violations
  }

  /// A module imports no higher layer, and keeps the separations of `Sources/README.md`.
  static func manifest(_ file: SourceFile) -> [Violation] {
    let modules = Module.parse(file)
    return modules.flatMap { module -> [Violation] in
      guard let rank = Module.layers.firstIndex(of: module.layer) else {
        return [file.violation(module.line, "\(module.layer) is banned, use one of the layers")]
      }
      // Host implements Core's protocols for threads and disk.
      let top = module.name == "Host" ? Module.layers.firstIndex(of: "Core")! : rank
      let dependencies = module.dependencies(among: modules)
      return modules.filter { other in
        dependencies.contains(other.name)
          && (!Module.layers[...top].contains(other.layer) || isSeparated(module, from: other))
      }.map { file.violation(module.line, "\($0.name) is banned in \(module.name)") }
    }
  }

  private static func isSeparated(_ module: Module, from other: Module) -> Bool {
    !["Programs", "Tool"].contains(module.layer) && other.name == "Host"
      || module.name == "ModelChecking" && other.name == "Machine"
      || ["Programs", "Tool"].contains(module.layer) && module.name != "Benchmarks"
        && other.layer == "Systems"
  }

  private static func publicTypes(of file: SourceFile) -> [(name: String, line: Int)] {
    let kinds = ["struct", "enum", "class", "actor", "protocol", "typealias"]
    let between = ["final", "indirect"]
    return file.indices(of: ["public"]).compactMap { index in
      var position = index + 1
      while let token = file.token(position), between.contains(token.text) { position += 1 }
      guard let kind = file.token(position), kinds.contains(kind.text),
        let name = file.token(position + 1)
      else { return nil }
      return (name.text, name.line)
    }
  }
}
