import Host

extension Template {
  /// A user's package. It starts as a renamed copy of `signed-vote`, so that system's tests cover
  /// it.
  ///
  /// - Parameter package: The absolute path of this package's sources.
  static func systemPackage(from package: String) throws(FileError) -> Template {
    func readAsTemplate(_ path: String) throws(FileError) -> String {
      String(decoding: try FileSystem.content(of: Path.join(package, path)), as: UTF8.self)
        .replacing("signed-vote", with: "{{DASHED}}").replacing("signedVote", with: "mine")
    }
    let node = try readAsTemplate("Sources/Systems/SignedVote/Protocol.swift")
    let mapping = try readAsTemplate("Sources/Systems/SignedVote/Mapping.swift").replacing(
      #"SpecLibrary.module("VoteOnce")!"#,
      with: #"SourceText(name: "VoteOnce.tla", bytes: PackageResources.VoteOnce_tla)"#)
    return Template(files: [
      ("Sources/{{NAME}}/Protocol.swift", node), ("Sources/{{NAME}}/Mapping.swift", mapping),
      ("Sources/{{NAME}}/VoteOnce.tla", try readAsTemplate("specs/examples/VoteOnce/VoteOnce.tla")),
      ("scenarios/{{DASHED}}.yaml", try readAsTemplate("scenarios/examples/signed-vote.yaml")),
      ("Sources/{{NAME}}/main.swift", "import Commands\n\nCommand.main(systems: [.mine]).exit()\n"),
      ("Tests/{{NAME}}Tests/ScenarioTests.swift", tests),
      ("Package.swift", manifest), ("nocturne", launcher), ("README.md", readme),
      (".nocturne-sources", package), (".gitignore", ".build/\n/results/\n.nocturne-sources\n"),
    ])
  }

  private static let launcher = #"""
    #!/bin/sh
    # Builds this package and runs it. NOCTURNE_BUILD=release builds for longer, and runs many times faster.
    export NOCTURNE_PROGRAM="$0"
    here=$(dirname "$0")
    # Reuse the libraries that a checkout of Nocturne has built.
    build=${NOCTURNE_SOURCES:-$(cat "$here/.nocturne-sources" 2>/dev/null)}/.build
    [ -w "$build" ] || build=$here/.build
    [ -d "$build/${NOCTURNE_BUILD:-debug}" ] || echo "The first build takes a few minutes." >&2
    exec swift run --quiet -c "${NOCTURNE_BUILD:-debug}" --package-path "$here" \
      --scratch-path "$build" {{NAME}} "$@"

    """#

  private static let manifest = #"""
    // swift-tools-version: 6.2
    import Foundation
    import PackageDescription

    // Finds Nocturne's sources; see README.md.
    let note = try? String(contentsOfFile: Context.packageDirectory + "/.nocturne-sources", encoding: .utf8)
    let candidates = Context.environment["NOCTURNE_SOURCES"].map { [$0] }
      ?? [note?.trimmingCharacters(in: .newlines) ?? ""]
      + (Context.environment["PATH"] ?? "").split(separator: ":")
        .map { URL(filePath: "\($0)/nocturne").resolvingSymlinksInPath().deletingLastPathComponent() }
        .map { $0.appending(path: "../../..").standardized.path }
    guard let nocturne = candidates.first(where: { FileManager.default.fileExists(atPath: $0 + "/Sources/Kit/NocturneKit") })
    else {
      print("Nocturne's sources were not found: clone its repository, and set NOCTURNE_SOURCES to that folder.")
      exit(1)
    }

    let package = Package(
      name: "{{NAME}}",
      platforms: [.macOS(.v26)],
      dependencies: [.package(name: "nocturne", path: nocturne)],
      targets: [
        .executableTarget(
          name: "{{NAME}}",
          // Add "PBFT" to build on that library.
          dependencies: ["NocturneKit", "Commands"].map { .product(name: $0, package: "nocturne") },
          resources: [.embedInCode("VoteOnce.tla")]),
        .testTarget(
          name: "{{NAME}}Tests",
          dependencies: ["{{NAME}}", .product(name: "Runner", package: "nocturne")]),
      ]
    )

    """#

  private static let tests = """
    import Runner
    import Testing
    import {{NAME}}

    // An unmet expectation throws, and the error shows the replay command.
    @Test func meetsExpectations() throws {
      try ScenarioRunner(systems: [.mine]).run("{{DASHED}}", options: RunOptions(checksSpecs: true))
    }

    """

  private static let readme = """
    # {{NAME}}

    A small Byzantine agreement protocol, to be changed into your own.

    - `Sources/{{NAME}}/Protocol.swift`: the messages, the replica, and what a Byzantine replica can sign.
    - `Sources/{{NAME}}/VoteOnce.tla` and `Mapping.swift`: the TLA+ spec, and how the replicas' states map to it.
    - `scenarios/{{DASHED}}.yaml`: the network, the faults, the formula for Agreement, and two cases.

    `./nocturne` builds what has changed and takes every command of `nocturne`:

        ./nocturne run {{DASHED}}                      # 200 seeds of each case; 'broken' forks
        ./nocturne shrink {{DASHED}} --case broken     # the first fork, cut down to the steps that matter
        ./nocturne check {{DASHED}} --case correct     # every order of messages: no fork
        ./nocturne run {{DASHED}} --spec               # every step must be a step of VoteOnce.tla

    `swift test` runs the scenario as a test. Nocturne's `Sources/Guides/YourOwnSystem.md` continues from here.

    ## On another machine

    The package needs a checkout of Nocturne. It finds one by the variable `NOCTURNE_SOURCES`, then by the file
    `.nocturne-sources`, which git ignores, then by a `nocturne` on the `PATH` that stands in a checkout's `.build`.

    """
}
