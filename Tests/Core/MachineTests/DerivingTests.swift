import NocturneDeterminism
import NocturneMachine
import Testing

@Suite("Derived encoding")
struct DerivingTests {
  @Canonical
  struct Ballot: Canonical {
    let version: UInt8 = 9
    let slot: UInt16
    var signature: [UInt8] = []
    var next: UInt64? { didSet { changes += 1 } }
    var changes: UInt8 = 0
    var isFirst: Bool { slot == 0 }
    static let limit = 3
  }

  @Canonical
  @Labelled("ASK", "vote-for")
  enum Message: Labelled {
    case ask
    indirect case vote(Ballot, again: Bool = false)
  }

  @Labelled
  enum Plain: UInt8, Labelled {
    case one, two
  }

  @Test("Stored properties are encoded in order; constants and computed properties are not")
  func structs() throws {
    let ballot = Ballot(slot: 258, signature: [7, 8], next: 3)
    let bytes: [UInt8] = [1, 2, 0, 0, 0, 2, 7, 8, 1, 0, 0, 0, 0, 0, 0, 0, 3, 0]
    #expect(ballot.canonicalBytes == bytes)
    #expect(try Ballot(canonicalBytes: bytes) == ballot)
    #expect(throws: CanonicalError.self) { try Ballot(canonicalBytes: bytes.dropLast()) }
  }

  @Test("An enum is encoded as case index and values; an unknown index is rejected")
  func enumerations() throws {
    let vote = Message.vote(Ballot(slot: 1), again: true)
    #expect(vote.canonicalBytes == [1, 0, 1, 0, 0, 0, 0, 0, 0, 1])
    #expect(try Message(canonicalBytes: vote.canonicalBytes) == vote)
    #expect(Message.ask.canonicalBytes == [0])
    #expect(throws: CanonicalError.unknownTag(2, at: 0)) { try Message(canonicalBytes: [2]) }
  }

  @Canonical
  struct Span: Canonical {
    var first: UInt8
    var last: UInt8

    func validate() throws(InvalidValue) {
      guard first <= last else { throw InvalidValue("an empty span") }
    }
  }

  @Canonical
  enum Choice: Canonical {
    case some([UInt8])

    func validate() throws(InvalidValue) {
      if case .some(let items) = self { try items.requireAscending("items", by: \.self) }
    }
  }

  @Test("Decoding calls validate(), and reports the offset of the value")
  func validation() throws {
    #expect(try Span(canonicalBytes: [1, 2]) == Span(first: 1, last: 2))
    #expect(throws: CanonicalError.notCanonical("an empty span", at: 6)) {
      try [Span](canonicalBytes: [0, 0, 0, 2, 1, 2, 2, 1])
    }
    #expect(try Choice(canonicalBytes: [0, 0, 0, 0, 2, 4, 5]) == .some([4, 5]))
    #expect(throws: CanonicalError.notCanonical("items out of order", at: 0)) {
      try Choice(canonicalBytes: [0, 0, 0, 0, 2, 5, 5])
    }
  }

  @Test("Labels come from the attribute's arguments, or from the case names")
  func labels() {
    #expect(Message.vote(Ballot(slot: 1)).labelText == "vote-for" && Message.ask.labelText == "ASK")
    #expect(Plain.labels == ["one", "two"] && Plain.two.label == 1)
  }

  enum Rounds {
    @Canonical @Labelled
    enum Message: Labelled {
      case vote(Bool, view: UInt8, slot: Int)
      case hello
    }
  }

  @Test("A message's view and slot come from its labelled values")
  func places() {
    let messages: [any Labelled] = [
      Rounds.Message.vote(true, view: 2, slot: 7), Rounds.Message.hello,
    ]
    #expect(messages.map(\.view) == [2, 0])
    #expect(messages.map(\.slot) == [7, 0])
  }
}
