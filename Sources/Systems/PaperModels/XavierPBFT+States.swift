public import ModelChecking

extension XavierPBFT {
  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let prepared = preparedCertificates(row)
    let needed = size.quorum - size.byzantine.nonzeroBitCount
    let certified = votesCast(row, atBitOffset: 12, byAtLeast: needed)
    let byCorrect = votesCast(row, atBitOffset: 12, byAtLeast: size.quorum)
    let valid: UInt32 = 1 << UInt32(size.submitted) - 1 | 4
    var (isAgreed, isValid, isUnique, isAll) = (true, true, true, true)
    var (isLate, isEmpty, all): (Bool, Bool, UInt32) = (false, false, 0)
    for slot in 0..<size.slots {
      var (ordered, own): (UInt32, UInt32) = (0, 0)
      for view in 0..<size.views {
        let offset = voteBitOffset(view, slot)
        ordered |= certified >> offset & 7
        own |= byCorrect >> offset & 7
        if (prepared >> offset & 7).nonzeroBitCount > 1 { isUnique = false }
      }
      if ordered.nonzeroBitCount > 1 { isAgreed = false }
      if ordered & ~valid != 0 { isValid = false }
      if ordered & 4 != 0 { isEmpty = true }
      if own == 0 { isAll = false }
      if certified >> voteBitOffset(size.views - 1, slot) & 7 != 0 { isLate = true }
      all |= own
    }
    var letter: UInt64 = isAgreed ? 1 : 0
    if isValid { letter |= 2 }
    if isUnique { letter |= 4 }
    if quorumsIntersect { letter |= 8 }
    if isLate { letter |= 16 }
    // Skip view 0, which has no NEWVIEW.
    if row[size.replicas] >> 8 != 0 { letter |= 32 }
    if isEmpty { letter |= 64 }
    if isAll { letter |= 1 << 9 }
    let submitted: UInt32 = 1 << UInt32(size.submitted) - 1
    if all & submitted == submitted { letter |= 1 << 10 }
    return letter
  }

  /// Symmetry reduction: swaps the two batches if that gives a lexicographically smaller state.
  @inlinable
  public func canonicalise(_ row: inout MutableSpan<UInt32>) {
    for index in 0...size.replicas {
      let exchanged = stateWithBatchesSwapped(row[index], isNewViewWord: index == size.replicas)
      if exchanged > row[index] { return }
      if exchanged < row[index] { break }
    }
    for index in 0...size.replicas {
      row[index] = stateWithBatchesSwapped(row[index], isNewViewWord: index == size.replicas)
    }
  }

  @inlinable
  func stateWithBatchesSwapped(_ word: UInt32, isNewViewWord: Bool) -> UInt32 {
    if isNewViewWord {
      // A NEWVIEW encodes the batches as 0b01 and 0b10, so flip both bits where they differ.
      let differing = (word ^ word >> 1) & 0x5555_5550
      return word ^ (differing | differing << 1)
    }
    let differing = (word ^ word >> 1) & 0o11111111
    return word ^ (differing | differing << 1)
  }

  /// Fairness covers only the steps that need no Byzantine message, since the adversary may stay
  /// silent.
  @inlinable
  public func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    let (rank, kind) = (action / actionsPerReplica, action % actionsPerReplica)
    if 2 * rank >= fairness.count { return 0 }  // `Forget` has no fairness constraint.
    let bit: UInt64 = 1 << UInt64(2 * rank)
    if kind == 0 { return bit << 1 }
    var replica = rank
    while isByzantine(replica) || self.indexOfReplica(replica, among: ~size.byzantine) < rank {
      replica += 1
    }
    let (word, new) = (row[replica], next[replica])
    let view = self.currentView(word)
    if word == new && row[size.replicas] == next[size.replicas] || isByzantine(primary(view)) {
      return 0
    }
    if row[size.replicas] != next[size.replicas] {
      let arrived = (0..<size.replicas).count {
        !isByzantine($0) && self.currentView(row[$0]) >= view
      }
      if arrived < size.quorum { return 0 }
    }
    // A COMMIT step is fair only if correct replicas alone form its prepared certificate.
    let committed = (new & ~word) >> 12 & 0xFFF
    return committed & ~votesCast(row, atBitOffset: 0, byAtLeast: size.quorum) == 0 ? bit : 0
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let correct = (0..<size.replicas).filter { !isByzantine($0) }
    let values = ["a", "b", "Null"]
    func voteVariables(_ name: String, from bit: UInt32) -> [ModelVariable] {
      correct.flatMap { replica in
        (0..<size.views).flatMap { view in
          (0..<size.slots).map { slot in
            ModelVariable(
              "\(name)[\(replica)][\(view)][\(slot + 1)]",
              TLASyntax.formatSet(row[replica] >> (bit + voteBitOffset(view, slot)) & 7, of: values)
            )
          }
        }
      }
    }
    let plans = (0..<size.views).map { view in
      let plan = sentNewViewContents(row, view)
      let slots = (0..<size.slots).map { slot in
        let choice = Int(plan >> UInt32(2 * slot) & 3)
        return choice == 0 ? "Free" : values[choice - 1]
      }
      let started = plan == 16 ? [] : [TLASyntax.formatSequence(slots)]
      return ModelVariable("newView[\(view)]", TLASyntax.formatSet(started))
    }
    return correct.map { ModelVariable("view[\($0)]", "\(currentView(row[$0]))") }
      + correct.map {
        ModelVariable("active[\($0)]", TLASyntax.formatBoolean(isViewActive(row[$0])))
      }
      + voteVariables("vote", from: 0) + voteVariables("commit", from: 12) + plans
  }
}
