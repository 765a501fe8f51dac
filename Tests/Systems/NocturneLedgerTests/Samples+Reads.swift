import NocturneCryptography
import NocturneDeterminism
import NocturneQuorums

@testable import NocturneLedger
@testable import NocturnePBFT

/// Random messages and records of the read side.
extension Samples {
  /// Returns nil for the name of another message.
  mutating func readMessage(_ label: String) -> ReadMessage? {
    switch label {
    case "SUBSCRIBE":
      let body = SubscribeBody(client: key(), session: name(), after: number())
      return .subscribe(Signed(body: body, signature: signature()))
    case "HISTORY": return .history(list(3) { $0.report() })
    case "QUERY": return .query(Signed(body: query(), signature: signature()))
    case "ANSWER":
      let body = AnswerBody(
        query: query(), replica: number(), slot: flag() ? nil : number() as UInt64, row: row())
      return .answer(Signed(body: body, signature: signature()), flag() ? nil : stateProof())
    default: return nil
    }
  }

  mutating func item() -> Item {
    Item(kind: Item.Kind.allCases[below(3)], scope: name(), name: name())
  }

  mutating func query() -> QueryBody {
    QueryBody(
      client: key(), read: number(), session: name(), item: item(), minSlot: number(),
      level: TrustLevel.allCases[below(3)])
  }

  mutating func row() -> ViewRow? {
    let values: [DomainValue] = [
      .value(bytes(below(8))), .counter(Int64(bitPattern: number())),
      .placement(ObjectPlacement(node: name(), version: number(), lastCommand: digest())),
    ]
    return values.element(at: below(4)).map { ViewRow(value: $0, version: number()) }
  }

  mutating func stateProof() -> StateProof {
    StateProof(
      entryPath: path(), domainRoot: digest(), domainPath: path(), header: header(),
      finality: FinalityProof(kind: .anchors, endorsements: endorsements()))
  }

  mutating func readView() -> ReadView {
    var view = ReadView(genesis: snapshot().state)
    view.cursor = number()
    view.execution = digest()
    view.unknown = number()
    for item in list(3, { $0.item() }) { view.rows[item] = row() }
    return view
  }
}

extension LedgerConfiguration {
  /// Makes the clients read back their writes, and the subscribers join by SUBSCRIBE.
  mutating func enableReads(_ trust: TrustLevel = .local) {
    reading.hasViews = true
    reading.hasHandover = true
    workload.reads = 1
    workload.trust = trust
  }
}
