import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// `Tests/Viewer` tests the script of these pages in a browser.
@Suite("Failure pages, and short ways to results")
final class FailurePageTests {
  private let folder: TemporaryFolder
  private static let fork = ["signed-vote", "--seed", "2", "--case", "broken"]

  init() throws { folder = try TemporaryFolder() }

  private var page: String { folder.path + "/signed-vote/pages/Agreement,seed=2,broken.html" }

  @Test("A replayed violation fits on a screen, and has a page that is the same each time")
  func replay() throws {
    let answer = nocturne(["replay"] + Self.fork + ["--out", folder.path])
    #expect(answer.errors == "page: \(page)\n")
    #expect(answer.output.count { $0 == "\n" } <= 40 && answer.output.contains("← the violation"))
    let first = try fileText(page)
    #expect(first.contains("decided different values") && first.contains("<noscript>"))
    _ = nocturne(["replay"] + Self.fork + ["--out", folder.path])
    #expect(try fileText(page) == first)
  }

  @Test("A page that the user has changed stays, and the verdict is the same")
  func edited() throws {
    try AtomicFile.write("mine", to: page)
    let answer = nocturne(["replay"] + Self.fork + ["--out", folder.path])
    #expect(answer.exit == .met && answer.errors.hasPrefix("warning: the failure has no page"))
    #expect(try fileText(page) == "mine")
  }

  @Test("A run has a page for an expected violation only on request")
  func expected() {
    let words = ["run"] + Self.fork + ["--out", folder.path]
    let plain = nocturne(words)
    #expect(plain.exit == .met && !plain.errors.contains("page:"))
    #expect(nocturne(words + ["--explain"]).errors.contains("page: \(page)"))
  }

  @Test("A copied scenario has its new name, and gives the same run")
  func copy() throws {
    let words = ["new", "scenario", "mine", "--folder", folder.path, "--from"]
    #expect(nocturne(words + ["no-such-scenario"]).exit == .usage)
    #expect(nocturne(words + ["signed-vote"]).exit == .met)
    let outputs = ["signed-vote", folder.path + "/scenarios/mine.yaml"].map {
      nocturne(["run", $0, "--seed", "2", "--out", folder.path]).output
    }
    #expect(outputs[1].hasPrefix("PASSED mine, "))
    let digests = outputs.map { $0.split(separator: "\n").filter { $0.hasPrefix("digest:") } }
    #expect(digests[0].count == 1 && digests[0] == digests[1])
  }

  @Test("The list of everything fits on two screens", .needsFullScale)
  func list() {
    let output = nocturne(["list"]).output
    #expect(output.count { $0 == "\n" } <= 80 && output.contains("noc-quorum-fork"))
  }
}
