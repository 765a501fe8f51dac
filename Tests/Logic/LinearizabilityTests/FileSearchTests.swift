import NocturneDeterminism
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneLinearizability

/// Tests the shortcuts that only files take.
@Suite struct FileSearchTests {
  @Test func aBruteForceCheckerAgreesOnRandomFiles() throws {
    var violated: Int = 0
    let count: Int = TestScale.count(10_000, quick: 200)
    for seed in 0..<count {
      var generator: HistoryGenerator = HistoryGenerator(
        clients: 2 + seed % 4, keys: 1 + seed % 3 / 2, values: 2, appends: true,
        lostPercent: seed % 5 * 10, random: SplitMix64(state: UInt64(seed)))
      generator.onlyTexts = true
      let history: History = generator.history(operations: 4 + generator.draw(5))
        .damaged(by: &generator)
      let (text, recorded): (String, History) = history.recorded
      let file: HistoryFile = HistoryFile(name: "h", bytes: Array(text.utf8), hasKeys: true)
      let check: HistoryCheck = try #require(file.check(), "seed \(seed)")
      try #require(
        (check.verdict != .violated) == recorded.isLinearizableByBruteForce, "seed \(seed)")
      try #require(
        check.conflict?.rows.map(\.operation) == recorded.check().conflict?.rows.map(\.operation),
        "seed \(seed)")
      if check.verdict == .violated { violated += 1 }
    }
    #expect((count / 10...count * 7 / 10).contains(violated))
  }

  @Test(arguments: [("11,10,9,8,7,6,5,4,3,2,1,0,", Verdict.holds), ("11,11,", .violated)])
  func theOrdersOfUnseenAppendsAreNotTried(seen: String, verdict: Verdict) {
    var history: History = History()
    let ids: [UInt64] = (0..<12).map { history.send(.append("\($0),")) }
    history.events += ids.map { .complete(id: $0, .ok) }
    history.call(.read, .value(.text(seen)))
    let file: HistoryFile = HistoryFile(
      name: "h", bytes: Array(history.recorded.text.utf8), hasKeys: true)
    #expect(history.check(limit: 1_000_000).verdict == .inconclusive)
    #expect(file.check(limit: 1_000_000)?.verdict == verdict)
  }

  @Test func searchesInBlocksAgreeWithThoseInBytes() {
    var random: SplitMix64 = SplitMix64(state: 1)
    func draw(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }
    let alphabet: [UInt8] = [0, 1, 9, 10, 11, 32, 33, 47, 48, 57, 58, 0x7F, 0x80, 0x8A, 0xFF]
    for _ in 0..<2_000 {
      let bytes: [UInt8] = (0..<draw(30)).map { _ in alphabet[draw(alphabet.count)] }
      let range: Range<Int> = bytes.indices.dropFirst(draw(9)).dropLast(draw(9))
      let slice: ArraySlice<UInt8> = bytes[range]
      #expect(bytes.find("\n", in: range) == slice.firstIndex(of: 10) ?? range.upperBound)
      #expect(bytes.newlines(in: range) == slice.count { $0 == 10 })
      #expect(bytes.firstWord(in: range) == slice.drop { $0 <= 32 }.prefix { $0 > 32 }.indices)
      #expect(bytes.isASCII(in: range) == slice.allSatisfy { $0 < 0x80 })
      let start: Range<Int> = bytes.indices.prefix(range.count)
      #expect(bytes.hasSameBytes(in: range, and: start) == (slice == bytes[start]))
      let other: [UInt8] = Array(bytes.prefix(draw(30)) + slice)
      #expect(bytes.precedes(other) == bytes.lexicographicallyPrecedes(other))
    }
  }

  @Test func instantsHaveTheOrderOfTheirNumerals() throws {
    var random: SplitMix64 = SplitMix64(state: 2)
    func draw() throws -> (instant: Instant, numeral: Numeral) {
      let whole: String = ["0", "1", "-2", "9223372036854775807", "9223372036854775808"][
        Int(random.next() % 5)]
      let digits: String = (0..<random.next() % 12).map { _ in random.next() % 4 == 0 ? "9" : "0" }
        .joined()
      let text: String = digits.isEmpty ? whole : "\(whole).\(digits)"
      var reader: EDNReader = EDNReader(Array(text.utf8))
      let datum: Datum = try reader.read()
      return (try #require(try reader.instant(of: datum)), try #require(Numeral(text)))
    }
    for _ in 0..<1_000 {
      let one = try draw()
      let other = try draw()
      #expect(one.instant.precedes(other.instant) == one.numeral.precedes(other.numeral))
    }
  }
}

extension History {
  /// Lets some reads return their text reversed, shortened or extended.
  fileprivate func damaged(by generator: inout HistoryGenerator) -> History {
    History(
      events: events.map { event in
        guard case .complete(let id, .value(.text(let text))) = event, generator.draw(3) == 0 else {
          return event
        }
        let wrong: [String] = [String(text.reversed()), String(text.dropLast()), text + "0"]
        return .complete(id: id, .value(.text(wrong[generator.draw(3)])))
      })
  }

  /// The history as a log with one process for each request, and what that log says.
  fileprivate var recorded: (text: String, history: History) {
    var asked: [UInt64: KeyValueModel.Operation] = [:]
    var kept: History = History()
    var lines: [String] = []
    for var event in events {
      // Jepsen records a mismatch as a failure.
      if case .complete(let id, .mismatch) = event { event = .fail(id: id) }
      kept.events.append(event)
      if case .invoke(let id, let operation) = event { asked[id] = operation }
      let (id, type, seen): (UInt64, String, RegisterModel.Value) =
        switch event {
        case .invoke(let id, _): (id, "invoke", .empty)
        case .complete(let id, .value(let value)): (id, "ok", value)
        case .complete(let id, _): (id, "ok", .empty)
        case .fail(let id): (id, "fail", .empty)
        }
      guard let operation = asked[id] else { continue }
      let (function, value): (String, String) =
        switch operation.action {
        case .read: ("read", "\(seen)")
        case .write(let value): ("write", "\(value)")
        case .compareAndSet(let old, let new): ("cas", "[\(old) \(new)]")
        case .append(let suffix): ("append", suffix.debugDescription)
        }
      lines.append(
        "\(id) :\(type) :\(function) [\(operation.key.isEmpty ? "k" : operation.key) \(value)]")
    }
    return (lines.joined(separator: "\n"), kept)
  }
}
