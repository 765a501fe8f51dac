import NocturneDeterminism
import NocturneMachine

// The rules of `ConnectionEvent`. The simulator has the same ones in `Simulator+Connections`.
//
// Two nodes are connected exactly if both are up, because a search has no partitions: a reset
// appends `disconnected` and `connected` to both inboxes, and those may wait for any time.
extension MoveTable {
  private func event(of input: UInt32) -> ConnectionEvent? {
    rules.connectionLabels?.event(of: inputs[input].label)
  }

  /// The positions of a peer's entries in an inbox. They are adjacent, and the oldest is first.
  private func positions(from peer: Int, in inbox: [UInt32]) -> [Int] {
    inbox.indices.filter { inputs[inbox[$0]].isMessage && inputs[inbox[$0]].sender == peer }
  }

  private func peers(of nodeIndex: Int) -> [Int] {
    rules.connectedNodes.map { Int($0.index) }.filter { rules.isConnection($0, nodeIndex) }
  }

  /// Appends the deliveries from each peer, and the resets.
  func appendConnectionMoves(_ list: inout MoveList) {
    for peer in peers(of: list.nodeIndex) {
      let pending = positions(from: peer, in: list.inbox)
      var next = Array(pending.prefix(1))
      // The end of a connection may come before any of its messages, which are then lost.
      if let end = pending.first(where: { event(of: list.inbox[$0]) != nil }), end != pending[0],
        event(of: list.inbox[end]) == .disconnected
      {
        next.append(end)
      }
      for position in next {
        let input = list.inbox[position]
        if let limit = rules.limit(onMessage: inputs[input]) {
          withhold(by: limit, &list)
          continue
        }
        appendMoves(
          Event(kind: .deliver, sender: UInt16(peer), input: input), &list, removing: position,
          skipping: position - pending[0])
      }
      guard rules.bounds.drops > 0, list.nodeIndex < peer else { continue }
      list.moves.append(
        Move(
          action: rules.actionTable.actionIndex(.drop, at: list.nodeIndex, from: peer), cost: .drop,
          local: list.local, node: UInt16(list.nodeIndex), kind: .drop, store: UInt8(peer)))
    }
  }

  /// Removes what a node sends before it has learned of its present connection to the receiver.
  func dropUnconnectedSends(of move: inout Move, leaving inbox: [UInt32]) {
    let kept = steps.sentMessages[move.sends].filter { sent in
      let peer = Int(sent.receiver)
      return !rules.isConnection(Int(move.node), peer)
        || move.kind != .start && event(of: sent.input) == nil
          && positions(from: peer, in: inbox).allSatisfy { event(of: inbox[$0]) == nil }
    }
    if kept.count == move.sendCount { return }
    move.firstSend = UInt32(steps.sentMessages.count)
    move.sendCount = UInt32(kept.count)
    steps.sentMessages += kept
  }

  /// Adds the events that a crash, a start or a reset causes to the nodes' local states.
  func changeConnections(after move: Move, in row: inout [UInt32]) {
    let node = Int(move.node)
    for peer in move.isReset ? [Int(move.store)] : peers(of: node)
    where locals.summary(of: row[peer]).isUp {
      for (sender, receiver) in [(node, peer), (peer, node)] {
        if move.kind != .start { row[receiver] = disconnecting(row[receiver], from: sender) }
        if move.kind != .crash {
          let input = typed.values.input(for: .connected, from: sender)
          row[receiver] = locals.addInput(input, to: row[receiver])
        }
      }
    }
  }

  private func disconnecting(_ local: UInt32, from peer: Int) -> UInt32 {
    var inbox = locals.inbox(of: local)
    let pending = positions(from: peer, in: inbox)
    guard let opening = pending.last(where: { event(of: inbox[$0]) == .connected }),
      let last = pending.last
    else { return locals.addInput(typed.values.input(for: .disconnected, from: peer), to: local) }
    inbox.removeSubrange(opening...last)
    return locals.replaceInbox(of: local, with: inbox)
  }
}
