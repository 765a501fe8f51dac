import Determinism

// Selects the steps that a node can take, given its inbox.
extension CondensedSteps {
  /// Appends the IDs of a node's candidate steps to `chosen`.
  ///
  /// - Parameter matter: The subject of the quorum being collected; nil to allow every step.
  mutating func choose(from here: Here, of member: Int, counting matter: UInt64?) {
    look(at: here, of: member)
    pick(from: here, of: member, counting: matter)
    for index in picked.indices { append(answers(picked[index].place, here.local, of: member)) }
    for number in lies(here.local, to: member).range where isChoice(number, here, matter) {
      chosen.append(UInt32(number))
    }
    if matter != nil { return }
    append(ownSteps(here.local, of: member))
    if !traits.mayLose { return }
    var messages = here.waiting & posts[member].messages - posts[member].copies
    while let place = messages.popFirst() { append(loss(of: place, here.local, for: member)) }
  }

  private mutating func append(_ steps: Part) {
    for number in steps.range { chosen.append(UInt32(number)) }
  }

  /// Whether a forged message may be delivered next. A vote needs an attainable quorum. While a
  /// quorum is being collected, only its votes qualify.
  private func isChoice(_ number: Int, _ here: Here, _ counting: UInt64?) -> Bool {
    guard case .vote(let matter, _, let missing) = all[number].use else { return counting == nil }
    if let counting, counting != matter { return false }
    var place = conditions[Int(here.local)].firstMatter
    while place >= 0, matters[place].matter != matter { place = matters[place].next }
    let waiting = place < 0 ? 0 : (matters[place].votes & here.waiting).count
    return waiting + all[number].voices >= missing
  }

  /// Returns a node's first step that can be taken immediately, and the resulting local state.
  mutating func urgent(from here: Here, of member: Int) -> (number: Int, next: Here)? {
    pick(from: here, of: member, counting: nil, isUrgent: true)
    for index in picked.indices {
      let place = picked[index].place
      let part = answers(place, here.local, of: member)
      if part.count == 0 || !all[Int(part.first)].isRoutine {
        let (local, weighty) = (Int(here.local), InputSet(place))
        conditions[local].weighty = conditions[local].weighty | weighty
      } else if let (next, isRoutine) = after(Int(part.first), here, of: member), isRoutine {
        return (Int(part.first), next)
      }
    }
    let number = urgentStep(here.local, of: member)
    if number >= 0, isPaid(number), let (next, isRoutine) = after(number, here, of: member),
      isRoutine
    {
      return (number, next)
    }
    return nil
  }

  /// Whether a step's budget is not used up, and any message that it needs has been overheard.
  private func isPaid(_ number: Int) -> Bool {
    let mask = all[number].move.cost.mask
    return mask == 0 || budgets & mask != 0
  }

  /// Whether the cache already shows that the node has no step to take immediately.
  @inline(__always)
  func isCalm(_ here: Here) -> Bool {
    let local = Int(here.local)
    return local < conditions.count && conditions[local].urgentStep == -1
      && here.waiting.isSubset(of: conditions[local].weighty)
  }

  /// Returns the first commuting step that needs no inbox entry; -1 if there is none.
  private mutating func urgentStep(_ local: UInt32, of member: Int) -> Int {
    let known = conditions[Int(local)].urgentStep
    if known != -2 { return known }
    let own = ownSteps(local, of: member).range.first { all[$0].isRoutine }
    let number = own ?? lastVote(local, of: member) ?? -1
    conditions[Int(local)].urgentStep = number
    return number
  }

  /// Returns a forged vote that can be delivered immediately, because forged votes alone complete
  /// its quorum. The sender must have no conflicting vote that would also complete a quorum.
  private mutating func lastVote(_ local: UInt32, of member: Int) -> Int? {
    if !traits.hasAdversary { return nil }
    let votes = lies(local, to: member).range.filter { number in
      guard case .vote(_, _, let missing) = all[number].use else { return false }
      return missing <= all[number].voices
    }
    return votes.first { number in
      all[number].isRoutine
        && votes.allSatisfy { other in
          all[other].group != all[number].group || all[other].use.matter == all[number].use.matter
        }
    }
  }

