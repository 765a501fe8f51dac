public import ModelChecking

extension ReadModelProjector {
  public var propositions: [String] {
    ["exactlyOnce", "noSilentDrop", "viewIsFold", "readsItsWrites"]
      + ["unknownAndAnswered", "restartedAndDone"]
      + (1...slots).map { "committed\($0)" } + (1...slots).map { "projected\($0)" }
  }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "ExactlyOnce", .always, "exactlyOnce", about: "no slot is applied twice",
        tla: "Projection!ExactlyOnce"),
      ModelProperty(
        "NoSilentDrop", .always, "noSilentDrop",
        about: "every slot up to the cursor was applied, or counted as unknown",
        tla: "Projection!NoSilentDrop"),
      ModelProperty(
        "ViewIsFold", .always, "viewIsFold",
        about: "between two events the view is the fold of the ledger up to the cursor, in memory "
          + "and in the store", tla: "Projection!ViewIsFold"),
      ModelProperty(
        "RYFW", .always, "readsItsWrites",
        about: "an answer includes the slots that its client knows to be final",
        tla: "Projection!RYFW"),
      ModelProperty(
        "CatchUp", .temporal,
        (1...slots).map { "G (committed\($0) -> F projected\($0))" }.joined(separator: " & "),
        about: "each slot that is committed is eventually processed", tla: "Projection!CatchUp"),
      ModelProperty(
        "UnknownAndAnswered", .sometimes, "unknownAndAnswered",
        about: "an unknown event can be counted, and a query for the last slot answered",
        tla: "Projection!NeverUnknownAndAnswered"),
      ModelProperty(
        "RestartedAndDone", .sometimes, "restartedAndDone",
        about: "all slots can be processed after all crashes",
        tla: "Projection!NeverRestartedAndDone"),
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let indices = 0..<slots
    let (head, cur) = (Int(row[Layout.head]), Int(row[Layout.cur]))
    let invariants: [Bool] = [
      indices.allSatisfy { row[Layout.view[$0]] <= 1 },
      (0..<cur).allSatisfy { row[Layout.view[$0]] > 0 || row[Layout.passed[$0]] == 1 },
      viewMatchesLedger(row),
      row[Layout.at] >= row[Layout.min],
      row[1] >> Layout.passed.shift != 0 && row[Layout.min] == slots,
      row[Layout.crashes] == 0 && cur == slots,
    ]
    var letter: UInt64 = 0
    for (bit, isTrue) in invariants.enumerated() where isTrue { letter |= 1 << UInt64(bit) }
    // The bit sets of the committed slots, and of the slots that the projector has processed.
    let committed: UInt64 = 1 << UInt64(head) - 1
    let projected: UInt64 = 1 << UInt64(cur) - 1
    return letter | committed << 6 | projected << UInt64(6 + slots)
  }

  private func viewMatchesLedger(_ row: Span<UInt32>) -> Bool {
    func expectedApplyCount(_ slot: Int, _ cursor: UInt32) -> UInt32 {
      slot <= cursor && !unknown.contains(slot) ? 1 : 0
    }
    let isBetween = row[Layout.up] == 1 && row[Layout.pc] == ProgramCounter.next
    return (0..<slots).allSatisfy {
      row[Layout.durableView[$0]] == expectedApplyCount($0 + 1, row[Layout.durableCur])
        && (!isBetween || row[Layout.view[$0]] == expectedApplyCount($0 + 1, row[Layout.cur]))
    }
  }

  public func variables(of row: Span<UInt32>) -> [ModelVariable] {
    func formatReadModel(_ field: BitField) -> String {
      TLASyntax.sequence((0..<slots).map { "\(row[field[$0]])" })
    }
    func formatSkippedSlots(_ word: Int) -> String {
      TLASyntax.set(
        (0..<slots).filter { row[word] >> (Layout.passed.shift + UInt32($0)) & 1 == 1 }
          .map { "\($0 + 1)" })
    }
    return [
      ModelVariable("head", "\(row[Layout.head])"),
      ModelVariable("pc", ProgramCounter.names[Int(row[Layout.pc])]),
      ModelVariable("up", TLASyntax.boolean(row[Layout.up] == 1)),
      ModelVariable("looping", TLASyntax.boolean(row[Layout.looping] == 1)),
      ModelVariable("cur", "\(row[Layout.cur])"),
      ModelVariable("view", formatReadModel(Layout.view)),
      ModelVariable("passed", formatSkippedSlots(1)),
      ModelVariable(
        "durable",
        TLASyntax.record([
          ("cur", "\(row[Layout.durableCur])"), ("view", formatReadModel(Layout.durableView)),
          ("passed", formatSkippedSlots(2)),
        ])),
      ModelVariable("cached", "\(Int(row[Layout.cached]) - 1)"),
      ModelVariable(
        "answer", TLASyntax.record([("min", "\(row[Layout.min])"), ("at", "\(row[Layout.at])")])),
      ModelVariable(
        "budget",
        TLASyntax.record([
          ("crashes", "\(row[Layout.crashes])"), ("errors", "\(row[Layout.errors])"),
        ])),
    ]
  }
}
