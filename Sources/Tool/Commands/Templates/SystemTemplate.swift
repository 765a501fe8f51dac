import Host
import Reporting

extension Template {
  /// A package with a system of one's own. Its protocol and scenario are those of `signed-vote` under the new name, so
  /// whatever tests that system tests the template.
  ///
  /// - Parameter package: The absolute path of this package's sources.
  static func system(from package: String) throws(FileError) -> Template {
    func renamed(_ path: String) throws(FileError) -> String {
      String(decoding: try FileSystem.content(of: Path.join(package, path)), as: UTF8.self)
        .replacing("signed-vote", with: "{{DASHED}}").replacing("signedVote", with: "mine")
        .replacing("public ", with: "")
    }
    return Template(files: [
      ("Sources/{{NAME}}/Protocol.swift", try renamed("Sources/Systems/SignedVote/Protocol.swift")),
      ("scenarios/{{DASHED}}.yaml", try renamed("scenarios/examples/signed-vote.yaml")),
      ("Sources/{{NAME}}/main.swift", "import Commands\n\nCommand.main(systems: [.mine]).exit()\n"),
      ("Package.swift", manifest(package)), ("nocturne", launcher(package)), ("README.md", readme),
      (".gitignore", ".build/\n/results/\n"),
    ])
  }

  private static func launcher(_ package: String) -> String {
    """
    #!/bin/sh
    # Builds this package and runs it. It shares the build folder of Nocturne's checkout, so the libraries are built once.
    # NOCTURNE_BUILD=release builds for longer, and runs many times faster.
    export NOCTURNE_PROGRAM="$0"
    exec swift run --quiet -c "${NOCTURNE_BUILD:-debug}" --package-path "$(dirname "$0")" \\
      --scratch-path \(ShellWord.quoted(Path.join(package, ".build"))) {{NAME}} "$@"

    """
  }

  private static func manifest(_ package: String) -> String {
    """
    // swift-tools-version: 6.2
    import PackageDescription

    let package = Package(
      name: "{{NAME}}",
      platforms: [.macOS(.v26)],
      dependencies: [.package(name: "nocturne", path: \(package.debugDescription))],
      targets: [
        .executableTarget(
          name: "{{NAME}}",
          dependencies: ["NocturneKit", "Commands"].map { .product(name: $0, package: "nocturne") })
      ]
    )

    """
  }

  private static let readme = """
    # {{NAME}}

    A small Byzantine agreement protocol, to be changed into your own.

    - `Sources/{{NAME}}/Protocol.swift`: the messages, the replica, and what a Byzantine replica can sign.
    - `scenarios/{{DASHED}}.yaml`: the network, the faults, the formula for Agreement, and two cases.

    `./nocturne` builds what has changed and takes every command of `nocturne`:

        ./nocturne run {{DASHED}}                      # 200 seeds of each case; 'broken' forks
        ./nocturne shrink {{DASHED}} --case broken     # the first fork, cut down to the steps that matter
        ./nocturne check {{DASHED}} --case correct     # every order of messages: no fork

    The guide *Your own system*, in Nocturne's `Sources/Kit/NocturneKit/NocturneKit.docc`, goes on from here.

    """
}
