import NocturneDeterminism
import NocturneFaults

/// The messages that partitions hold back on reliable links, and those of dead nodes after GST.
///
/// A message travels to the end of its link, and waits there. So it keeps its place in the
/// order of sending.
struct HeldMessages {
  /// The nodes that have crashed for good.
  var deadNodes = NodeSet()
  var entries: [EventQueue.Entry] = []
  /// The FIFO links on which a message waits, by sender and receiver with 16 bits each.
  var blockedLinks = LookupTable<UInt64, Bool>()
  /// The messages that a round's partition holds until it ends, by sequence number.
  var inRounds = LookupTable<UInt64, Bool>()
}

extension Simulator {
  /// Holds a message that has reached the end of a blocked link. Returns false if it can arrive.
  @inline(never)
  func holdIfPartitioned(_ entry: EventQueue.Entry) -> Bool {
    guard hasReliableLinks || !held.deadNodes.isEmpty else { return false }
    let sender = NodeID(Int(entry.from))
    let receiver = hosts[Int(entry.to)].identity
    if hasTwin(sender) || hasTwin(receiver) { return false }
    // GST promises nothing about the last messages of a dead node.
    let isAfterGST = deliveryDeadline(from: sender, to: receiver).isAfterGST
    guard !isScripted, isAfterGST ? held.deadNodes.contains(sender) : hasReliableLinks else {
      return false
    }
    // Safe: the link is copied at once, and its profile index was checked when it was created.
    let link = unsafe network.link(from: Int(entry.from), to: receiver).pointee
    let isOrdered = unsafe network.profiles[Int(link.profile)].isOrdered
    guard
      link.partitionCount > 0 || held.blockedLinks[UInt64(link.ends)] != nil
        || held.inRounds[Self.sequenceNumber(of: entry.order)] != nil && Ticks(now) <= endOfRounds
    else { return false }
    recordPartitionHadEffect(from: sender, to: receiver)
    held.entries.append(entry)
    if isOrdered { held.blockedLinks.insert(UInt64(link.ends), true) }
    return true
  }

  func holdUntilRoundsEnd(_ sequence: UInt64) {
    if held.inRounds.count == 0, endOfRounds != .never {
      scheduleFault(.reconnect, 0, at: endOfRounds + Ticks(1))
    }
    held.inRounds.insert(sequence, true)
  }

  /// Lets all held messages arrive now. Those whose links are still blocked will be held again.
  func releaseHeldMessages() {
    if held.entries.isEmpty { return }
    for var entry in held.entries {
      entry.time = now
      queue.push(entry)
    }
    held.entries = []
    held.blockedLinks.removeAll()
  }
}
