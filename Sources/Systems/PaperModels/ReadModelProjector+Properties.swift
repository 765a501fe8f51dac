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
    let (head, cur) = (Int(row[StateBitLayout.head]), Int(row[StateBitLayout.cur]))
    let invariants: [Bool] = [
      indices.allSatisfy { row[StateBitLayout.view[$0]] <= 1 },
      (0..<cur).allSatisfy {
        row[StateBitLayout.view[$0]] > 0 || row[StateBitLayout.passed[$0]] == 1
      },
      readModelMatchesLedger(row),
      row[StateBitLayout.at] >= row[StateBitLayout.min],
      row[1] >> StateBitLayout.passed.shift != 0 && row[StateBitLayout.min] == slots,
      row[StateBitLayout.crashes] == 0 && cur == slots,
    ]
    var letter: UInt64 = 0
    for (bit, isTrue) in invariants.enumerated() where isTrue { letter |= 1 << UInt64(bit) }
    // The bit sets of the committed slots, and of the slots that the projector has processed.
    let committed: UInt64 = 1 << UInt64(head) - 1
    let projected: UInt64 = 1 << UInt64(cur) - 1
    return letter | committed << 6 | projected << UInt64(6 + slots)
  }

  private func readModelMatchesLedger(_ row: Span<UInt32>) -> Bool {
    func expectedApplyCount(_ slot: Int, _ cursor: UInt32) -> UInt32 {
      slot <= cursor && !unknown.contains(slot) ? 1 : 0
    }
    let isBetween = row[StateBitLayout.up] == 1 && row[StateBitLayout.pc] == ProgramCounter.next
    return (0..<slots).allSatisfy {
      row[StateBitLayout.durableView[$0]]
        == expectedApplyCount($0 + 1, row[StateBitLayout.durableCur])
        && (!isBetween
          || row[StateBitLayout.view[$0]] == expectedApplyCount($0 + 1, row[StateBitLayout.cur]))
    }
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    func formatReadModel(_ field: BitField) -> String {
      TLASyntax.formatSequence((0..<slots).map { "\(row[field[$0]])" })
    }
    func formatSkippedSlots(_ word: Int) -> String {
      TLASyntax.formatSet(
        (0..<slots).filter { row[word] >> (StateBitLayout.passed.shift + UInt32($0)) & 1 == 1 }
          .map { "\($0 + 1)" })
    }
    return [
      ModelVariable("head", "\(row[StateBitLayout.head])"),
      ModelVariable("pc", ProgramCounter.names[Int(row[StateBitLayout.pc])]),
      ModelVariable("up", TLASyntax.formatBoolean(row[StateBitLayout.up] == 1)),
      ModelVariable("looping", TLASyntax.formatBoolean(row[StateBitLayout.looping] == 1)),
      ModelVariable("cur", "\(row[StateBitLayout.cur])"),
      ModelVariable("view", formatReadModel(StateBitLayout.view)),
      ModelVariable("passed", formatSkippedSlots(1)),
      ModelVariable(
        "durable",
        TLASyntax.formatRecord([
          ("cur", "\(row[StateBitLayout.durableCur])"),
          ("view", formatReadModel(StateBitLayout.durableView)),
          ("passed", formatSkippedSlots(2)),
        ])),
      ModelVariable("cached", "\(Int(row[StateBitLayout.cached]) - 1)"),
      ModelVariable(
        "answer",
        TLASyntax.formatRecord([
          ("min", "\(row[StateBitLayout.min])"), ("at", "\(row[StateBitLayout.at])"),
        ])),
      ModelVariable(
        "budget",
        TLASyntax.formatRecord([
          ("crashes", "\(row[StateBitLayout.crashes])"),
          ("errors", "\(row[StateBitLayout.errors])"),
        ])),
    ]
  }
}
