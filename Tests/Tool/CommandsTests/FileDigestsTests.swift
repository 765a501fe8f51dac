import NocturneKit
import NocturneResults
import Testing

@Suite("The files that a shard has loaded")
struct FileDigestsTests {
  @Test("A change is found exactly if a recorded file differs, wherever the project lies")
  func randomEdits() {
    var random = RandomStream(seed: 1, name: "files", index: 0)
    func content() -> String { ["", "a", "b"][Int(random.randomBelow(3))] }
    for round in 0..<200 {
      let home = round.isMultiple(of: 2) ? "/one" : "/two"
      let names = ["$/server", "$/lib/x.py", "/usr/lib/y.so", "/oneself/z"]
      let before = names.map { _ in content() }
      let after = before.map { random.randomBelow(6) == 0 ? content() : $0 }
      func disk(_ contents: [String], at folder: String) -> [String: String] {
        Dictionary(
          uniqueKeysWithValues: zip(names.map { $0.replacing("$", with: folder) }, contents))
      }
      // The hunt has stopped after two files, and has resumed in its present place.
      let stopped = FileDigests(disk(Array(before.prefix(2)), at: "/one"), in: "/one")
      let later = disk(before, at: home).filter { !$0.key.hasPrefix(home + "/") }
      let today = disk(after, at: home)
      let resumed = FileDigests(later, in: home, after: stopped)
      let change = resumed.firstChange(in: home) { today[$0] ?? "" }
      #expect((change == nil) == (before == after), "round \(round)")
    }
  }
}
