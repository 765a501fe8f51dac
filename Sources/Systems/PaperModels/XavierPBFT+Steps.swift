public import ModelChecking

extension XavierPBFT {
  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let prepared = preparedCertificates(row)
    let isSettled = (0..<size.replicas).allSatisfy {
      isByzantine($0) || currentView(row[$0]) == size.views - 1
    }
    let forget = actionsPerReplica * (size.replicas - size.byzantine.nonzeroBitCount)
    for replica in 0..<size.replicas where !isByzantine(replica) {
      let (word, action) = (
        row[replica], actionsPerReplica * indexOfReplica(replica, among: ~size.byzantine)
      )
      let view = self.currentView(word)
      if view + 1 < size.views {
        emitReplicaStep(action, row, replica, (word + 1 << 24) & ~(1 << 26), isSettled, &buffer)
      }
      if losesVotesOnCrash(replica), view > 0 {
        emitReplicaStep(
          forget + indexOfReplica(replica, among: size.forgetful), row, replica,
          word & 0xFF_FFFF | 1 << 26, isSettled, &buffer)
      }
      if isViewActive(word) {
        for slot in 0..<size.slots {
          let number = action + 3 + 3 * slot
          appendProposeOrPrepareSteps(of: row, replica, slot, number, isSettled, &buffer)
          appendCommitSteps(of: row, replica, slot, number + 2, prepared, isSettled, &buffer)
        }
      } else {
        appendNewViewSteps(of: row, replica, action + 1, prepared, isSettled, &buffer)
      }
    }
  }

  /// Emits a step that sets one replica's state to `next`. `views` holds the bits of a NEWVIEW that
  /// it sends.
  @inlinable
  @inline(__always)
  func emitReplicaStep(
    _ action: Int, _ row: Span<UInt32>, _ replica: Int, _ next: UInt32, _ isSettled: Bool,
    starting views: UInt32 = 0, _ buffer: inout SuccessorBuffer
  ) {
    let word = row[replica]
    var pulses: UInt64 = currentView(next) < currentView(word) ? 1 << 7 : 0
    if isSettled, next != word || views != 0, stepsLeftInLastView(next) >= stepsLeftInLastView(word)
    {
      pulses |= 1 << 8
    }
    buffer.emit(action, copying: row, pulses: pulses) {
      $0[replica] = next
      $0[size.replicas] |= views
    }
  }

  /// Returns the number of steps that a replica has left in the last view: a ranking function.
  @inlinable
  func stepsLeftInLastView(_ word: UInt32) -> Int {
    var count = isViewActive(word) ? 0 : 1
    for slot in 0..<size.slots {
      let offset = voteBitOffset(size.views - 1, slot)
      if word >> offset & 7 == 0 { count += 1 }
      if word >> (12 + offset) & 7 == 0 { count += 1 }
    }
    return count
  }

  /// Emits the PREPREPARE steps of a primary, or the PREPARE steps of a backup.
  @inlinable
  func appendProposeOrPrepareSteps(
    of row: Span<UInt32>, _ replica: Int, _ slot: Int, _ action: Int, _ isSettled: Bool,
    _ buffer: inout SuccessorBuffer
  ) {
    let word = row[replica]
    let view = self.currentView(word)
    let offset = voteBitOffset(view, slot)
    if word >> offset & 7 != 0 && !losesVotesOnCrash(replica) { return }
    if slot > 0, word >> voteBitOffset(view, slot - 1) & 7 == 0 { return }
    let number = primary(view)
    let batches = variant == .noSignatures ? size.batches : size.submitted
    // A backup must follow a correct primary's proposal. A Byzantine primary offers every batch.
    let proposals =
      replica == number || isByzantine(number)
      ? 1 << UInt32(batches) - 1 : row[number] >> offset & 7
    for value: UInt32 in 0..<3 where proposals >> value & 1 == 1 {
      emitReplicaStep(
        replica == number ? action : action + 1, row, replica, word | 1 << (offset + value),
        isSettled, &buffer)
    }
  }

  @inlinable
  func appendCommitSteps(
    of row: Span<UInt32>, _ replica: Int, _ slot: Int, _ action: Int, _ prepared: UInt32,
    _ isSettled: Bool, _ buffer: inout SuccessorBuffer
  ) {
    let word = row[replica]
    let offset = voteBitOffset(currentView(word), slot)
    if word >> (12 + offset) & 7 != 0 && !losesVotesOnCrash(replica) { return }
    let values = (word & prepared) >> offset & 7
    for value: UInt32 in 0..<3 where values >> value & 1 == 1 {
      emitReplicaStep(action, row, replica, word | 1 << (12 + offset + value), isSettled, &buffer)
    }
  }

  /// Emits the steps in which a primary sends a NEWVIEW, or a backup accepts it.
  @inlinable
  func appendNewViewSteps(
    of row: Span<UInt32>, _ replica: Int, _ action: Int, _ prepared: UInt32, _ isSettled: Bool,
    _ buffer: inout SuccessorBuffer
  ) {
    let view = self.currentView(row[replica])
    let number = primary(view)
    let started = sentNewViewContents(row, view)
    if replica == number {
      if started != 16 { return }
      var plans = possibleNewViews(row, view, prepared)
      while plans != 0 {
        let plan = UInt32(plans.trailingZeroBitCount)
        plans &= plans - 1
        emitReplicaStep(
          action, row, replica, stateAfterNewView(row[replica], plan), isSettled,
          starting: 1 << UInt32(view) | plan << UInt32(4 + 4 * view), &buffer)
      }
      return
    }
    var plans: UInt32 = 0
    if isByzantine(number) {
      plans = possibleNewViews(row, view, prepared)
    } else if started != 16 {
      plans = 1 << started
    }
    while plans != 0 {
      let plan = UInt32(plans.trailingZeroBitCount)
      plans &= plans - 1
      emitReplicaStep(
        action + 1, row, replica, stateAfterNewView(row[replica], plan), isSettled, &buffer)
    }
  }

  /// Returns a replica's state after it enters its view and votes for the NEWVIEW's proposals.
  @inlinable
  func stateAfterNewView(_ word: UInt32, _ plan: UInt32) -> UInt32 {
    var next = word | 1 << 26
    for slot in 0..<size.slots {
      let choice = plan >> UInt32(2 * slot) & 3
      if choice == 0 { continue }
      let offset = voteBitOffset(currentView(word), slot)
      next = next & ~(7 << offset) | 1 << (offset + choice - 1)
    }
    return next
  }
}
