import NocturneModelChecking
import NocturneTemporalLogic

/// The alternating bit protocol over two lossy FIFO channels.
///
/// Items are numbered modulo 3, which is enough to detect a duplicated or skipped item.
///
/// - Source: Bartlett, Scantlebury and Wilkinson, *A note on reliable full-duplex transmission over
///   half-duplex links* (CACM 12, 1969).
@frozen
public struct AlternatingBit: CompiledModel {
  /// The maximum number of messages in each channel, from 1 to 8.
  public let capacity: Int
  /// Whether the receiver checks a frame's sequence bit. False is a planted bug.
  public let checksSequenceBit: Bool
  public let fairness: [ActionFairness]

  /// Creates the model. `channels` is the fairness of delivery: with weak fairness, a channel may
  /// lose every message.
  package init(
    capacity: Int, checksSequenceBit: Bool = true, channels: Fairness.Strength = .strong
  ) {
    precondition((1...8).contains(capacity), "a capacity of \(capacity)")
    self.capacity = capacity
    self.checksSequenceBit = checksSequenceBit
    let name = channels == .strong ? "SF" : "WF"
    fairness = [
      ActionFairness(.weak("WF send"), actions: [0]),
      ActionFairness(Fairness("\(name) receive frame", channels), actions: [2]),
      ActionFairness(Fairness("\(name) receive ack", channels), actions: [4]),
    ]
  }

  // State layout:
  // - Word 0: the sender's item (bits 0–1) and sequence bit (2), the receiver's expected item (3–4)
  //   and sequence bit (5), and whether an item was delivered out of order (6).
  // - Word 1: a sentinel bit, then the frames, oldest highest. Each has an item and a sequence bit.
  // - Word 2: a sentinel bit, then the acknowledgements, oldest highest, 1 bit each.
  @inlinable public var width: Int { 3 }
  public var actions: [String] {
    ["send", "lose frame", "receive frame", "lose ack", "receive ack"]
  }
  public var propositions: [String] { ["inOrder", "next0"] }

  public var properties: [ModelProperty] {
    [
      ModelProperty("InOrder", .always, "inOrder", about: "each item is delivered once, in order"),
      ModelProperty("Delivers", .sometimes, "!next0", about: "an item can be delivered"),
      ModelProperty(
        "Progress", .temporal, "G F next0 & G F !next0",
        about: "items are delivered infinitely often"
      ),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0, 1, 1]) }

  /// The number of messages in a channel whose messages are `bits` wide.
  @inlinable
  func messageCount(_ channel: UInt32, bits: UInt32) -> UInt32 {
    UInt32(31 - channel.leadingZeroBitCount) / bits
  }

  /// Splits a channel into its oldest message and the rest.
  @inlinable
  func dequeue(_ channel: UInt32, bits: UInt32) -> (entry: UInt32, rest: UInt32) {
    let shift = bits * (messageCount(channel, bits: bits) - 1)
    let below: UInt32 = 1 << shift - 1
    return (channel >> shift & (1 << bits - 1), channel & below | 1 << shift)
  }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let frames = row[1]
    let acks = row[2]
    if messageCount(frames, bits: 3) < UInt32(capacity) {
      buffer.emit(0, copying: row) { $0[1] = frames << 3 | row[0] & 7 }
    }
    if frames != 1 {
      let (frame, rest) = dequeue(frames, bits: 3)
      buffer.emit(1, copying: row) { $0[1] = rest }
      if messageCount(acks, bits: 1) < UInt32(capacity) {
        buffer.emit(2, copying: row) {
          $0[0] = stateAfterReceiving(frame, row[0])
          $0[1] = rest
          $0[2] = acks << 1 | frame >> 2
        }
      }
    }
    if acks != 1 {
      let (ack, rest) = dequeue(acks, bits: 1)
      buffer.emit(3, copying: row) { $0[2] = rest }
      buffer.emit(4, copying: row) {
        $0[2] = rest
        if ack == row[0] >> 2 & 1 {
          let item = row[0] & 3
          $0[0] = row[0] & ~7 | (item == 2 ? 0 : item + 1) | (1 - ack) << 2
        }
      }
    }
  }

  /// Returns the packed state of sender and receiver after the receiver has handled `frame`.
  @inlinable
  func stateAfterReceiving(_ frame: UInt32, _ word: UInt32) -> UInt32 {
    let next = word >> 3 & 3
    let awaited = word >> 5 & 1
    if checksSequenceBit && frame >> 2 != awaited { return word }
    let wrong: UInt32 = frame & 3 == next ? 0 : 1 << 6
    return word & 0b1000111 | (next == 2 ? 0 : next + 1) << 3 | (1 - frame >> 2) << 5 | wrong
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    (row[0] >> 6 & 1 == 0 ? 1 : 0) | (row[0] >> 3 & 3 == 0 ? 2 : 0)
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    func formatChannel(_ channel: UInt32, _ bits: UInt32, _ text: (UInt32) -> String) -> String {
      let entries = (0..<messageCount(channel, bits: bits)).reversed().map {
        text(channel >> ($0 * bits) & (1 << bits - 1))
      }
      return "[" + entries.joined(separator: ", ") + "]"
    }
    return [
      ModelVariable("sender", "item \(row[0] & 3), bit \(row[0] >> 2 & 1)"),
      ModelVariable("receiver", "item \(row[0] >> 3 & 3), bit \(row[0] >> 5 & 1)"),
      ModelVariable("in order", row[0] >> 6 & 1 == 0 ? "yes" : "no"),
      ModelVariable("frames", formatChannel(row[1], 3) { "\($0 & 3)/\($0 >> 2)" }),
      ModelVariable("acks", formatChannel(row[2], 1) { "\($0)" }),
    ]
  }
}
