import NocturneKit

extension ForgeryEnumeration {
  mutating func addViewChanges(_ context: inout Context<S>) {
    for view in views.dropFirst() {
      var changes = overheard.viewChanges.filter { $0.body.newView == view }
      let isPrimary = replica.isPrimary(of: view)
      for var body in possibleViewChanges(to: view) {
        add(.viewChange(context.signed(body, .viewChange)))
        for node in adversary.colluders where isPrimary && configuration.isReplica(node) {
          body.replica = node.index
          changes.append(
            ViewChange(body: body, signature: context.sign(body, .viewChange, as: node)))
        }
      }
      for certificate in unprovedCertificates(of: view - 1) {
        let body = ViewChangeBody(
          epoch: replica.epoch, newView: view, prepared: [certificate], replica: replica.id)
        addInvalid(.viewChange(context.signed(body, .viewChange)))
      }
      let unsigned = configuration.replicas.map {
        let body = ViewChangeBody(
          epoch: replica.epoch, newView: view, prepared: [], replica: $0.index)
        return ViewChange(body: body, signature: .zero)
      }
      for change in unsigned where change.body.replica != replica.id {
        addInvalid(.viewChange(change))
      }
      guard isPrimary else { continue }
      addInvalid(.newView(adversary.makeNewView(view, from: unsigned, &context)))
      addNewViews(view, from: changes.distinct(), &context)
    }
  }

  /// This replica may report any stable checkpoint, and any or no certificate for each later slot.
  private mutating func possibleViewChanges(to view: UInt32) -> [ViewChangeBody] {
    ([nil] + stable).flatMap { checkpoint in
      let low = checkpoint?.slot ?? 0
      let candidates = slots.filter { $0 > low && $0 - low <= configuration.window }.map { slot in
        prepared.filter { $0.body.slot == slot && $0.body.view < view }
      }
      return selections(from: candidates).map {
        ViewChangeBody(
          epoch: replica.epoch, newView: view, checkpoint: checkpoint, prepared: $0,
          replica: replica.id)
      }
    }
  }

  /// A NEWVIEW for each quorum of VIEWCHANGEs. The invalid ones lack one of them, or the proposals.
  private mutating func addNewViews(
    _ view: UInt32, from known: [ViewChange], _ context: inout Context<S>
  ) {
    let candidates = configuration.replicas.map { node in
      known.filter { $0.body.replica == node.index }
    }
    for changes in selections(from: candidates) where changes.count >= configuration.quorum - 1 {
      let complete = adversary.makeNewView(view, from: changes, &context)
      if changes.count >= configuration.viewChangeQuorum {
        add(.newView(complete))
      } else {
        addInvalid(.newView(complete))
      }
      var bare = complete.body
      bare.proposals = []
      if bare != complete.body { addInvalid(.newView(context.signed(bare, .newView))) }
    }
  }

  /// Each way to take at most one element of each group.
  private mutating func selections<Element>(from groups: [[Element]]) -> [[Element]] {
    var all: [[Element]] = [[]]
    for group in groups {
      guard all.count * (group.count + 1) <= Self.maxCombinations else {
        forgeries.omission = "a view change has more than \(Self.maxCombinations) versions"
        break
      }
      all += all.flatMap { selection in group.map { selection + [$0] } }
    }
    return all
  }
}
