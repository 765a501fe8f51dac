import FoundationEssentials
import Testing

/// The repository keeps its own rules.
@Suite("Tidy")
struct TidyTests {
  @Test("The repository keeps the rule", arguments: Rule.all)
  func rule(_ rule: Rule) {
    let violations = Repository.files.flatMap(rule.check)
    #expect(violations.isEmpty, "\n\(Self.lines(violations))")
  }

  @Test("Targets and public types have names of their own")
  func names() {
    let violations = PackageRules.names(
      targets: Module.all.map(\.name).map(Module.target), files: Repository.files)
    #expect(violations.isEmpty, "\n\(Self.lines(violations))")
  }

  @Test("The manifest keeps the layers, and knows every folder of sources")
  func manifest() throws {
    let manifest = try #require(Repository.files.first { $0.path == "Package.swift" })
    let violations = PackageRules.manifest(manifest)
    #expect(violations.isEmpty, "\n\(Self.lines(violations))")
    let unlisted = Repository.files.filter { $0.isSource && $0.module == nil }
    #expect(
      Set(unlisted.map { $0.path.split(separator: "/")[2] }) == [
        "DerivingMacros", "EmbedFiles", "nocturne", "swift-async",
      ])
    for module in Module.all {
      let folder = "\(Repository.root)/Tests/\(module.layer)/\(module.name)Tests"
      #expect(FileManager.default.fileExists(atPath: folder) == module.hasTests, "\(module.name)")
    }
  }

  @Test("Every library has its page of reference")
  func pages() {
    let withoutAPI = ["SignedVote", "ReplicatedCounter", "Benchmarks"]
    let pages = Module.all.filter { !withoutAPI.contains($0.name) }.map {
      "Sources/\($0.layer)/\($0.name)/\($0.name).docc/\($0.name).md"
    }
    let missing = pages.filter { page in
      !FileManager.default.fileExists(atPath: "\(Repository.root)/\(page)")
    }
    #expect(missing.isEmpty, "\n\(missing.joined(separator: "\n"))")
  }

  /// The compiler does not report a missing requirement that has a default implementation.
  @Test("AnyModel forwards every requirement of a model")
  func anyModel() throws {
    func members(_ path: String) throws -> [String: Int] {
      let file = try #require(Repository.files.first { $0.path == path })
      let names = file.lines.prefix { !$0.hasPrefix("extension TransitionSystem") }.compactMap {
        line in
        line.firstMatch(of: /^  (?:mutating )?(?:func|var|let) (\w+)/).map { String($0.1) }
      }
      return names.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    }
    let passedOn = try members("Sources/Kit/Registration/AnyModel.swift")
    for name in ["TransitionSystem", "CompiledModel"] {
      let asked = try members("Sources/Engines/ModelChecking/System/\(name).swift")
      #expect(asked.count > 5)
      for (member, count) in asked { #expect(passedOn[member, default: 0] >= count, "\(member)") }
    }
  }

  @Test("Relative links in Markdown files lead to a file")
  func links() {
    for (path, text) in Repository.documents {
      let folder = URL(filePath: "\(Repository.root)/\(path)").deletingLastPathComponent()
      for link in text.matches(of: /\w`?\]\(([\w.\/+-]+)[#)]/) {
        let exists = FileManager.default.fileExists(atPath: folder.appending(path: link.1).path)
        #expect(exists, "\(path): \(link.1)")
      }
    }
  }

  @Test("The scan reaches the sources, the tests and the manifest")
  func reach() {
    let paths = Repository.files.map(\.path)
    #expect(paths.contains("Package.swift"))
    #expect(paths.contains("Sources/Tool/nocturne/main.swift"))
    #expect(paths.contains("Tests/TidyTests/TidyTests.swift"))
  }

  private static func lines(_ violations: [Violation]) -> String {
    violations.map(\.description).joined(separator: "\n")
  }
}

/// The files that the rules are about.
enum Repository {
  static let root: String = {
    let here = #filePath.split(separator: "/", omittingEmptySubsequences: false)
    return here.dropLast(3).joined(separator: "/")
  }()

  static let files = read(["Package.swift"], ["Sources", "Tests"], suffixes: [".swift"])
    .map { SourceFile(path: $0.path, text: $0.text) }

  static let documents = read(
    ["README.md"], ["Sources", "specs", "scenarios", "results"], suffixes: [".md"])

  private static func read(
    _ files: [String], _ folders: [String], suffixes: [String]
  ) -> [(path: String, text: String)] {
    let found = folders.flatMap { folder in
      ((try? FileManager.default.subpathsOfDirectory(atPath: "\(root)/\(folder)")) ?? [])
        // The subfolders of `results` hold the user's own runs.
        .filter {
          suffixes.contains(where: $0.hasSuffix) && !(folder == "results" && $0.contains("/"))
        }
        .map { "\(folder)/\($0)" }
    }
    return (files + found).sorted().compactMap { path in
      FileManager.default.contents(atPath: "\(root)/\(path)")
        .map { (path, String(decoding: $0, as: UTF8.self)) }
    }
  }

}
