import Determinism
public import Faults
import Machine
public import ModelChecking

extension ClusterSystem {
  /// Converts a path to a schedule that the simulator can replay. A dropped message needs no step:
  /// the schedule never delivers it.
  ///
  /// - Returns: Nil if the path has a failed write, which a schedule cannot express.
  public mutating func schedule(for path: StatePath) -> [Schedule.Step]? {
    var links = InFlightMessages()
    var (row, steps) = (path.initial, [Schedule.Step]())
    if prefixRuns.isEmpty {
      for (nodeIndex, move) in startMoves(of: path.start).enumerated() {
        recordSentMessages(move, from: nodeIndex, &links)
      }
    } else {
      (links, steps) = (prefixRuns[path.start].links, prefixRuns[path.start].schedule)
    }
    for step in path.steps {
      guard let (move, nodeIndex) = enabledMoves(from: row.span).dropFirst(step.ordinal).first,
        move.kind != .storeFailed
      else { return nil }
      if let step = self.makeScheduleStep(move, at: nodeIndex, &links) { steps.append(step) }
      recordSentMessages(move, from: nodeIndex, &links)
      row = step.row
    }
    return steps
  }

  /// Returns each node's start move for the initial state with this index.
  mutating func startMoves(of start: Int) -> [Move] {
    let parts = (0..<nodeCount).map { core.startMoves(of: $0) }
    refreshCache()
    var (rest, moves) = (start, [Move]())
    for moveIDs in parts.reversed() {
      moves.append(cache.moves[Int(moveIDs.first) + rest % Int(moveIDs.count)])
      rest /= Int(moveIDs.count)
    }
    return moves.reversed()
  }

  /// Returns the moves that the remaining budgets allow, in the order of the state's successors.
  mutating func enabledMoves(from row: Span<UInt32>) -> [(move: Move, nodeIndex: Int)] {
    var enabled: [(move: Move, nodeIndex: Int)] = []
    for nodeIndex in 0..<nodeCount {
      let moveIDs = moves(of: row[nodeIndex])
      for move in cache.moves[moveIDs.range] {
        let mask = move.cost.mask
        if mask == 0 || row[budgetWord] & mask != 0 { enabled.append((move, nodeIndex)) }
      }
    }
    return enabled
  }

  func recordSentMessages(_ move: Move, from nodeIndex: Int, _ links: inout InFlightMessages) {
    let sender = routes.nodeID(nodeIndex)
    for sentMessage in cache.sentMessages[move.sends] {
      let receiver = routes.nodeID(Int(sentMessage.receiver))
      links.recordSend(
        sentMessage.input, sender, receiver, core.inputHeader(of: sentMessage.input).label)
    }
  }

  func makeScheduleStep(
    _ move: Move, at nodeIndex: Int, _ links: inout InFlightMessages
  ) -> Schedule.Step? {
    let node = routes.nodeID(nodeIndex)
    let label = move.input == .max ? 0 : core.inputHeader(of: move.input).label
    // The simulator does not deliver messages to adversary nodes.
    if core.isAdversary(UInt16(nodeIndex)) { return nil }
    if core.deliversForgery(move) {
      let (message, sender) = core.encodedMessage(of: move.input)
      return .init(.inject(label: label, from: sender, to: node, message: message))
    }
    switch move.kind {
    case .deliver, .duplicate:
      let keeps = move.kind == .duplicate || network == .set
      let (sender, nth) = links.recordDelivery(move.input, at: node, label, keeps: keeps)
      var step = Schedule.Step(
        .deliver(label: label, from: sender ?? node, to: node, nth: nth), keepsCopy: keeps)
      if sender == nil {
        // A node's messages to itself are not tracked, so identify this message by its content.
        let (header, bytes) = (
          core.inputHeader(of: move.input), core.encodedMessage(of: move.input).bytes
        )
        step.inputKey = .init(
          view: header.view, slot: header.slot, payload: Fingerprint.hash64(bytes),
          host: UInt16(nodeIndex))
      }
      return step
    case .timer: return .init(.timer(label: label, node: node, nth: 1))
    case .request: return .init(.client(node: node))
    case .stored: return .init(.stored(node: node, store: StoreID(move.store)))
    case .crash: return .init(.crash(node))
    case .start: return .init(.restart(node))
    case .drop, .storeFailed: return nil
    }
  }
}

/// The messages in flight, in the order of sending.
struct InFlightMessages {
  struct Entry {
    let input: UInt32
    let sender: NodeID
    let receiver: NodeID
    let label: UInt8
  }

  private var entries: [Entry] = []

  mutating func recordSend(_ input: UInt32, _ sender: NodeID, _ receiver: NodeID, _ label: UInt8) {
    entries.append(Entry(input: input, sender: sender, receiver: receiver, label: label))
  }

  /// Returns the ID of the nth message with this label on a link, counting from 1.
  func findMessageID(_ label: UInt8, from sender: NodeID, to receiver: NodeID, nth: Int) -> UInt32?
  {
    let alike = entries.filter {
      $0.sender == sender && $0.receiver == receiver && $0.label == label
    }
    return alike.indices.contains(nth - 1) ? alike[nth - 1].input : nil
  }

  /// Records a delivery.
  ///
  /// - Returns: The sender, and the message's position among those with its label on its link. The
  ///   sender is nil for a node's message to itself.
  mutating func recordDelivery(
    _ input: UInt32, at receiver: NodeID, _ label: UInt8, keeps: Bool
  ) -> (sender: NodeID?, nth: Int) {
    guard
      let position = entries.firstIndex(where: { $0.input == input && $0.receiver == receiver })
    else { return (nil, 1) }
    let entry = entries[position]
    let nth = entries[...position].count {
      $0.sender == entry.sender && $0.receiver == receiver && $0.label == label
    }
    if !keeps { entries.remove(at: position) }
    return (entry.sender, nth)
  }
}
