import Host

/// A language that `new system` can write a system in.
enum TemplateLanguage: String, CaseIterable {
  case swift, python, go
}

// Each new folder gets a copy of the adapter. So it needs no package manager, and its committed
// files contain no path of this machine.
extension Template {
  /// The signed vote in Python.
  ///
  /// - Parameters:
  ///   - package: The absolute path of this package's sources.
  ///   - program: The absolute path of the program that the wrapper runs.
  static func pythonSystem(from package: String, program: String) throws(FileError) -> Template {
    let source = "Sources/Adapters/python"
    let start = #"""
      command -v python3 >/dev/null || fail "python3 was not found; on Debian: sudo apt-get install python3"
      export PYTHONPATH="$here/adapter${PYTHONPATH:+:$PYTHONPATH}"
      exec "$program" --node "python3 $quoted/protocol.py" "$@"
      """#
    let node = try renamed("\(source)/examples/signed_vote.py", in: package)
    let adapter = try copies(of: "\(source)/nocturne", in: package, to: "adapter/nocturne") {
      $0.hasSuffix(".py") || $0 == "py.typed"
    }
    let rest = try commonFiles(
      from: package, program: program, node: "protocol.py", start: start, ignoring: "__pycache__/")
    return Template(files: [("protocol.py", node)] + rest + adapter)
  }

  /// The signed vote in Go. The parameters are those of ``pythonSystem(from:program:)``.
  static func goSystem(from package: String, program: String) throws(FileError) -> Template {
    let source = "Sources/Adapters/go"
    let start = #"""
      command -v go >/dev/null ||
        fail "go was not found; on Debian: sudo apt-get install golang-go; elsewhere see https://go.dev/doc/install"
      (cd "$here" && go build -buildvcs=false -o .build/node .) >&2 || fail "the node could not be built"
      exec "$program" --node "$quoted/.build/node" "$@"
      """#
    let settings = try renamed("\(source)/go.mod", in: package).split(separator: "\n")
    guard let module = settings.first(where: { $0.hasPrefix("module ") })?.dropFirst(7),
      let version = settings.first(where: { $0.hasPrefix("go ") })
    else {
      throw FileError("use", Path.join(package, "\(source)/go.mod"), reason: "it is incomplete")
    }
    let manifest = """
      module example.com/{{DASHED}}

      \(version)

      require \(module) v0.0.0

      replace \(module) => ./adapter

      """
    let node = try renamed("\(source)/examples/signedvote/main.go", in: package)
    let adapter = try copies(of: source, in: package, to: "adapter") {
      $0 == "go.mod" || $0.hasSuffix(".go") && !$0.hasSuffix("_test.go")
    }
    let rest = try commonFiles(
      from: package, program: program, node: "main.go", start: start, ignoring: ".build/")
    return Template(files: [("main.go", node), ("go.mod", manifest)] + rest + adapter)
  }

  private static func copies(
    of folder: String, in package: String, to target: String, where isWanted: (String) -> Bool
  ) throws(FileError) -> [(path: String, text: String)] {
    try FileSystem.entryNames(in: Path.join(package, folder)).filter(isWanted).sorted().map {
      name throws(FileError) in
      (Path.join(target, name), try renamed(Path.join(folder, name), in: package))
    }
  }

  private static func commonFiles(
    from package: String, program: String, node: String, start: String, ignoring: String
  ) throws(FileError) -> [(path: String, text: String)] {
    // `--spec` needs a mapping in Swift.
    let scenario = try renamed("scenarios/examples/signed-vote.yaml", in: package)
      .replacing(", Spec:VoteOnce: violated", with: "")
      .split(separator: "\n", omittingEmptySubsequences: false)
      .filter { !$0.contains("`--spec`") }.joined(separator: "\n")
    return [
      ("scenarios/{{DASHED}}.yaml", scenario), ("nocturne", wrapper + start + "\n"),
      ("README.md", readme(node: node)), (".nocturne-program", program),
      (".gitignore", "\(ignoring)\n/results/\n.nocturne-program\n"),
    ]
  }

  private static let wrapper = #"""
    #!/bin/sh
    # Runs Nocturne with the nodes of this folder. README.md says how it finds the program.
    export NOCTURNE_PROGRAM="$0"
    here=$(dirname "$(readlink -f "$0")")
    # `--node` splits its value into words as a shell does.
    quoted="'$(printf %s "$here" | sed "s/'/'\\\\''/g")'"
    fail() { echo "error: $1" >&2; exit 69; }
    # Takes a file as the program, unless it is a wrapper like this one: that would never end.
    take() {
      [ -f "$1" ] && [ -x "$1" ] && ! head -c 256 "$1" | grep -q NOCTURNE_PROGRAM && program=$1
    }

    program=
    if [ -n "${NOCTURNE:-}" ]; then
      take "$NOCTURNE" || fail "NOCTURNE must be the path of the program nocturne, not '$NOCTURNE'"
    elif ! take "$(cat "$here/.nocturne-program" 2>/dev/null)"; then
      rest=$PATH:
      while [ -n "$rest" ] && ! take "${rest%%:*}/nocturne"; do rest=${rest#*:}; done
    fi
    [ -n "$program" ] || fail "Nocturne was not found: put 'nocturne' on the PATH, or set NOCTURNE to its path"


    """#

  private static func readme(node: String) -> String {
    """
    # {{NAME}}

    A small Byzantine agreement protocol, to be changed into your own.

    - `\(node)`: the replica, and what a Byzantine replica can sign.
    - `scenarios/{{DASHED}}.yaml`: the network, the faults, the formula for Agreement, and two cases.
    - `adapter`: a copy of Nocturne's adapter, from its `Sources/Adapters`. You need not change it.

    `./nocturne` takes every command of `nocturne`, and runs it with your replica:

        ./nocturne run {{DASHED}}                      # 200 seeds of each case; 'broken' forks
        ./nocturne shrink {{DASHED}} --case broken     # the first fork, cut down to the steps that matter
        ./nocturne check {{DASHED}} --case correct     # every order of messages: no fork

    Nocturne's `Sources/Guides/AnyLanguage.md` continues from here.

    ## On another machine

    `./nocturne` finds the program by the variable `NOCTURNE`, then by the file `.nocturne-program`, which git
    ignores, then on the `PATH`. So a colleague only has to install Nocturne.

    """
  }
}