  /// Fills `picked` with the inbox entries that the node can receive, in rank order.
  ///
  /// Votes are picked only when a quorum is available, and then in sender order. The choice of
  /// voters is irrelevant, because the remaining votes become obsolete.
  private mutating func pick(
    from here: Here, of member: Int, counting matter: UInt64?, isUrgent: Bool = false
  ) {
    picked.removeAll(keepingCapacity: true)
    let number = Int(here.local)
    let open = isUrgent ? here.waiting - conditions[number].weighty : here.waiting
    if matter == nil {
      var due = open & conditions[number].due
      while let place = due.popFirst() { pick(place, of: member) }
    }
    if (open & conditions[number].votes).isEmpty { return }
    var next = conditions[number].firstMatter
    while next >= 0 {
      let place = next
      next = matters[place].next
      if let matter, matters[place].matter != matter { continue }
      let count = (matters[place].votes & here.waiting).count
      if count == 0 || count < matters[place].missing { continue }
      var kind = matters[place].firstKind
      // Votes of different kinds compete for the quorum, so the search must branch on them.
      if isUrgent, isChoice(ofKinds: kind, here.waiting) { continue }
      while kind >= 0 {
        if let vote = first(of: kinds[kind].votes & here.waiting, for: member),
          open.contains(vote)
        {
          pick(vote, of: member)
        }
        kind = kinds[kind].next
      }
    }
  }

  /// Whether the inbox has votes of more than one kind.
  private func isChoice(ofKinds first: Int, _ waiting: InputSet) -> Bool {
    var (kind, count) = (first, 0)
    while kind >= 0, count < 2 {
      if !(kinds[kind].votes & waiting).isEmpty { count += 1 }
      kind = kinds[kind].next
    }
    return count > 1
  }

  /// Returns the input with the lowest rank.
  private func first(of places: InputSet, for member: Int) -> Int? {
    var places = places
    guard var first = places.popFirst() else { return nil }
    while let other = places.popFirst() {
      if posts[member].ranks[other] < posts[member].ranks[first] { first = other }
    }
    return first
  }

  private mutating func pick(_ place: Int, of member: Int) {
    let rank = posts[member].ranks[place]
    var position = picked.count
    while position > 0, picked[position - 1].rank > rank { position -= 1 }
    picked.insert((rank, place), at: position)
  }

  /// Returns the local state after a step, and whether the step can be taken immediately. Returns
  /// nil if the step has no effect.
  mutating func after(
    _ number: Int, _ here: Here, of member: Int
  ) -> (next: Here, isRoutine: Bool)? {
    var rest = here.waiting
    if all[number].isTaken { posts[member].remove(all[number].place, from: &rest) }
    var next = Here(
      local: all[number].move.local,
      waiting: (rest - changes[all[number].change].stopped) | changes[all[number].change].set)
    let kind = all[number].move.kind
    if kind == .crash { next.waiting = rest & posts[member].messages }
    look(at: next, of: member)
    let gone = conditions[Int(next.local)].gone
    // Discard timers that can no longer fire.
    next.waiting = next.waiting - (gone - posts[member].messages)
    if all[number].use == .early, all[number].move.isSilent, next.waiting == rest { return nil }
    // A step that cancels a timer does not commute with the firing of that timer.
    let isRoutine = all[number].isRoutine && rest.isSubset(of: next.waiting)
    if isRoutine, traits.isSet, kind == .deliver, !mayCrash(here.local) {
      // Only a node that crashes could need this message again.
      next.waiting = next.waiting - InputSet(all[number].place)
    }
    // Discard obsolete messages.
    next.waiting = next.waiting - gone
    let isIdle =
      next.local == here.local && next.waiting == here.waiting
      && all[number].sendings.count == 0 && all[number].move.told == 0
      && all[number].move.cost.price == 0 && all[number].move.overheard == 0
    return isIdle ? nil : (next, isRoutine)
  }

  private mutating func mayCrash(_ local: UInt32) -> Bool {
    if let known = conditions[Int(local)].mayCrash { return known }
    let mayCrash = steps.mayCrash(local)
    conditions[Int(local)].mayCrash = mayCrash
    return mayCrash
  }
}
