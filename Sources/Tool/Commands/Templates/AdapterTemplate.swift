import NocturneHost
import NocturneShippedFiles

/// A language that `new system` can write a system in.
enum TemplateLanguage: String, CaseIterable {
  case swift, python, go, rust
  case swiftAsync = "swift-async"
}

// Each new folder gets a copy of the adapter. So it needs no package manager, and its committed
// files contain no path of this machine.
extension Template {
  /// The signed vote in Python.
  ///
  /// - Parameter program: The absolute path of the program that the wrapper runs.
  static func pythonSystem(program: String) -> Template {
    let source = "Sources/Adapters/python"
    let start = #"""
      command -v python3 >/dev/null || fail "python3 was not found; on Debian: sudo apt-get install python3"
      export PYTHONPATH="$here/adapter${PYTHONPATH:+:$PYTHONPATH}"
      exec "$program" --node "python3 $quoted/protocol.py" "$@"
      """#
    let node = shipped("\(source)/examples/signed_vote.py")
    let adapter =
      copies(of: "\(source)/nocturne", to: "adapter/nocturne") + [("adapter/nocturne/py.typed", "")]
    let rest = commonFiles(
      program: program, node: "protocol.py", start: start, ignoring: "__pycache__/")
    return Template(files: [("protocol.py", node)] + rest + adapter)
  }

  /// The signed vote in Go. The parameter is that of ``pythonSystem(program:)``.
  static func goSystem(program: String) -> Template {
    let source = "Sources/Adapters/go"
    let start = #"""
      command -v go >/dev/null ||
        fail "go was not found; on Debian: sudo apt-get install golang-go; elsewhere see https://go.dev/doc/install"
      (cd "$here" && go run nocturne/build -or-plain -buildvcs=false -o .build/node .) >&2 ||
        fail "the node could not be built"
      exec "$program" --node "$quoted/.build/node" "$@"
      """#
    let settings = shipped("\(source)/go.mod").split(separator: "\n")
    guard let module = settings.first(where: { $0.hasPrefix("module ") })?.dropFirst(7),
      let version = settings.first(where: { $0.hasPrefix("go ") })
    else { preconditionFailure("the adapter's go.mod is incomplete") }
    let manifest = """
      module example.com/{{DASHED}}

      \(version)

      require \(module) v0.0.0

      replace \(module) => ./adapter

      """
    let node = shipped("\(source)/examples/signedvote/main.go")
    let rest = commonFiles(program: program, node: "main.go", start: start, ignoring: ".build/")
    return Template(files: [("main.go", node), ("go.mod", manifest)] + rest + goAdapter)
  }

  static var goAdapter: [(path: String, text: String)] {
    ["", "/forge", "/build", "/build/overlay", "/build/probe"].flatMap {
      copies(of: "Sources/Adapters/go" + $0, to: "adapter" + $0)
    }
  }

  /// The signed vote in Rust. The parameter is that of ``pythonSystem(program:)``.
  static func rustSystem(program: String) -> Template {
    let source = "Sources/Adapters/rust"
    let start = #"""
      cargo=$(command -v cargo) ||
        fail "cargo was not found; on Debian: sudo apt-get install cargo librust-serde-json-dev librust-serde-derive-dev"
      # Debian's cargo takes Debian's crates, if they are installed. Remove the `if` to download crates.
      crates=
      if [ "$cargo" -ef /usr/bin/cargo ] && ls -d /usr/share/cargo/registry/serde_json-* >/dev/null 2>&1; then
        crates=--config=adapter/debian.toml
      fi
      [ -d "$here/.build" ] || [ ! -t 2 ] || echo "building the node and its crates" >&2
      (cd "$here" && cargo $crates build --quiet --target-dir .build) >&2 ||
        fail "the node could not be built; to use Debian's crates offline, copy adapter/debian.toml to .cargo/config.toml"
      exec "$program" --node "$quoted/.build/debug/node" "$@"
      """#
    let manifest = """
      [package]
      name = "node"
      version = "0.0.0"
      edition = "2021"

      [dependencies]
      nocturne = { path = "adapter" }
      serde = { version = "1", features = ["derive"] }

      # Unlike the release profile, this one keeps assertions and checks for overflow.
      [profile.dev]
      opt-level = 2

      [workspace]

      """
    let node = shipped("\(source)/examples/signed_vote.rs")
    let adapter = copies(of: source, to: "adapter") + copies(of: "\(source)/src", to: "adapter/src")
    let rest = commonFiles(
      program: program, node: "src/main.rs", start: start, ignoring: ".build/\n/target/")
    return Template(files: [("src/main.rs", node), ("Cargo.toml", manifest)] + rest + adapter)
  }

  /// A file that is compiled in, with a placeholder for the name of the signed vote.
  static func shipped(_ path: String) -> String {
    guard let text = ShippedFile.text(of: path) else { preconditionFailure("\(path) is missing") }
    return text.replacing("signed-vote", with: "{{DASHED}}")
  }

  static func copies(of folder: String, to target: String) -> [(path: String, text: String)] {
    ShippedFile.all.map(\.path).filter {
      Path.parent(of: $0) == folder && !$0.hasSuffix("_test.go")
    }
    .map { (Path.join(target, Path.name(of: $0)), shipped($0)) }
  }

  private static func commonFiles(
    program: String, node: String, start: String, ignoring: String
  ) -> [(path: String, text: String)] {
    // These templates have no TLA+ module.
    let scenario = shipped("scenarios/examples/signed-vote.yaml")
      .replacing(", Spec:VoteOnce: violated", with: "")
      .split(separator: "\n", omittingEmptySubsequences: false)
      .filter { !$0.contains("`--spec`") }.joined(separator: "\n")
    return [("scenarios/{{DASHED}}.yaml", scenario)]
      + launcherFiles(
        program: program, start: start, ignoring: ignoring, readme: readme(node: node))
  }

  /// - Parameter start: The end of the script, which builds the node and starts Nocturne.
  static func launcherFiles(program: String, start: String, ignoring: String, readme: String) -> [(
    path: String, text: String
  )] {
    [
      ("nocturne", wrapper + start + "\n"), ("README.md", readme + onAnotherMachine),
      (".nocturne-program", program),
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
        ./nocturne hunt {{DASHED}} --case correct      # a minute of further faults and attacks
        ./nocturne check {{DASHED}} --case correct     # every order of messages: no fork

    The guide `PythonNodes.md` continues from here. `nocturne help` prints the installed guides' folder.


    """
  }

  private static let onAnotherMachine: String = """
    ## On another machine

    `./nocturne` finds the program by the variable `NOCTURNE`, then by the file `.nocturne-program`, which git
    ignores, then on the `PATH`. So a colleague only has to install Nocturne.

    """
}
