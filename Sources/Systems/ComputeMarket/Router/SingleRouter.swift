import NocturneKit

@Canonical @Labelled
enum RouterTimer: Labelled {
  case deadline
}

/// One trusted router. It executes each command on arrival, and keeps no log.
@Canonical
struct SingleRouter: Canonical {
  let constants: MarketConstants
  var exchange: Exchange
  /// The time for which the timer is set.
  var alarm = Ticks.never
  /// How far the router's clock has been set back. The market's time must not wait for it.
  var lostTime = Ticks.zero

  mutating func step(_ input: Input<Market>, _ context: inout Context<Market>) {
    lostTime = max(lostTime, exchange.now - context.now)
    let now = context.now + (exchange.mutant(.trustsClock) ? .zero : lostTime)
    switch input {
    case .start:
      context.announce(constants, counters: MarketCounter.ofRouters)
      exchange.execute(EmptyCollection(), at: now, &context)
    case .received(.command(let command), _):
      guard exchange.isAuthentic(command, &context) else { return }
      exchange.execute(CollectionOfOne(command), at: now, &context)
    case .timerFired:
      // The model checker has no clock. There, time advances only from deadline to deadline.
      let time = max(now, alarm)
      alarm = .never
      exchange.execute(EmptyCollection(), at: time, &context)
    default: return
    }
    lostTime = max(lostTime, exchange.now - context.now)
    for letter in exchange.outbox { exchange.send(letter, &context) }
    exchange.outbox.removeAll(keepingCapacity: true)
    if let next = exchange.nextDeadline()?.time, next < alarm {
      alarm = next
      context.setTimer(
        .router(.deadline), after: next - (exchange.mutant(.trustsClock) ? now : exchange.now))
    }
  }
}
