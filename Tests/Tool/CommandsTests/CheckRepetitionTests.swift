import NocturneTestScale
import Testing

@testable import NocturneCommands

/// Repeats checks with one and two threads, and compares the documents byte for byte.
enum CheckRepetition {
  /// Small models and scenarios. Most have enough states per level to occupy both threads.
  static let subjects: [[String]] = [
    ["two-phase-commit", "--bounds", "managers=5"],
    ["two-phase-commit", "--bounds", "managers=5", "--variant", "hasty"],
    [
      "two-phase-commit", "--bounds", "managers=6", "--reduce", "symmetry", "--property",
      "AllCommit",
    ],
    ["atomic-commit", "--bounds", "managers=3", "--reduce", "por"],
    ["atomic-commit", "--bounds", "managers=4", "--variant", "bag"],
    ["philosophers", "--bounds", "seats=10", "--property", "NoDeadlock"],
    ["paxos", "--bounds", "ballots=2", "--variant", "one-promise"],
    ["three-phase-forks", "--case", "two-of-four", "--states", "4000"],
  ]

  /// The JSON document without timings, memory figures and the number of threads.
  static func document(_ words: [String], workers: Int) -> String {
    let console = CapturedConsole()
    _ = Command.main(["check"] + words + ["--json", "--workers", "\(workers)"], console: console)
    return
      console.output
      .replacing(/"(cpuUs|peakBytes|workers)":[0-9]+/) { match in "\"\(match.1)\":0" }
  }

  /// Repeats each check with each number of threads. Returns the total and the differences.
  static func compare(_ words: [String], times: Int) -> (documents: Int, different: [String]) {
    let first = document(words, workers: 1)
    var different: [String] = []
    for time in 1...times {
      for workers in 1...2 where document(words, workers: workers) != first {
        different.append("\(words), time \(time), \(workers) workers")
      }
    }
    return (2 * times, different)
  }
}

@Suite("Repeated checks")
struct CheckRepetitionTests {
  @Test("The document is the same by one thread and by two")
  func same() {
    let all = CheckRepetition.subjects
    for words in TestScale.input(all, quick: [all[3], all[6]]) {
      let alone = CheckRepetition.document(words, workers: 1)
      #expect(alone.contains(#""distinct":"#), "\(words)")
      #expect(CheckRepetition.document(words, workers: 2) == alone, "\(words)")
    }
  }
}

/// For `.ci/long systems`.
@Suite("Repeated checks, a hundred times", .slow)
struct CheckRepetitionTestsSlow {
  @Test("The document is the same each time, by one thread and by two")
  func same() {
    var documents = 0
    var different = 0
    for words in CheckRepetition.subjects {
      let outcome = CheckRepetition.compare(words, times: 100)
      #expect(outcome.different == [])
      documents += outcome.documents
      different += outcome.different.count
    }
    print("sweep documents: \(documents) by one thread and by two, \(different) differ")
  }
}
