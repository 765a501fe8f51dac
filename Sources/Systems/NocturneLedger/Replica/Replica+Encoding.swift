public import Determinism

extension Replica {
  /// Appends the whole state.
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(setup)
    writer.put(index)
    writer.encode(viewsThatMatter(writer.omissions))
    writer.put(stable)
    writer.encode(stableProof)
    writer.encode(slotsThatMatter(writer.omissions))
    writer.put(acceptedThrough)
    writer.encode(requests)
    writer.encode(timed, unless: .patience)
    writer.encode(backoff, unless: .patience)
    writer.encode(ahead)
    writer.encode(state)
    writer.encode(execution)
    writer.encode(archive)
    writer.put(archiveBase)
    writer.encode(baseExecution)
    writer.encode(older)
    writer.encode(kept)
    writer.encode(reports)
    writer.encode(installing)
    writer.encode(viewLogged, unless: .recovery)
    writer.put(lastExecuted)
    writer.put(lastFinal)
    writer.encode(checkpoints)
    writer.encode(heights, unless: .recovery)
    writer.encode(claimedStable)
    writer.encode(writes)
    writer.encode(isResendArmed, unless: .repetition)
    writer.encode(resendAttempt, unless: .repetition)
    writer.encode(progress, unless: .repetition)
    writer.put(asked)
    writer.encode(askedFor, unless: .repetition)
    writer.encode(overdue, unless: .repetition)
    writer.encode(unheard, unless: .repetition)
    writer.encode(addresses)
    writer.encode(served)
    writer.encode(rejections, unless: .repetition)
  }

  /// The same without what is left out of its bytes: a vote that was forgotten is no longer known as a repeated one.
  func simplified(_ omissions: Omissions) -> Replica {
    var replica = self
    replica.slots = slotsThatMatter(omissions)
    replica.views = viewsThatMatter(omissions)
    return replica
  }

  /// The slots without the votes of which nothing can come any more.
  private func slotsThatMatter(_ omissions: Omissions) -> [SlotState] {
    guard omissions.contains(.evidence) else { return slots }
    return slots.map { slot in
      var slot = slot
      let isPrepared = slot.stage.rawValue >= SlotState.Stage.prepared.rawValue
      let view = slot.proposal?.body.view ?? view
      slot.prepares.removeAll { $0.view < view || $0.view == view && isPrepared }
      if slot.decision != nil || slot.slot <= state.slot { slot.commits = VoteList() }
      if slot.slot <= lastFinal { slot.anchors = VoteList() }
      if slot.slot <= state.slot { slot.early = nil }
      return slot.isBlank ? SlotState(slot: 0) : slot
    }
  }

  /// What is known of views, without the VIEWCHANGEs with which nobody will begin one.
  private func viewsThatMatter(_ omissions: Omissions) -> ViewState {
    guard omissions.isSuperset(of: [.patience, .recovery]) else { return views }
    var views = views
    let isNeeded = isPrimary && !views.isActive && views.entering == nil
    views.changes.removeAll { !isNeeded && $0.body.newView <= view }
    if omissions.contains(.repetition), views.isChangeSent { views.change = nil }
    return views
  }

  /// Reads the whole state.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    setup = try reader.decode()
    index = try reader.take()
    views = try reader.decode()
    stable = try reader.take()
    stableProof = try reader.decode()
    let start = reader.offset
    slots = try reader.decode()
    acceptedThrough = try reader.take()
    requests = try reader.decode()
    timed = try reader.decode()
    backoff = try reader.decode()
    ahead = try reader.decode()
    state = try reader.decode()
    execution = try reader.decode()
    archive = try reader.decode()
    archiveBase = try reader.take()
    baseExecution = try reader.decode()
    older = try reader.decode()
    kept = try reader.decode()
    reports = try reader.decode()
    installing = try reader.decode()
    viewLogged = try reader.decode()
    lastExecuted = try reader.take()
    lastFinal = try reader.take()
    checkpoints = try reader.decode()
    heights = try reader.decode()
    claimedStable = try reader.decode()
    writes = try reader.decode()
    isResendArmed = try reader.decode()
    resendAttempt = try reader.take()
    progress = try reader.decode()
    asked = try reader.take()
    askedFor = try reader.take()
    overdue = try reader.take()
    unheard = try reader.decode()
    addresses = try reader.decode()
    served = try reader.decode()
    rejections = try reader.decode()
    guard slots.count == Int(setup.genesis.parameters.window), index < setup.genesis.replicas,
      heights.count == setup.replicas, views.seen.count == setup.replicas,
      views.told.count == setup.replicas, ahead.count == setup.replicas, archiveBase <= state.slot,
      state.slot - archiveBase == UInt64(archive.count)
    else { throw .notCanonical("a replica of another cluster", at: start) }
  }
}
