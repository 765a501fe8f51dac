public import ModelChecking

extension XavierArgmax {
  public var propositions: [String] {
    ["bestChosen", "fitsPublished", "satisfiable", "agreed", "valid", "noPanic"]
      + ["decidedFromLess", "enough", "allDecided"]
  }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "S5", .always, "bestChosen",
        about: "the result has the smallest hash among those of greatest utility, and is the same "
          + "for the same candidates", tla: "XavierArgmax!S5"),
      ModelProperty(
        "S5_pub", .always, "fitsPublished",
        about: "if any two candidates tie, the one with the smaller hash is the result",
        tla: "XavierArgmax!S5_pub"),
      ModelProperty(
        "S5_pubSatisfiable", .always, "satisfiable",
        about: "every set of candidates has a result that satisfies the published formula",
        tla: "XavierArgmax!S5_pubSatisfiable"),
      ModelProperty(
        "AgreementArgmax", .always, "agreed", about: "no two replicas decide differently",
        tla: "XavierArgmax!AgreementArgmax"),
      ModelProperty(
        "Validity", .always, "valid", about: "no forged candidate is decided",
        tla: "XavierArgmax!Validity"),
      ModelProperty(
        "NoPanic", .always, "noPanic", about: "no replica panics", tla: "XavierArgmax!NoPanic"),
      // Decisions are permanent, so "each eventually decides" equals "eventually all have decided".
      ModelProperty(
        "Follows", .temporal, "G (enough -> F allDecided)",
        about: "every replica eventually follows a quorum of votes",
        tla: "XavierArgmax!Follows"),
      ModelProperty(
        "DecidedFromLess", .sometimes, "decidedFromLess",
        about: "a replica can decide though not all have seen the same candidates",
        tla: "XavierArgmax!NeverDecidedFromLess"),
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let decisions = (1...Self.replicas).map { StateBitLayout.decision.read(row[$0]) }
    let decided = decisions.filter(isCandidate)
    let facts: [Bool] = [
      allChoseBestCandidate(row),
      obeysPaperTieBreak(row),
      satisfiable >> UInt64(row[0]) & 1 == 1,
      decided.allSatisfy { $0 == decided[0] },
      !decided.contains { proposals.forged.contains(Int($0)) },
      !decisions.contains(Self.panic),
      hasDecidedWithDifferentCandidates(row),
      proposals.candidates.contains { voteCount($0, row) >= votesNeeded },
      decided.count == Self.replicas,
    ]
    var letter: UInt64 = 0
    for (bit, isTrue) in facts.enumerated() where isTrue { letter |= 1 << UInt64(bit) }
    return letter
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let words = (1...Self.replicas).map { row[$0] }
    func formatResult(_ number: UInt32) -> String {
      number == Self.panic ? "Panic" : number == Self.noCandidate ? "NoCandidate" : "\(number)"
    }
    func formatSet(_ bits: UInt32) -> String {
      TLASyntax.formatSet(proposals.candidates.filter(bits.hasCandidate).map(String.init))
    }
    func formatPerReplica(_ value: (UInt32) -> String) -> String {
      TLASyntax.formatRecord(words.enumerated().map { ("r\($0 + 1)", value($1)) })
    }
    let resolved = formatPerReplica { word in
      StateBitLayout.isResolved.read(word) == 0
        ? "None"
        : TLASyntax.formatRecord([
          ("from", formatSet(StateBitLayout.from.read(word))),
          ("result", formatResult(StateBitLayout.result.read(word))),
        ])
    }
    let utilities = proposals.candidates.map { candidate in
      let value = StateBitLayout.utility[candidate - 1].read(row[0])
      return ("\(candidate)", UtilityCode.names[Int(value)])
    }
    return [
      ModelVariable("utility", TLASyntax.formatRecord(utilities)),
      ModelVariable("seen", formatPerReplica { formatSet(StateBitLayout.seen.read($0)) }),
      ModelVariable("resolved", resolved),
      ModelVariable(
        "decision", formatPerReplica { formatResult(StateBitLayout.decision.read($0)) }),
    ]
  }
}
