import Host

/// A baseline that compiles and times a SPIN verifier in a temporary folder.
struct SpinBaseline: Sendable {
  /// The model, in PROMELA.
  let model: String
  /// The verifier's `-D` compiler flags.
  let defines: [String]
  /// The verifier's command-line arguments.
  let arguments: [String]
  /// Text that SPIN must print, to confirm that it did the same work.
  let expectedOutput: String
  /// The number of states that the time is divided by.
  let items: UInt64

  static let name = "SPIN"

  /// Returns picoseconds per item. If SPIN is missing or disagrees, calls `warn` and returns nil.
  func measurePicosecondsPerItem(_ warn: (String) -> Void) -> UInt64? {
    do throws(FileError) {
      let made = try runShell("mktemp -d", [])
      let folder = String(made.outputText.prefix { $0 != "\n" })
      guard made.exitCode == 0, !folder.isEmpty else {
        warn("SPIN is left out: there is no folder for its verifier")
        return nil
      }
      defer { _ = try? runShell("rm -rf \"$0\"", [folder]) }
      try AtomicFile.write(model, to: Path.join(folder, "model.pml"))
      let flags = defines.joined(separator: " ")
      let build = try runShell(
        "cd \"$0\" && command -v spin && command -v gcc && spin -a model.pml && gcc -O3 \(flags) -o pan pan.c",
        [folder])
      guard build.exitCode == 0 else {
        warn("SPIN is left out: 'spin' and 'gcc' are needed to make its verifier")
        return nil
      }
      let start = ProcessClock.childrenMicroseconds
      // The verifier writes its trail files to the current folder.
      let outcome = try runShell("cd \"$0\" && exec ./pan \"$@\"", [folder] + arguments)
      let spent = max(ProcessClock.childrenMicroseconds - start, 1)
      guard outcome.outputText.contains(expectedOutput), outcome.outputText.contains("errors: 0")
      else {
        warn("SPIN is left out: its report does not say '\(expectedOutput)'")
        return nil
      }
      return spent * 1_000_000 / items
    } catch {
      warn("SPIN is left out: \(error)")
      return nil
    }
  }

  private func runShell(_ script: String, _ words: [String]) throws(FileError) -> Subprocess.Outcome
  {
    try Subprocess(executable: "/bin/sh", arguments: ["-c", script] + words).run()
  }
}
