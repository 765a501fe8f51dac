import PackagePlugin

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// Compiles the files of `specs/` into the module `ShippedSpecs`.
///
/// The module's folder has a link to `specs/`, so that SwiftPM notices new and deleted files.
@main struct EmbedSpecs: BuildToolPlugin {
  private static let suffixes = [".tla", ".cfg", ".yaml", ".tsv"]

  /// Writes string literals, because Swift takes many seconds to compile long arrays of bytes.
  private static let script = #"""
    BEGIN { print "let embeddedFiles: [(path: String, text: String)] = [" > output }
    FNR == 1 {
      if (NR > 1) print "\n\"\"\"########)," > output
      print "(\"" FILENAME "\", ########\"\"\"" > output
    }
    { print > output }
    END { print "\n\"\"\"########)]" > output }
    """#

  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let root = context.package.directoryURL
    let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
    let paths = try FileManager.default.subpathsOfDirectory(atPath: root.path + "/specs")
      .filter { Self.suffixes.contains(where: $0.hasSuffix) }.sorted().map { "specs/\($0)" }
    let awk = ["awk", "-v", "output=\(output.path)", Self.script] + paths
    return [
      .buildCommand(
        displayName: "Embedding specs", executable: URL(filePath: "/bin/sh"),
        arguments: ["-c", #"cd "$0" && exec "$@""#, root.path] + awk,
        inputFiles: paths.map { root.appending(path: $0) }, outputFiles: [output])
    ]
  }
}
