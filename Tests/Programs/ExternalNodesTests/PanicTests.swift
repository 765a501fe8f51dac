@testable import NocturneExternalNodes
import NocturneKit
import Testing

@Suite("The signature of a panic")
struct PanicTests {
  private func report(_ line: String) throws -> PanicReport {
    PanicReport(ofNode: try Panic(wire: JSON(parsing: Array(line.utf8))))
  }

  @Test("Without frames it is the whole text, although the reader gets less")
  func longText() throws {
    for length in [400, 5_000] {
      let padding = String(repeating: "x", count: length)
      let reports = try ["a", "b"].map { try report("\"\(padding)\($0)\(padding)\"") }
      #expect(reports[0].text == reports[1].text)
      #expect(reports[0].signature != reports[1].signature)
      #expect(reports[0].signature.count <= 4_000)
    }
  }

  @Test(
    "A malformed panic is an error",
    arguments: [
      "1", #"{"type":"E"}"#, #"{"text":"","frames":[["f"]]}"#, #"{"text":"","frames":[["f",1]]}"#,
    ])
  func malformed(line: String) {
    #expect(throws: WireError.self) { try report(line) }
  }

  private enum Shop: LedgerApplication {
    enum CartError: Error { case empty }
    enum StockError: Error { case empty }

    static let name = "shop"

    static func fold(_ event: ApplicationEvent, into state: inout ApplicationState) throws {
      throw event.type == "cart" ? CartError.empty : StockError.empty
    }
  }

  @Test("An error of an application in Swift is known by its type and value, not by the event")
  func swiftApplication() {
    let state = ApplicationState(mutant: nil, value: { _ in nil }, rows: { [] })
    let signatures = ["cart", "stock", "other"].map { type in
      let event = ApplicationEvent(time: 1, client: "a", session: "", type: type, payload: JSON(1))
      return state.effect(of: event, in: Shop.self).panic?.signature
    }
    #expect(signatures == ["CartError: empty", "StockError: empty", "StockError: empty"])
  }
}
