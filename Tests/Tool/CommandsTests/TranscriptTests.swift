@testable import NocturneCommands
import FoundationEssentials
@testable import NocturneHost
import Testing

/// Each file in `Tests/Fixtures/Transcripts/` holds command lines and all they print: results as
/// they are, errors after `! `, the exit code after `= `.
///
/// `@` stands for a temporary folder. `$ cat > @/NAME` writes the following lines, which begin with
/// `> `, to a file there. `$ #` begins a comment. The length of the folder's path varies, so no
/// diagnostic may point at it or behind it.
@Suite("Transcripts")
struct TranscriptTests {
  static let folder = Path.join(ReferenceTests.root, "Tests/Fixtures/Transcripts")

  static let files: [String] = (try? FileSystem.entryNames(in: folder)) ?? []

  @Test("There are transcripts")
  func exist() {
    #expect(Self.files.count >= 5)
  }

  @Test("The program prints what the transcript says", arguments: files)
  func transcript(file: String) throws {
    let path = Path.join(Self.folder, file)
    let expected = String(decoding: try FileSystem.content(of: path), as: UTF8.self)
    let temporary = try TemporaryFolder()
    let lines = expected.split(separator: "\n")
    var actual = ""
    for (index, line) in lines.enumerated() where line.hasPrefix("$ ") {
      actual += line + "\n"
      let words = Self.words(String(line.dropFirst(2)))
      switch words.first {
      case "nocturne": actual += Self.run(words.dropFirst(), in: temporary.path)
      case "cat":
        let content = lines[(index + 1)...].prefix { $0.hasPrefix("> ") }.map { String($0) + "\n" }
        let name = Path.name(of: try #require(words.last))
        _ = try temporary.file(name, content.map { String($0.dropFirst(2)) }.joined())
        actual += content.joined()
      default: #expect(words.first == "#", "\(line)")
      }
    }
    if ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] != nil {
      return try AtomicFile.write(actual, to: path)
    }
    #expect(actual == expected, "run with UPDATE_GOLDEN=1, then read the diff")
  }

  private static func run(_ words: ArraySlice<String>, in temporary: String) -> String {
    let answer = nocturne(words.map { $0.replacing("@", with: temporary) })
    let output = answer.output.replacing(temporary, with: "@")
    // The folder of results depends on the environment.
    let results = ResultPath.configuredRoot
    var text = output.replacing("WORD', or " + results, with: "WORD', or results")
    let errors = answer.errors.replacing(temporary, with: "@").replacing(
      "page: " + results, with: "page: results")
    for line in errors.split(separator: "\n") { text += "! \(line)\n" }
    return text + "= \(answer.exit.rawValue)\n"
  }

  /// Words between spaces; single quotes keep spaces.
  private static func words(_ line: String) -> [String] {
    var words: [String] = []
    for (index, part) in line.split(separator: "'", omittingEmptySubsequences: false).enumerated() {
      if index.isMultiple(of: 2) {
        words += part.split(separator: " ").map(String.init)
      } else {
        words.append(String(part))
      }
    }
    return words
  }
}
