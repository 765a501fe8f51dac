extension UInt32 {
  /// Whether this bit set contains `candidate`, which is numbered from 1.
  func hasCandidate(_ candidate: Int) -> Bool { self &>> UInt32(candidate - 1) & 1 == 1 }
}

// Conflict resolution: choosing one candidate from a set.
extension XavierArgmax {
  private func utility(_ candidate: Int, _ utilities: UInt32) -> UInt32 {
    StateBitLayout.utility[candidate - 1].read(utilities)
  }

  private func candidatesInSet(_ set: UInt32) -> [Int] {
    proposals.candidates.filter(set.hasCandidate)
  }

  /// The candidates that may be chosen. The repair excludes forgeries and non-finite utilities.
  private func eligibleCandidates(_ set: UInt32, _ utilities: UInt32) -> [Int] {
    if variant == .published { return candidatesInSet(set) }
    return candidatesInSet(set).filter {
      !proposals.forged.contains($0) && utility($0, utilities) < UtilityCode.infinite
    }
  }

  /// The eligible candidates with maximum utility, sorted by hash. NaN is ignored.
  func bestCandidates(_ set: UInt32, _ utilities: UInt32) -> [Int] {
    let numbers = eligibleCandidates(set, utilities).filter {
      utility($0, utilities) != UtilityCode.notANumber
    }
    let greatest = numbers.map { utility($0, utilities) }.max()
    return numbers.filter { utility($0, utilities) == greatest }
  }

  /// Returns every candidate that a replica may choose from `set`, or a failure code if there is
  /// none.
  func possibleWinningCandidates(_ set: UInt32, _ utilities: UInt32) -> [UInt32] {
    let best = bestCandidates(set, utilities).map { UInt32($0) }
    if best.isEmpty { return [variant == .published ? Self.panic : Self.noCandidate] }
    return variant == .noTieBreak ? best : [best[0]]
  }

  /// Checks the paper's tie-break rule (invariant S5): if any two candidates have equal utility,
  /// the one with the smaller hash must be the result.
  private func obeysPaperTieBreak(_ result: Int, _ set: UInt32, _ utilities: UInt32) -> Bool {
    let all = candidatesInSet(set)
    return all.allSatisfy { small in
      let value = utility(small, utilities)
      let isTied =
        value != UtilityCode.notANumber
        && all.contains { $0 > small && utility($0, utilities) == value }
      return !isTied || result == small
    }
  }

  /// Whether the replica whose state is `word` has chosen a candidate.
  private func hasChosenCandidate(_ word: UInt32) -> Bool {
    StateBitLayout.isResolved.read(word) == 1 && isCandidate(StateBitLayout.result.read(word))
  }

  func isCandidate(_ number: UInt32) -> Bool { proposals.candidates.contains(Int(number)) }

  func allChoseBestCandidate(_ row: Span<UInt32>) -> Bool {
    let words = (1...Self.replicas).map { row[$0] }.filter(hasChosenCandidate)
    return words.allSatisfy { word in
      let from = StateBitLayout.from.read(word)
      let result = StateBitLayout.result.read(word)
      return bestCandidates(from, row[0]).first.map { UInt32($0) } == result
        && words.allSatisfy {
          StateBitLayout.from.read($0) != from || StateBitLayout.result.read($0) == result
        }
    }
  }

  func obeysPaperTieBreak(_ row: Span<UInt32>) -> Bool {
    (1...Self.replicas).map { row[$0] }.filter(hasChosenCandidate).allSatisfy {
      obeysPaperTieBreak(Int(StateBitLayout.result.read($0)), StateBitLayout.from.read($0), row[0])
    }
  }

  /// Whether every set of candidates has a result that satisfies the paper's tie-break rule.
  func isPaperTieBreakSatisfiable(_ utilities: UInt32) -> Bool {
    let all = proposals.candidates.reduce(0 as UInt32) { $0 | 1 &<< UInt32($1 - 1) }
    return (1...all).allSatisfy { set in
      set & ~all != 0 || candidatesInSet(set).contains { obeysPaperTieBreak($0, set, utilities) }
    }
  }

  /// Whether a replica has decided although another replica resolved a different set of candidates.
  func hasDecidedWithDifferentCandidates(_ row: Span<UInt32>) -> Bool {
    let words = (1...Self.replicas).map { row[$0] }.filter(hasChosenCandidate)
    return words.contains { word in
      isCandidate(StateBitLayout.decision.read(word))
        && words.contains { StateBitLayout.from.read($0) != StateBitLayout.from.read(word) }
    }
  }
}
