import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

extension SimulatedNodes {
  /// Adds the effects of a traced step to its entry, if the trace has values.
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  func traceEffects(of host: Int, _ simulator: Simulator) {
    let honest = (context.honestEffects.take() ?? []).compactMap(OutgoingMessage<S>.init)
    guard let describe = driver.describe else { return }
    func entry(_ message: S.Message, to receivers: NodeSet) -> TraceEntry.SentMessage {
      TraceEntry.SentMessage(
        label: message.labelText, view: message.view, slot: message.slot,
        to: receivers.map { simulator.name(ofHost: Int($0.index)) }, message: describe(message))
    }
    let effects = context.effects
    let actual = effects.compactMap(OutgoingMessage<S>.init)
    var sends = actual.map { outgoing in
      var sent = entry(outgoing.message, to: outgoing.receivers)
      if outgoing.behaviours.isEmpty { return sent }
      sent.forged = simulator.names(of: outgoing.behaviours)
      sent.original = original(of: outgoing, among: honest).map(describe) ?? []
      return sent
    }
    for outgoing in honest {
      let served = actual.filter {
        original(of: $0, among: honest) == outgoing.message
      }
      let missing = served.reduce(outgoing.receivers) { $0.subtracting($1.receivers) }
      if missing.isEmpty { continue }
      sends.append(entry(outgoing.message, to: missing))
      sends[sends.count - 1].isWithheld = true
    }
    var writes: [TraceEntry.BegunWrite] = []
    for case .write(let record, let store, _) in effects
    where Int(store.index) < simulator.stores[host].count {
      let name = simulator.storeName(UInt16(store.index), ofHost: host)
      writes.append(TraceEntry.BegunWrite(store: name, record: describe(record)))
    }
    simulator.addToTrace(sends: sends, writes: writes, timerChanges(effects, of: host, simulator))
  }

  /// The timers that a step leaves set, and those that were running until it has cancelled them.
  @_semantics("optimize.sil.specialize.generic.never")
  private func timerChanges(_ effects: [Effect<S>], of host: Int, _ simulator: Simulator) -> (
    set: [String], cancelled: [String]
  ) {
    var (set, cancelled): ([S.Timer], [S.Timer]) = ([], [])
    for effect in effects {
      if case .setTimer(let timer, _) = effect { set.append(timer) }
      guard case .cancelTimer(let timer) = effect else { continue }
      set.removeAll { $0 == timer }
      if find(timer, host, simulator) != nil { cancelled.append(timer) }
    }
    let names: [String] = set.map(\.labelText)
    return (names, cancelled.map(\.labelText).filter { !names.contains($0) })
  }

  /// The most similar message of that type which the honest code has sent.
  @_semantics("optimize.sil.specialize.generic.never")
  private func original(
    of forgery: OutgoingMessage<S>, among honest: [OutgoingMessage<S>]
  ) -> S.Message? {
    let forged = forgery.message
    if honest.contains(where: { $0.message == forged }) { return forged }
    let alike = honest.filter { $0.message.label == forged.label }
    let addressed = alike.filter { !$0.receivers.intersection(forgery.receivers).isEmpty }
    let placed = addressed.first {
      ($0.message.view, $0.message.slot) == (forged.view, forged.slot)
    }
    return (placed ?? addressed.first ?? alike.first)?.message
  }
}
