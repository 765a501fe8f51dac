import NocturneHost
import NocturneRunner

extension Subcommand {
  static let build = Subcommand(
    summary: "Build a Go program, such as an unmodified server, for the simulator",
    details: """
      This is 'go build' with a simulated runtime, for a main package in a module or in GOPATH. It \
      does not change the package's files. The package may import "nocturne" without a line in \
      go.mod. Pass the built program to --node or --role. The program is called 'node' unless you \
      pass --out.
      """,
    operands: Operands("PACKAGE [-- FLAG…]", count: 1...Operands.many)
  ) { call throws(RunFailure) in
    do throws(FileError) { return try call.buildGoProgram() } catch { throw .file(error) }
  }
}

extension Invocation {
  /// Compiles the adapter's own tool, whatever the user's settings are, and then runs it.
  private static let script = """
    command -v go >/dev/null ||
      { echo "error: go was not found; on Debian: sudo apt-get install golang-go" >&2; exit 1; }
    [ ! -d "$2" ] && [ "${2%/}" = "$2" ] ||
      { echo "error: '$2' is a folder; give --out the name of a file" >&2; exit 1; }
    (cd "$0" && GO111MODULE=on GOFLAGS= GOWORK=off go build -trimpath -buildvcs=false -o tool ./build &&
      rm go.mod) &&
      exec "$0/tool" -adapter "$0" "$@"
    """

  fileprivate func buildGoProgram() throws(FileError) -> ExitCode {
    let parent = Subprocess.environmentVariable("TMPDIR") ?? "/tmp"
    let name = "nocturne-build-\(getpid())"
    let out = arguments.stringValue(.out) ?? "node"
    _ = try Template(files: Template.goAdapter).writeFolder(name, below: parent)
    let folder = Path.join(parent, name)
    defer { try? FileSystem.remove(folder) }
    let words = ["-o", out] + arguments.operands.dropFirst() + [arguments.operands[0]]
    let result = try Subprocess(
      executable: "/bin/sh", arguments: ["-c", Self.script, Path.join(folder, "adapter")] + words
    ).run()
    console.writeError(result.errorText)
    guard result.exitCode == 0 else { return .badInput }
    console.writeLine("made \(out)")
    return .met
  }
}
