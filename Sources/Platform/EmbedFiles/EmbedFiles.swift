import PackagePlugin

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// Compiles text files into a module: those of each folder to which the module's folder has a link.
///
/// The links also make SwiftPM notice new and deleted files.
@main struct EmbedFiles: BuildToolPlugin {
  private static let suffixes = [
    ".tla", ".cfg", ".yaml", ".tsv", ".py", ".go", ".s", ".mod", ".rs", ".toml", ".js", ".css",
    ".swift",
  ]

  /// Writes string literals, because Swift takes many seconds to compile long arrays of bytes.
  /// They stand in a function, so that a changed text does not change the module's interface.
  private static let script = #"""
    BEGIN { print "func embeddedFiles() -> [(path: String, text: String)] { [" > output }
    FNR == 1 {
      if (NR > 1) print "\n\"\"\"########)," > output
      print "(\"" FILENAME "\", ########\"\"\"" > output
    }
    { print > output }
    END { print "\n\"\"\"########)] }" > output }
    """#

  /// Writes where `nocturne new system` finds this package again. A password is left out.
  private static let origin = #"""
    cd "$0" && url=$(git config --file .git/config remote.origin.url 2>/dev/null) || url=$PWD
    case $url in /* | .*) [ ! -e .git ] || url=file://$(cd "$url" 2>/dev/null; pwd) ;; esac
    url=$(printf %s "$url" | sed -E 's|^(https?://)[^/]*@|\1|; s|^([a-z+]+://[^/:@]*):[^/]*@|\1@|')
    printf 'let repositoryOrigin = ########"%s"########\n' "$url" >"$1"
    """#

  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let root = context.package.directoryURL
    let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
    let paths = try linkedFolders(in: target.directoryURL).flatMap { folder in
      try FileManager.default.subpathsOfDirectory(atPath: folder.path)
        .filter { Self.suffixes.contains(where: $0.hasSuffix) && !"/\($0)".contains("/.") }
        .map { "\(folder.path.dropFirst(root.path.count + 1))/\($0)" }
    }.sorted()
    let awk = ["awk", "-v", "output=\(output.path)", Self.script] + paths
    let shell = URL(filePath: "/bin/sh")
    let embedding = Command.buildCommand(
      displayName: "Embedding files", executable: shell,
      arguments: ["-c", #"cd "$0" && exec "$@""#, root.path] + awk,
      inputFiles: paths.map { root.appending(path: $0) }, outputFiles: [output])
    guard target.name == "NocturneShippedFiles" else { return [embedding] }
    let note = context.pluginWorkDirectoryURL.appending(path: "Origin.swift")
    return [
      embedding,
      .buildCommand(
        displayName: "Noting the origin", executable: shell,
        arguments: ["-c", Self.origin, root.path, note.path], outputFiles: [note]),
    ]
  }

  private func linkedFolders(in module: URL) throws -> [URL] {
    try FileManager.default.contentsOfDirectory(atPath: module.path)
      .compactMap {
        try? FileManager.default.destinationOfSymbolicLink(atPath: "\(module.path)/\($0)")
      }
      .map { module.appending(path: $0).standardized }
  }
}
