import NocturneDiagnostics
import NocturneShippedFiles
import NocturneShippedSpecs

extension Template {
  /// Where a user's package finds Nocturne.
  enum Dependency {
    case url(String)
    case path(String)

    /// The entry in the manifest.
    fileprivate var declaration: String {
      switch self {
      case .url(let url): ".package(url: \(url.debugDescription), branch: \"main\")"
      case .path(let path): ".package(path: \(path.debugDescription))"
      }
    }

    /// SwiftPM names a package after the last part of its place.
    fileprivate var identity: String {
      switch self {
      case .url(let place), .path(let place):
        let name = place.split { "/:".contains($0) }.last ?? ""
        return String(name.hasSuffix(".git") ? name.dropLast(4) : name)
      }
    }
  }

  /// A user's package. It starts as a renamed copy of `signed-vote`, so that system's tests cover
  /// it.
  static func swiftSystem(dependingOn nocturne: Dependency) -> Template {
    let node = shipped("Sources/Systems/SignedVote/Protocol.swift").replacing(
      "signedVote", with: "mine")
    let mapping = shipped("Sources/Systems/SignedVote/Mapping.swift").replacing(
      #"SpecLibrary.module("VoteOnce")!"#,
      with: #"SourceText(name: "VoteOnce.tla", bytes: PackageResources.VoteOnce_tla)"#)
    let spec = String(decoding: SpecLibrary.module("VoteOnce")!.bytes, as: UTF8.self)
    return Template(files: [
      ("Sources/{{NAME}}/Protocol.swift", node),
      ("Sources/{{NAME}}/Mapping.swift", mapping),
      ("Sources/{{NAME}}/VoteOnce.tla", spec.replacing("signed-vote", with: "{{DASHED}}")),
      ("Sources/{{NAME}}Tool/main.swift", tool),
      ("Tests/{{NAME}}Tests/ScenarioTests.swift", tests),
      ("scenarios/{{DASHED}}.yaml", shipped("scenarios/examples/signed-vote.yaml")),
      ("Package.swift", manifest(nocturne)),
      ("nocturne", launcher),
      ("README.md", readme),
      (".gitignore", ".build/\n/results/\n"),
    ])
  }

  private static let launcher = #"""
    #!/bin/sh
    # Builds this package and runs it. NOCTURNE_BUILD=release builds for longer, and runs many times faster.
    export NOCTURNE_PROGRAM="$0"
    here=$(dirname "$0")
    mode=${NOCTURNE_BUILD:-debug}
    [ -d "$here/.build/$mode" ] || echo "The first build takes a few minutes." >&2
    exec swift run --quiet -c "$mode" --package-path "$here" {{NAME}}Tool "$@"

    """#

  private static func manifest(_ nocturne: Dependency) -> String {
    let package = nocturne.identity.debugDescription
    return """
      // swift-tools-version: 6.2
      import PackageDescription

      let kit = Target.Dependency.product(name: "NocturneKit", package: \(package))
      let testing = Target.Dependency.product(name: "NocturneTesting", package: \(package))

      let package = Package(
        name: "{{NAME}}",
        platforms: [.macOS(.v26)],
        dependencies: [\(nocturne.declaration)],
        targets: [
          .target(name: "{{NAME}}", dependencies: [kit], resources: [.embedInCode("VoteOnce.tla")]),
          .executableTarget(name: "{{NAME}}Tool", dependencies: ["{{NAME}}", testing]),
          .testTarget(name: "{{NAME}}Tests", dependencies: ["{{NAME}}", testing]),
        ]
      )

      """
  }

  private static let tool = """
    import NocturneTesting
    import {{NAME}}

    Command.main(systems: [.mine]).exit()

    """

  private static let tests = """
    import NocturneTesting
    import Testing
    import {{NAME}}

    // Each call throws unless it passes. The error shows the command that repeats the failure.
    let runner = ScenarioRunner(systems: [.mine])

    @Test func meetsExpectations() throws {
      try runner.run("{{DASHED}}", options: RunOptions(checksSpecs: true))
    }

    @Test func survivesAHunt() throws {
      try runner.hunt("{{DASHED}}", case: "correct", options: HuntOptions(runs: 200))
    }

    """

  private static let readme = """
    # {{NAME}}

    A small Byzantine agreement protocol, to be changed into your own. It needs Swift 6.2 or later, and two libraries:

        sudo apt install libsodium-dev libfyaml-dev pkg-config

    - `Sources/{{NAME}}/Protocol.swift`: the messages, the replica, and what a Byzantine replica can sign.
    - `Sources/{{NAME}}/VoteOnce.tla` and `Mapping.swift`: the TLA+ spec, and how the replicas' states map to it.
    - `scenarios/{{DASHED}}.yaml`: the network, the faults, the formula for Agreement, and two cases.

    `swift test` runs the scenario and a short hunt. `./nocturne` builds what has changed, and takes every command of `nocturne`:

        ./nocturne run {{DASHED}}                      # 200 seeds of each case; 'broken' forks
        ./nocturne shrink {{DASHED}} --case broken     # the first fork, cut down to the steps that matter
        ./nocturne check {{DASHED}} --case correct     # every order of messages: no fork
        ./nocturne run {{DASHED}} --spec               # every step must be a step of VoteOnce.tla

    Nocturne's guide "Nodes in Swift" continues from here.

    """
}
