import Determinism
public import Faults
import Machine
public import ModelChecking

extension ClusterSystem {
  /// Converts a path to a schedule that the simulator can replay. A dropped message needs no step:
  /// the schedule never delivers it.
  ///
  /// - Returns: Nil if the path has a failed write, which a schedule cannot express.
  public mutating func script(of path: StatePath) -> [Schedule.Step]? {
    var links = DepartedMessages(isSet: network == .set)
    for (place, move) in boots(of: path.start).enumerated() { depart(move, from: place, &links) }
    var (row, steps) = (path.initial, [Schedule.Step]())
    for step in path.steps {
      guard let (move, place) = move(ordinal: step.ordinal, from: row.span) else { return nil }
      if move.kind == .storeFailed { return nil }
      if let step = self.step(move, at: place, &links) { steps.append(step) }
      depart(move, from: place, &links)
      row = step.row
    }
    return steps
  }

  /// Returns each node's start move for the initial state with this index.
  mutating func boots(of start: Int) -> [Move] {
    let parts = (0..<members).map { source.boots(of: $0) }
    learn()
    var (rest, moves) = (start, [Move]())
    for part in parts.reversed() {
      moves.append(known.moves[Int(part.first) + rest % Int(part.count)])
      rest /= Int(part.count)
    }
    return moves.reversed()
  }

  /// Returns the move to a state's successor with index `ordinal`, and the node that moves.
  mutating func move(ordinal: Int, from row: Span<UInt32>) -> (Move, place: Int)? {
    var count = 0
    for place in 0..<members {
      for number in moves(of: row[place]).range {
        let move = known.moves[number]
        if move.cost.mask != 0, row[budgetWord] & move.cost.mask == 0 { continue }
        if count == ordinal { return (move, place) }
        count += 1
      }
    }
    return nil
  }

  func depart(_ move: Move, from place: Int, _ links: inout DepartedMessages) {
    let sender = routes.identity(place)
    for sending in known.sendings[Int(move.firstSend)..<Int(move.firstSend + move.sendCount)] {
      let receiver = routes.identity(Int(sending.place))
      links.depart(sending.input, sender, receiver, source.marks(of: sending.input).label)
    }
  }

  private func step(
    _ move: Move, at place: Int, _ links: inout DepartedMessages
  ) -> Schedule.Step? {
    let node = routes.identity(place)
    let label = move.input == .max ? 0 : source.marks(of: move.input).label
    // The simulator does not deliver messages to adversary nodes.
    if source.canConstruct(UInt16(place)) { return nil }
    if source.isConstructed(move) {
      let (message, liar) = source.message(of: move.input)
      return .init(.say(label: label, from: liar, to: node, message: message))
    }
    switch move.kind {
    case .deliver, .duplicate:
      let keeps = move.kind == .duplicate || network == .set
      let (sender, nth) = links.arrive(move.input, at: node, label, keeps: keeps)
      var step = Schedule.Step(
        .deliver(label: label, from: sender ?? node, to: node, nth: nth), keeps: keeps)
      if sender == nil {
        // A node's messages to itself are not tracked, so identify this message by its content.
        let (marks, bytes) = (source.marks(of: move.input), source.message(of: move.input).bytes)
        step.mark = .init(
          view: marks.view, slot: marks.slot, payload: Fingerprint.hash64(bytes),
          seat: UInt16(place))
      }
      return step
    case .timer: return .init(.timer(label: label, node: node, nth: 1))
    case .request: return .init(.client(node: node))
    case .stored: return .init(.stored(node: node, store: StoreID(move.store)))
    case .crash: return .init(.crash(node))
    case .boot: return .init(.restart(node))
    case .drop, .storeFailed: return nil
    }
  }
}

/// The messages in flight, in the order of sending.
struct DepartedMessages {
  struct Entry {
    let input: UInt32
    let sender: NodeID
    let receiver: NodeID
    let label: UInt8
  }

  let isSet: Bool
  private var entries: [Entry] = []

  init(isSet: Bool) { self.isSet = isSet }

  mutating func depart(_ input: UInt32, _ sender: NodeID, _ receiver: NodeID, _ label: UInt8) {
    entries.append(Entry(input: input, sender: sender, receiver: receiver, label: label))
  }

  /// Returns the ID of the nth message with this label on a link, counting from 1.
  func input(_ label: UInt8, from sender: NodeID, to receiver: NodeID, nth: Int) -> UInt32? {
    let alike = entries.filter {
      $0.sender == sender && $0.receiver == receiver && $0.label == label
    }
    return alike.indices.contains(nth - 1) ? alike[nth - 1].input : nil
  }

  /// Records a delivery.
  ///
  /// - Returns: The sender, and the message's position among those with its label on its link. The
  ///   sender is nil for a node's message to itself.
  mutating func arrive(
    _ input: UInt32, at receiver: NodeID, _ label: UInt8, keeps: Bool
  ) -> (sender: NodeID?, nth: Int) {
    guard
      let place = entries.firstIndex(where: { $0.input == input && $0.receiver == receiver })
    else { return (nil, 1) }
    let entry = entries[place]
    let nth = entries[...place].count {
      $0.sender == entry.sender && $0.receiver == receiver && $0.label == label
    }
    if !keeps { entries.remove(at: place) }
    return (entry.sender, nth)
  }
}
