import NocturneHost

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

  /// Returns picoseconds per item. If SPIN is missing or disagrees, calls `warn` and returns nil.
  func measurePicosecondsPerItem(_ warn: (String) -> Void) -> UInt64? {
    func leaveOut(because reason: String) -> UInt64? {
      warn("SPIN is left out: \(reason)")
      return nil
    }
    guard let folder = try? makeTemporaryFolder() else {
      return leaveOut(because: "there is no folder for its verifier")
    }
    defer { try? FileSystem.remove(folder) }
    do throws(FileError) {
      try AtomicFile.write(model, to: Path.join(folder, "model.pml"))
      let flags = defines.joined(separator: " ")
      let build = try runShell(
        "cd \"$0\" && command -v spin && command -v gcc && spin -a model.pml && gcc -O3 \(flags) -o pan pan.c",
        [folder])
      guard build.exitCode == 0 else {
        return leaveOut(because: "'spin' and 'gcc' are needed to make its verifier")
      }
      let start = ProcessClock.childrenMicroseconds
      // The verifier writes its trail files to the current folder.
      let outcome = try runShell("cd \"$0\" && exec ./pan \"$@\"", [folder] + arguments)
      let spent = max(ProcessClock.childrenMicroseconds - start, 1)
      guard outcome.outputText.contains(expectedOutput), outcome.outputText.contains("errors: 0")
      else { return leaveOut(because: "its report does not say '\(expectedOutput)'") }
      return spent * 1_000_000 / items
    } catch {
      return leaveOut(because: "\(error)")
    }
  }

  private func runShell(_ script: String, _ words: [String]) throws(FileError) -> Subprocess.Outcome
  {
    try Subprocess(executable: "/bin/sh", arguments: ["-c", script] + words).run()
  }
}
