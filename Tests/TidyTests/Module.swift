/// An entry of the list `modules` in the manifest.
struct Module {
  let layer: String
  let name: String
  let imports: [String]
  let hasTests: Bool
  let line: Int

  /// The folders of `Sources`, lowest first.
  static let layers = [
    "Platform", "Core", "Logic", "Experiment", "Engines", "Kit", "Systems", "Programs", "Tool",
  ]

  static let all = Repository.files.filter { $0.path == "Package.swift" }.flatMap(parse)

  /// Reads every `Module(path: "Layer/Name", imports: […])`.
  static func parse(_ file: SourceFile) -> [Module] {
    file.tokens.indices.compactMap { index in
      guard file.tokens[index].isWord("Module"), let path = file.token(index + 4),
        path.kind == .string
      else { return nil }
      let parts = path.text.split(separator: "/").map(String.init)
      let imports = file.tokens[(index + 5)...].prefix { !$0.isSymbol("]") }
      return Module(
        layer: parts.first ?? "", name: parts.last ?? "",
        imports: imports.filter { $0.kind == .string }.map(\.text),
        hasTests: file.token(imports.endIndex + 2)?.isWord("tests") == true, line: path.line)
    }
  }

  /// The name of the target for a short name in the manifest.
  static func target(_ name: String) -> String {
    name.hasPrefix("Nocturne") ? name : "Nocturne" + name
  }

  /// The direct and indirect imports.
  func dependencies(among modules: [Module] = all) -> [String] {
    var reached = imports
    var next = 0
    while next < reached.count {
      let imports = modules.first { $0.name == reached[next] }?.imports ?? []
      reached += imports.filter { !reached.contains($0) }
      next += 1
    }
    return reached
  }

  /// The modules of the toolchain that this module may import.
  var toolchainImports: [String] {
    switch layer {
    case "Platform", "Programs", "Tool":
      ["FoundationEssentials", "Synchronization", "Darwin", "Glibc", "Musl"]
    case "Engines", "Logic": ["Synchronization"]
    // The threads of a seed sweep share compiled specifications. Traces read the runtime's tables.
    case "Kit" where name == "Registration": ["Synchronization", "SwiftShims"]
    default: []
    }
  }
}

extension Rule {
  private static let allowedImports: [String: [String]] = Module.all.reduce(into: [:]) {
    $0[$1.name] = $1.dependencies().map(Module.target) + $1.toolchainImports
  }

  static let imports = Rule(name: "imports follow the layers") { file in
    let allowed = file.module.flatMap { allowedImports[$0.name] }
    return imports(of: file).compactMap { module, line, isPackage in
      if isPackage {
        return file.violation(line, "'package import' turns off cross-module optimisation")
      }
      if module == "Foundation" {
        // Apple's SDK has no FoundationEssentials, so an `#else` branch may import Foundation.
        let isFallback = line > 1 && file.lines[line - 2] == "#else"
        if isFallback || file.path == "Package.swift" { return nil }
        return file.violation(line, "Foundation is banned, use FoundationEssentials")
      }
      guard let allowed, !allowed.contains(module) else { return nil }
      return file.violation(line, "\(module) is banned here, use the imports in Package.swift")
    }
  }

  private static func imports(of file: SourceFile) -> [(module: String, line: Int, isPackage: Bool)]
  {
    let kinds = ["class", "enum", "func", "let", "protocol", "struct", "typealias", "var"]
    return file.indices(of: ["import"]).compactMap { index in
      guard !file.tokens[index].isAttached else { return nil }
      var name = index + 1
      if let kind = file.token(name), kinds.contains(kind.text) { name += 1 }
      let isPackage = index > 0 && file.tokens[index - 1].isWord("package")
      return file.token(name).map { ($0.text, $0.line, isPackage) }
    }
  }
}
