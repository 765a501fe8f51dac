import Diagnostics
import Testing

@testable import Scenarios

@Suite("Scenarios as documents")
struct DocumentTests {
  private static let text = """
    name: d
    system: ledger
    let: {far: 30 ms}
    n: 7
    links: {default: {delay: $far, loss: 1 %}}
    crashes: [{node: replica 0, at: 1 s}, {node: replica 1, at: 2 s}]
    cases:
      - {name: a, set: {n: 4, "links.default.loss": 2 %}}
      - {name: b}
    """

  @Test("A document keeps the file's notation, with overrides and variables substituted")
  func words() throws {
    let file = ScenarioTests.load(Self.text)
    #expect(file.diagnostics.rendered == "")
    let document = try #require(file.cases[0].document)
    #expect(document.scalarValue("n") == "4")
    #expect(document.scalarValue("links.default.delay") == "30 ms")
    #expect(document.scalarValue("links.default.loss") == "2 %")
    #expect(document.scalarValue("duration") == nil)
    #expect(document.itemCount("crashes") == 2)
    #expect(document.mappingKeys("links.default") == ["delay", "loss"])
    #expect(!document.mappingKeys("").contains("let"))
    #expect(file.cases[1].document?.scalarValue("n") == "7")
  }

  @Test("A saved document loads as the same case", arguments: Golden.names(in: "Valid"))
  func roundTrip(name: String) throws {
    let text = String(decoding: try Golden.bytes(of: "Valid/\(name).yaml"), as: UTF8.self)
    func isPart(_ setting: Named<String>) -> Bool {
      // Expectations may name values of `let:` within expressions.
      ["let", "expect", "check", "draw"].allSatisfy { !setting.name.hasPrefix($0) }
    }
    for one in ScenarioTests.load(text).cases {
      var document = try #require(one.document)
      document.removeField("expect")
      document.removeField("check")
      document.removeField("draw")
      let again = ScenarioTests.load(document.yaml)
      #expect(again.cases.count == 1, "\(again.diagnostics.rendered)")
      let isSame = again.cases.first?.settings.filter(isPart) == one.settings.filter(isPart)
      #expect(isSame)
    }
  }

  @Test("Fields can be set and removed")
  func changes() throws {
    let read = ScenarioTests.load(Self.text).cases[0].document
    var document = try #require(read)
    document.removeField("crashes.0")
    #expect(document.itemCount("crashes") == 1)
    #expect(document.scalarValue("crashes.0.at") == "2 s")
    document.removeField("crashes.7")
    document.removeField("n.x")
    document.removeField("no such path")
    let hasCount = document.setField("clients.count", "3")
    #expect(hasCount)
    #expect(document.scalarValue("clients.count") == "3")
    let hasStores = document.setField("stores", "{wal: {delay: 0 ms}}")
    #expect(hasStores)
    #expect(document.mappingKeys("stores") == ["wal"])
    let hasNinth = document.setField("crashes.9.at", "1 s")
    #expect(!hasNinth)
    let isBroken = document.setField("n", "[1")
    #expect(!isBroken)
    document.setField("links", "{}")
    document.removeEmptyFields()
    #expect(!document.yaml.contains("links"))
  }
}
