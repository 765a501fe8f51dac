import NocturneKit

/// The messages, timers, records and facts of the small nodes that test the engines.
enum Toy: System {
  @Canonical @Labelled enum Message: Labelled {
    case go(value: UInt8)
    case ack(value: UInt8)
    case vote(view: UInt32, value: UInt8)
    case signed(value: UInt8, Signature)
  }
  @Canonical @Labelled enum Timer: Labelled { case first, second }
  @Canonical @Labelled enum Record: Labelled { case value(UInt8) }

  @Canonical @Labelled @Facts enum Fact: Facts {
    case good, bad, blink, up
    case chose(value: UInt8)

    static let pulsed = ["blink"]
    static let revocable = ["up"]
  }
}

/// A node that has a handler only for the inputs that its test needs.
protocol ToyNode: Forging {
  mutating func start(durable: [S.Record], _ context: inout Context<S>)
  mutating func receive(_ message: S.Message, from sender: NodeID, _ context: inout Context<S>)
  mutating func fire(_ timer: S.Timer, _ context: inout Context<S>)
  mutating func finishWrite(hasFailed: Bool, _ context: inout Context<S>)
}

extension ToyNode {
  func start(durable: [S.Record], _ context: inout Context<S>) {}
  func receive(_ message: S.Message, from sender: NodeID, _ context: inout Context<S>) {}
  func fire(_ timer: S.Timer, _ context: inout Context<S>) {}
  func finishWrite(hasFailed: Bool, _ context: inout Context<S>) {}
  func signableMessages(given _: [S.Message], _: inout Context<S>) -> [S.Message] { [] }

  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    switch input {
    case .start(let durable): start(durable: durable, &context)
    case .received(let message, let sender): receive(message, from: sender, &context)
    case .timerFired(let timer): fire(timer, &context)
    case .stored: finishWrite(hasFailed: false, &context)
    case .storeFailed: finishWrite(hasFailed: true, &context)
    }
  }
}

extension SystemEntry {
  /// The system `toy`, whose replicas all start as `node`, and have the store `disk`.
  static func toy<N: Forging>(
    _ node: N, faultModel: FaultModel = .byzantine, properties: String = "",
    schema: (inout SystemSchema) -> Void = { _ in }
  ) -> Self where N.S.Fact: Facts {
    SystemEntry(
      replicated: "toy", about: "A small node", stores: ["disk"], faultModel: faultModel,
      properties: properties, schema: schema
    ) { _, _ in node }
  }
}

extension StoreID {
  static let disk = StoreID(0)
}

/// It does nothing.
@Canonical struct Idle: ToyNode { typealias S = Toy }

/// Replica 0 blinks and sends one message, which makes replica 1 emit `good`.
@Canonical struct OneMessage: ToyNode {
  typealias S = Toy

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    guard context.me == NodeID(0) else { return }
    context.observe(.blink, .pulse)
    context.send(.go(value: 0), to: NodeID(1))
  }

  func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
    context.observe(.good)
  }
}

/// It emits `good` some time after each start.
@Canonical struct Late: ToyNode {
  typealias S = Toy
  let delay: Ticks

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    context.setTimer(.first, after: delay)
  }

  func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) { context.observe(.good) }
}
