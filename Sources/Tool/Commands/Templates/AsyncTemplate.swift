extension Template {
  /// Elections among actors. The parameter is that of ``pythonSystem(program:)``.
  static func asyncSystem(program: String) -> Template {
    let source: String = "Sources/Adapters/swift-async"
    func example(_ name: String) -> String {
      shipped("\(source)/examples/\(name)").replacing(/\belection\b(?!s)/, with: "{{DASHED}}")
    }
    let start: String = #"""
      # 'swift test' has built the node, and a second build would wait for its end.
      node=${BUILT_NODE:-}
      if [ -z "$node" ]; then
        command -v swift >/dev/null || fail "swift was not found; see https://www.swift.org/install"
        mode=${NOCTURNE_BUILD:-debug}
        swift build --quiet -c "$mode" --package-path "$here" --product {{NAME}} >&2 ||
          fail "the node could not be built"
        node=$quoted/.build/$mode/{{NAME}}
      fi
      exec "$program" --node "$node" "$@"
      """#
    let own: [(path: String, text: String)] = [
      ("Sources/{{NAME}}/main.swift", example("Election.swift")),
      ("Tests/{{NAME}}Tests/HuntTests.swift", asyncTests),
      ("scenarios/{{DASHED}}.yaml", example("election.yaml")), ("Package.swift", asyncManifest),
    ]
    return Template(
      files: own
        + launcherFiles(program: program, start: start, ignoring: ".build/", readme: asyncReadme)
        + copies(of: "\(source)/NocturneAsync", to: "adapter"))
  }

  private static let asyncManifest: String = """
    // swift-tools-version: 6.0
    import PackageDescription

    let package = Package(
      name: "{{NAME}}",
      targets: [
        .target(name: "NocturneAsync", path: "adapter"),
        .executableTarget(name: "{{NAME}}", dependencies: ["NocturneAsync"]),
        .testTarget(name: "{{NAME}}Tests", dependencies: ["{{NAME}}"]),
      ]
    )

    """

  private static let asyncTests: String = #"""
    import Foundation
    import Testing

    /// A failure prints the bug, and the command that repeats it.
    @Test func survivesAHunt() throws {
      let package = URL(filePath: #filePath + "/../../..").standardized
      let node = Bundle.main.bundleURL.appending(path: "{{NAME}}").path
      let hunt = Process()
      hunt.currentDirectoryURL = package
      hunt.executableURL = package.appending(path: "nocturne")
      hunt.arguments = ["hunt", "{{DASHED}}", "--runs", "100", "--fail-fast", "1"]
      hunt.environment = ProcessInfo.processInfo.environment
      hunt.environment?["BUILT_NODE"] = "'" + node.replacing("'", with: #"'\''"#) + "'"
      try hunt.run()
      hunt.waitUntilExit()
      #expect(hunt.terminationStatus == 0)
    }

    """#

  private static let asyncReadme: String = """
    # {{NAME}}

    Elections among actors, to be changed into your own protocol. It has a planted bug of reentrancy.
    It needs Swift 6 on Linux for x86-64.

    - `Sources/{{NAME}}/main.swift`: the messages, the facts, the actors, and a node's `main`.
    - `scenarios/{{DASHED}}.yaml`: the network, the disk, and the formulas.
    - `adapter`: a copy of Nocturne's adapter. You need not change it.

    `swift test` makes a short hunt. `./nocturne` builds what has changed, and takes the commands of `nocturne`:

        ./nocturne run {{DASHED}}     # one run without faults
        ./nocturne hunt {{DASHED}}    # finds two leaders in one term, and shrinks that run

    The tutorial `SwiftActors.md` goes from there to the fix. `nocturne help` prints the installed guides' folder.


    """
}
