import NocturneHost

/// The CPU time and the peak memory of a program that has run.
struct ProcessUsage {
  let seconds: Double
  let bytes: Double

  /// Runs a program that must succeed and print `expected`.
  ///
  /// Python starts it, because a direct child would inherit this process's peak memory.
  init(of words: [String], in folder: String, expecting expected: String) throws(FileError) {
    let script = """
      import resource, subprocess, sys
      code = subprocess.call(sys.argv[2:], cwd=sys.argv[1])
      use = resource.getrusage(resource.RUSAGE_CHILDREN)
      print("\\n", use.ru_utime + use.ru_stime, use.ru_maxrss * (1 if sys.platform == "darwin" else 1024))
      sys.exit(code)
      """
    let outcome = try Subprocess(
      executable: "/usr/bin/env", arguments: ["python3", "-c", script, folder] + words
    ).run()
    let figures = outcome.outputText.split(whereSeparator: \.isWhitespace).suffix(2)
      .compactMap { Double($0) }
    guard outcome.exitCode == 0, outcome.outputText.contains(expected), figures.count == 2 else {
      throw FileError(
        "measure", words[0], reason: "it needs python3, and must succeed and print '\(expected)'")
    }
    seconds = figures[0]
    bytes = figures[1]
  }
}

/// Makes an empty folder, which the caller must remove.
func makeTemporaryFolder() throws(FileError) -> String {
  let made = try Subprocess(executable: "/usr/bin/env", arguments: ["mktemp", "-d"]).run()
  let folder = String(made.outputText.prefix { $0 != "\n" })
  guard made.exitCode == 0, !folder.isEmpty else {
    throw FileError("make", "a temporary folder", reason: made.errorText)
  }
  return folder
}
