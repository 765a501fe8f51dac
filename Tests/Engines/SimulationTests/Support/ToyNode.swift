import NocturneCryptography
import NocturneDeterminism
import NocturneMachine

/// A node that responds to each input with scripted actions, and logs its inputs.
struct ToyNode: Node {
  typealias S = Toy

  /// The input that a rule matches.
  enum Trigger: Equatable {
    case start
    case message(UInt64)
    /// A message that no other rule names.
    case anyMessage
    case timer(UInt64)
    case anyTimer
    case stored
    case failed
  }

  /// An action of a rule.
  enum Act: Equatable, Sendable {
    case send(UInt64, to: Int)
    case sendBytes(UInt64, Int, to: Int)
    /// Sends the given number of messages, numbered from 0.
    case flood(UInt64, to: Int)
    case broadcast(UInt64, to: [Int])
    /// Sends the number of the current message or timer to a node.
    case forward(to: Int)
    /// Replies with the received number plus one.
    case reply
    case set(UInt64, after: UInt64)
    case cancel(UInt64)
    case write(UInt64, to: UInt8)
    /// Writes the number of the current timer, message or ticket.
    case writeNumber(to: UInt8)
    /// Deletes a store's records up to a ticket number.
    case forget(UInt32, in: UInt8)
    case work(UInt64)
    /// Uses the number of the current message or timer as CPU time, in microseconds.
    case workAsNumbered
    /// Charges the cost `work.job` this many times.
    case jobs(Int)
    /// Performs the acts as one parallel group.
    case parallel([Act])
    case observe(ToyFact, FactChange)
    /// A fact with the number of the message or timer.
    case observeNumber(@Sendable (UInt64) -> ToyFact)
    case choose(Int)

    static func == (left: Self, right: Self) -> Bool { "\(left)" == "\(right)" }
  }

  struct Rule: Equatable, Sendable {
    var trigger: Trigger
    var acts: [Act]
  }

  var rules: [Rule]
  /// The inputs so far, in words, with the node's time.
  private(set) var log: [String] = []
  private(set) var chosen: [UInt64] = []

  init(_ rules: KeyValuePairs<Trigger, [Act]> = [:]) {
    self.rules = rules.map(Rule.init)
  }

  mutating func step(_ input: Input<Toy>, _ context: inout Context<Toy>) {
    var number: UInt64 = 0
    var sender = context.me
    let triggers: [Trigger]
    let words: String
    switch input {
    case .start(let durable):
      triggers = [.start]
      words = durable.isEmpty ? "start" : "start \(durable.map(\.number))"
    case .received(let message, let from):
      number = message.number
      sender = from
      triggers = [.message(number), .anyMessage]
      words = "\(number) from \(from)"
    case .timerFired(let timer):
      number = timer.number
      triggers = [.timer(number), .anyTimer]
      words = "timer \(number)"
    case .stored(let ticket):
      number = UInt64(ticket.number)
      triggers = [.stored]
      words = "stored \(number)"
    case .storeFailed(let ticket):
      number = UInt64(ticket.number)
      triggers = [.failed]
      words = "failed \(number)"
    }
    log.append("\(context.now.microseconds): \(words)")
    for trigger in triggers {
      guard let rule = rules.first(where: { $0.trigger == trigger }) else { continue }
      for act in rule.acts { perform(act, number, sender, &context) }
      return
    }
  }

  private mutating func perform(
    _ act: Act, _ number: UInt64, _ sender: NodeID, _ context: inout Context<Toy>
  ) {
    switch act {
    case .send(let number, let to): context.send(ToyMessage(number), to: NodeID(to))
    case .sendBytes(let number, let count, let to):
      context.send(
        ToyMessage(number, filler: [UInt8](repeating: 0, count: count)), to: NodeID(to))
    case .flood(let count, let to):
      for number in 0..<count { context.send(ToyMessage(number), to: NodeID(to)) }
    case .broadcast(let number, let to):
      context.broadcast(ToyMessage(number), to: NodeSet(to.map(NodeID.init)))
    case .forward(let to): context.send(ToyMessage(number), to: NodeID(to))
    case .reply: context.send(ToyMessage(number + 1), to: sender)
    case .set(let number, let after): context.setTimer(ToyTimer(number), after: Ticks(after))
    case .cancel(let number): context.cancelTimer(ToyTimer(number))
    case .write(let number, let store): _ = context.write(ToyRecord(number), to: StoreID(store))
    case .forget(let number, let store):
      context.deleteRecords(upTo: WriteTicket(number), in: StoreID(store))
    case .writeNumber(let store):
      _ = context.write(ToyRecord(number), to: StoreID(store))
    case .work(let time): context.work(Ticks(time))
    case .workAsNumbered: context.work(Ticks(number))
    case .jobs(let count): context.work(Tag("job"), times: count)
    case .parallel(let acts):
      context.inParallel { context in
        for act in acts { perform(act, number, sender, &context) }
      }
    case .observe(let fact, let latch): context.observe(fact, latch)
    case .observeNumber(let fact): context.observe(fact(number), .pulse)
    case .choose(let count): chosen.append(UInt64(context.choose(count)))
    }
  }

  /// Leaves out the rules, which never change.
  func encode(into writer: inout CanonicalWriter) {
    for line in log { writer.put(bytes: Array(line.utf8)) }
    writer.encode(chosen)
  }

  /// Always throws: no test decodes a node.
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    throw .notCanonical("a toy", at: reader.offset)
  }
}

extension ToyNode {
  /// Returns a node that sends the current time to `receiver` at each instant.
  static func beacon(at instants: some Sequence<UInt64>, to receiver: Int) -> ToyNode {
    var node = ToyNode()
    node.rules = [
      Rule(trigger: .start, acts: instants.map { .set($0, after: $0) }),
      Rule(trigger: .anyTimer, acts: [.forward(to: receiver)]),
    ]
    return node
  }

  /// Returns a node that writes the current time to its first store at each instant.
  static func writer(at instants: some Sequence<UInt64>) -> ToyNode {
    var node = ToyNode()
    node.rules = [
      Rule(trigger: .start, acts: instants.map { .set($0, after: $0) }),
      Rule(trigger: .anyTimer, acts: [.writeNumber(to: 0)]),
    ]
    return node
  }

  /// The numbers of the messages received since the last start, in order.
  var received: [UInt64] {
    log.compactMap { line in
      let words = line.split(separator: " ")
      return words.count == 4 && words[2] == "from" ? UInt64(words[1]) : nil
    }
  }

  /// The arrival times of the messages received since the last start, in order.
  var arrivals: [UInt64] {
    log.compactMap { line in
      let words = line.split(separator: " ")
      return words.count == 4 && words[2] == "from" ? UInt64(words[0].dropLast()) : nil
    }
  }
}
