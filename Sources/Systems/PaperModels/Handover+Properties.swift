public import ModelChecking

extension Handover {
  public var propositions: [String] {
    ["linked", "authentic", "differ", "notHalted", "heldOldAndNew", "complete"]
      + (1...blocks).map { "committed\($0)" } + (1...blocks).map { "taken\($0)" }
  }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "S3", .always, "linked", about: "each accepted block extends the previous one",
        tla: "Handover!S3"),
      ModelProperty(
        "Authentic", .always, "authentic", about: "no accepted block is forged",
        tla: "Handover!Authentic"),
      ModelProperty(
        "NoDuplicate", .always, "differ", about: "no block is accepted twice",
        tla: "Handover!NoDuplicate"),
      ModelProperty(
        "NoFalseHalt", .always, "notHalted",
        about: "the subscriber never halts the system", tla: "Handover!NoFalseHalt"),
      ModelProperty(
        "Delivery", .temporal,
        (1...blocks).map { "G (committed\($0) -> F taken\($0))" }.joined(separator: " & "),
        about: "every committed block is eventually accepted", tla: "Handover!Delivery"),
      ModelProperty(
        "HeldOldAndNew", .sometimes, "heldOldAndNew",
        about: "the buffer can hold both a duplicate and a block beyond a gap",
        tla: "Handover!NeverHeldOldAndNew"),
      ModelProperty(
        "Complete", .sometimes, "complete", about: "the subscriber can have all blocks",
        tla: "Handover!NeverComplete"),
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let got = AcceptedBlock.decodeBlockNumbers(fromState: row)
    let isLinked = got.indices.allSatisfy {
      got[$0] < 0 || got[$0] - 1 == ($0 == 0 ? 0 : got[$0 - 1])
    }
    let differ = got.indices.allSatisfy { !got[..<$0].contains(got[$0]) }
    let held = (1...blocks).filter { row[StateBitLayout.held] &>> UInt32($0 - 1) & 1 == 1 }
    let isOldAndNew =
      held.contains { $0 <= got.count } && held.contains { $0 > got.count + 1 }
    var letter: UInt64 =
      (isLinked ? 1 : 0) | (got.allSatisfy { $0 > 0 } ? 2 : 0) | (differ ? 4 : 0)
      | (row[StateBitLayout.halted] == 0 ? 8 : 0) | (isOldAndNew ? 16 : 0)
      | (got.count >= blocks ? 32 : 0)
    // Set the propositions `committed1` to `committed<head>`.
    letter |= (1 << UInt64(row[StateBitLayout.head]) - 1) << 6
    for block in got where block > 0 { letter |= 1 << UInt64(5 + blocks + block) }
    return letter
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let queue = BlockQueue(word: row[StateBitLayout.q])
    let held = (1...blocks).filter { row[StateBitLayout.held] &>> UInt32($0 - 1) & 1 == 1 }
    return [
      ModelVariable("head", "\(row[StateBitLayout.head])"),
      ModelVariable("pc", SubscriberPhase.names[Int(row[StateBitLayout.pc])]),
      ModelVariable("q", TLASyntax.formatSequence((0..<queue.count).map { "\(queue[$0])" })),
      ModelVariable("held", TLASyntax.formatSet(held.map(String.init))),
      ModelVariable(
        "got",
        TLASyntax.formatSequence(AcceptedBlock.decodeBlockNumbers(fromState: row).map(String.init))),
      ModelVariable("halted", TLASyntax.formatBoolean(row[StateBitLayout.halted] == 1)),
      ModelVariable(
        "budget",
        TLASyntax.formatRecord([
          ("losses", "\(row[StateBitLayout.losses])"),
          ("duplicates", "\(row[StateBitLayout.duplicates])"),
        ])),
    ]
  }
}
