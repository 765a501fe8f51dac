public import ModelChecking

extension XavierPBFT {
  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let prepared = preparedCertificates(row)
    let isSettled = (0..<size.replicas).allSatisfy {
      isByzantine($0) || view(row[$0]) == size.views - 1
    }
    let forget = actionsPerReplica * (size.replicas - size.byzantine.nonzeroBitCount)
    for replica in 0..<size.replicas where !isByzantine(replica) {
      let (word, action) = (row[replica], actionsPerReplica * rank(replica, among: ~size.byzantine))
      let view = self.view(word)
      if view + 1 < size.views {
        emitStep(action, row, replica, (word + 1 << 24) & ~(1 << 26), isSettled, &buffer)
      }
      if isForgetful(replica), view > 0 {
        emitStep(
          forget + rank(replica, among: size.forgetful), row, replica, word & 0xFF_FFFF | 1 << 26,
          isSettled, &buffer)
      }
      if isActive(word) {
        for slot in 0..<size.slots {
          let number = action + 3 + 3 * slot
          appendVotes(of: row, replica, slot, number, isSettled, &buffer)
          appendCommits(of: row, replica, slot, number + 2, prepared, isSettled, &buffer)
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
  func emitStep(
    _ action: Int, _ row: Span<UInt32>, _ replica: Int, _ next: UInt32, _ isSettled: Bool,
    starting views: UInt32 = 0, _ buffer: inout SuccessorBuffer
  ) {
    let word = row[replica]
    var pulses: UInt64 = view(next) < view(word) ? 1 << 7 : 0
    if isSettled, next != word || views != 0, remainingSteps(next) >= remainingSteps(word) {
      pulses |= 1 << 8
    }
    buffer.emit(action, copying: row, pulses: pulses) {
      $0[replica] = next
      $0[size.replicas] |= views
    }
  }

  /// Returns the number of steps that a replica has left in the last view: a ranking function.
  @inlinable
  func remainingSteps(_ word: UInt32) -> Int {
    var count = isActive(word) ? 0 : 1
    for slot in 0..<size.slots {
      let offset = voteOffset(size.views - 1, slot)
      if word >> offset & 7 == 0 { count += 1 }
      if word >> (12 + offset) & 7 == 0 { count += 1 }
    }
    return count
  }

  /// Emits the PREPREPARE steps of a primary, or the PREPARE steps of a backup.
  @inlinable
  func appendVotes(
    of row: Span<UInt32>, _ replica: Int, _ slot: Int, _ action: Int, _ isSettled: Bool,
    _ buffer: inout SuccessorBuffer
  ) {
    let word = row[replica]
    let view = self.view(word)
    let offset = voteOffset(view, slot)
    if word >> offset & 7 != 0 && !isForgetful(replica) { return }
    if slot > 0, word >> voteOffset(view, slot - 1) & 7 == 0 { return }
    let number = primary(view)
    let batches = variant == .noSignatures ? size.batches : size.submitted
    // A backup must follow a correct primary's proposal. A Byzantine primary offers every batch.
    let proposals =
      replica == number || isByzantine(number)
      ? 1 << UInt32(batches) - 1 : row[number] >> offset & 7
    for value: UInt32 in 0..<3 where proposals >> value & 1 == 1 {
      emitStep(
        replica == number ? action : action + 1, row, replica, word | 1 << (offset + value),
        isSettled, &buffer)
    }
  }

  @inlinable
  func appendCommits(
    of row: Span<UInt32>, _ replica: Int, _ slot: Int, _ action: Int, _ prepared: UInt32,
    _ isSettled: Bool, _ buffer: inout SuccessorBuffer
  ) {
    let word = row[replica]
    let offset = voteOffset(view(word), slot)
    if word >> (12 + offset) & 7 != 0 && !isForgetful(replica) { return }
    let values = (word & prepared) >> offset & 7
    for value: UInt32 in 0..<3 where values >> value & 1 == 1 {
      emitStep(action, row, replica, word | 1 << (12 + offset + value), isSettled, &buffer)
    }
  }

  /// Emits the steps in which a primary sends a NEWVIEW, or a backup accepts it.
  @inlinable
  func appendNewViewSteps(
    of row: Span<UInt32>, _ replica: Int, _ action: Int, _ prepared: UInt32, _ isSettled: Bool,
    _ buffer: inout SuccessorBuffer
  ) {
    let view = self.view(row[replica])
    let number = primary(view)
    let started = sentNewView(row, view)
    if replica == number {
      if started != 16 { return }
      var plans = possibleNewViews(row, view, prepared)
      while plans != 0 {
        let plan = UInt32(plans.trailingZeroBitCount)
        plans &= plans - 1
        emitStep(
          action, row, replica, enteringView(row[replica], plan), isSettled,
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
      emitStep(action + 1, row, replica, enteringView(row[replica], plan), isSettled, &buffer)
    }
  }

  /// Returns a replica's state after it enters its view and votes for the NEWVIEW's proposals.
  @inlinable
  func enteringView(_ word: UInt32, _ plan: UInt32) -> UInt32 {
    var next = word | 1 << 26
    for slot in 0..<size.slots {
      let choice = plan >> UInt32(2 * slot) & 3
      if choice == 0 { continue }
      let offset = voteOffset(view(word), slot)
      next = next & ~(7 << offset) | 1 << (offset + choice - 1)
    }
    return next
  }
}
