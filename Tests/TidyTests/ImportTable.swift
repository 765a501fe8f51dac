/// Which target may import which: the layers of the design.
///
/// Every target may also import `Determinism`, `Diagnostics`, and what a target that it imports may.
enum ImportTable {
  struct Row {
    let tier: Int
    let target: String
    let imports: [String]
    /// Modules of the toolchain and the system; they are not inherited.
    var system: [String] = []
  }

  /// The targets that the manifest lists as systems; they need no row of their own.
  private static let systems = Repository.files.filter { $0.path == "Package.swift" }.flatMap(
    \.lines
  )
  .flatMap { $0.split(separator: "system(named: \"").dropFirst() }.map {
    String($0.prefix { $0 != "\"" })
  }

  static let rows = harness + systems.map { Row(tier: 7, target: $0, imports: ["NocturneKit"]) }

  private static let harness: [Row] = [
    Row(tier: 0, target: "Determinism", imports: []),
    Row(tier: 0, target: "Diagnostics", imports: []),
    Row(tier: 1, target: "Cryptography", imports: ["CSodium"]),
    Row(tier: 1, target: "TemporalLogic", imports: []),
    Row(tier: 1, target: "TLAPlus", imports: []),
    Row(
      tier: 0, target: "DerivingMacros", imports: [],
      system: [
        "SwiftSyntax", "SwiftSyntaxBuilder", "SwiftSyntaxMacros",
        "SwiftCompilerPluginMessageHandling",
      ]),
    Row(tier: 2, target: "Machine", imports: ["Cryptography", "DerivingMacros"]),
    Row(tier: 2, target: "ModelChecking", imports: ["TemporalLogic"], system: ["Synchronization"]),
    Row(tier: 3, target: "Faults", imports: ["Machine"]),
    Row(tier: 3, target: "Outcomes", imports: ["Machine", "TemporalLogic"]),
    Row(tier: 4, target: "Simulation", imports: ["Faults", "TemporalLogic", "Outcomes"]),
    Row(
      tier: 4, target: "ClusterModel", imports: ["Faults", "ModelChecking", "Outcomes"],
      system: ["Synchronization"]),
    Row(tier: 4, target: "TLAModel", imports: ["TLAPlus", "ModelChecking", "Outcomes"]),
    Row(tier: 4, target: "NocturneLedger", imports: ["Faults", "TemporalLogic"]),
    Row(
      tier: 5, target: "Scenarios", imports: ["Faults", "Outcomes", "CFYAML", "CData"],
      system: ["FoundationEssentials"]),
    Row(
      tier: 5, target: "Reporting", imports: ["Outcomes", "CSQLite"],
      system: ["FoundationEssentials"]),
    Row(
      tier: 6, target: "Registration",
      imports: ["Simulation", "ClusterModel", "TLAModel", "Scenarios"]),
    Row(tier: 7, target: "NocturneRegistration", imports: ["NocturneLedger", "Registration"]),
    Row(tier: 6, target: "NocturneKit", imports: ["Registration"]),
    Row(tier: 7, target: "Classics", imports: ["Registration"]),
    Row(tier: 7, target: "PaperModels", imports: ["Registration"]),
    Row(tier: 8, target: "Benchmarks", imports: ["Classics", "CPlatform"], system: platform),
    Row(
      tier: 8, target: "Catalog",
      imports: ["NocturneRegistration", "Classics", "PaperModels"] + systems),
    Row(
      tier: 9, target: "Commands", imports: ["Catalog", "Benchmarks", "Reporting", "CPlatform"],
      system: ["FoundationEssentials", "Synchronization"] + platform),
    Row(tier: 10, target: "nocturne", imports: ["Commands"], system: platform),
    Row(tier: 10, target: "Fuzz", imports: ["Commands"], system: platform),
  ]

  /// The system's C library, by the names it has on the systems we build for.
  private static let platform = ["Darwin", "Glibc", "Musl"]

  /// Everything that a target may import; nil when it is not in the table.
  static func allowed(for target: String) -> [String]? {
    guard let row = rows.first(where: { $0.target == target }) else { return nil }
    var reached = ["Determinism", "Diagnostics"] + row.imports
    var next = 0
    while next < reached.count {
      let imports = rows.first { $0.target == reached[next] }?.imports ?? []
      reached += imports.filter { !reached.contains($0) }
      next += 1
    }
    return reached + row.system
  }
}

extension Rule {
  static let imports = Rule(name: "imports follow the layers") { file in
    let allowed = file.isSource ? ImportTable.allowed(for: file.target) : nil
    return imports(of: file).compactMap { module, line in
      if module == "Foundation" {
        return file.violation(line, "Foundation is banned, use FoundationEssentials from tier 5 up")
      }
      guard let allowed, !allowed.contains(module) else { return nil }
      return file.violation(
        line, "\(module) is banned in \(file.target), use what its layer may import")
    }
  }

  private static func imports(of file: SourceFile) -> [(module: String, line: Int)] {
    let kinds = ["class", "enum", "func", "let", "protocol", "struct", "typealias", "var"]
    return file.tokens.indices.compactMap { index in
      guard file.tokens[index].isWord("import"), !file.tokens[index].isAttached else { return nil }
      var name = index + 1
      if let kind = file.token(name), kinds.contains(kind.text) { name += 1 }
      return file.token(name).map { ($0.text, $0.line) }
    }
  }
}
