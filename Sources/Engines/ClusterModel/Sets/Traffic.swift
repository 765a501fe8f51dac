import NocturneDeterminism
import NocturneFaults

/// The part of a move that other nodes and the properties can see.
struct Output {
  /// The messages. Those to the adversary have the receiver ``Traffic/adversary``.
  var sends: [SentMessage] = []
  /// The first move that had this output.
  let move: Move

  /// Whether only its messages can be seen.
  var onlySends: Bool { move.factBatch == 0 && move.cost == .free }
}

/// A message that a node may receive.
struct Offer {
  let input: UInt32
  /// The number of messages before it on its channel; nil if it can arrive again and again. A
  /// channel is a FIFO link, or else the copies of one message.
  let position: Int?
}

/// Interns what the nodes of a set search have sent, and what they may receive.
///
/// A *history* lists the messages that one node has sent. ID 0 is the empty history, and the empty
/// output. Offer 0 stands for a node's own inputs, such as its timers.
final class Traffic: StepTableUser {
  static let adversary = UInt32.max
  /// More copies of one message suggest a cycle, in which a history grows for ever.
  private static let maxCopies = 12
  /// More messages of one type on one link suggest that duplicates feed a loop of nodes.
  private static let maxVersions = 32

  let steps: StepTable
  let delivery: SetDelivery
  let offerSets = IDSets()
  private(set) var outputs = Interner<Output>()
  private(set) var offers = [Offer(input: .max, position: nil)]
  private(set) var histories = Interner<[SentMessage]>()
  private var offerIDs = LookupTable<UInt64, UInt32>()
  private var laterHistories = LookupTable<UInt64, UInt32>()
  private var offersOfHistories = LookupTable<UInt64, UInt32>()

  init(_ steps: StepTable, _ delivery: SetDelivery) {
    self.steps = steps
    self.delivery = delivery
    _ = outputs.intern(bytes: []) { Output(move: Move(action: 0, local: 0, node: 0, kind: .wait)) }
    _ = history(0, adding: [])
  }

  var isOrdered: Bool { delivery == .exact && rules.bounds.network == .fifo }

  var memoryBytes: Int {
    offerSets.memoryBytes + (histories.canonicalBytes + outputs.canonicalBytes) * 3
      + laterHistories.bytes + offersOfHistories.bytes
  }

  func channel(of input: UInt32) -> UInt32 { isOrdered ? UInt32(inputs[input].sender) : input }

  func output(of move: Move) -> UInt32 {
    if move.sendCount == 0, move.overheard == 0, move.factBatch == 0, move.cost == .free {
      return 0
    }
    let overheard = steps.overheard[move.overheard].map {
      SentMessage(receiver: Self.adversary, input: $0)
    }
    let output = Output(sends: steps.sentMessages[move.sends] + overheard, move: move)
    let words = [pair(move.factBatch, move.cost.word)] + output.sends.map(\.word)
    return outputs.intern(bytes: words.canonicalBytes) { output }
  }

  func history(_ id: UInt32, after output: UInt32) -> UInt32 {
    if let known = laterHistories[pair(id, output)] { return known }
    let later = history(id, adding: outputs[output].sends)
    laterHistories.insert(pair(id, output), later)
    return later
  }

  func history(_ id: UInt32, adding sends: [SentMessage]) -> UInt32 {
    var all = id == 0 ? [] : histories[id]
    for sent in sends {
      // On a FIFO link, a withheld message still blocks the later ones.
      if !isOrdered, sent.receiver != Self.adversary,
        let limit = rules.limit(onMessage: inputs[sent.input])
      {
        meter.reach(limit)
        continue
      }
      let isCounted = delivery == .exact && sent.receiver != Self.adversary
      let copies = all.count { $0 == sent }
      if copies > 0, !isCounted { continue }
      if copies == Self.maxCopies { meter.obstacle = .endlessSending(name(of: sent.input)) }
      if delivery == .repeated, rules.bounds.network != .set,
        all.count(where: {
          $0.receiver == sent.receiver && inputs[$0.input].label == inputs[sent.input].label
        }) == Self.maxVersions
      {
        meter.obstacle = .endlessVersions(name(of: sent.input))
      }
      let position = all.firstIndex {
        isOrdered && isCounted ? $0.receiver > sent.receiver : $0.word > sent.word
      }
      all.insert(sent, at: position ?? all.count)
    }
    return histories.intern(bytes: all.map(\.word).canonicalBytes) { all }
  }

  /// Whether an output shows nothing new, after a node has sent the messages of `history`.
  func isSilent(_ output: UInt32, after history: UInt32) -> Bool {
    output == 0 || outputs[output].onlySends && self.history(history, after: output) == history
  }

  /// Returns the set of the offers that a history has for one receiver.
  func offers(in history: UInt32, to receiver: Int) -> UInt32 {
    if let known = offersOfHistories[pair(history, UInt32(receiver))] { return known }
    let messages = histories[history].filter { $0.receiver == receiver }.map(\.input)
    let id = intern(
      messages.enumerated().map { index, input in
        let position = messages[..<index].count { channel(of: $0) == channel(of: input) }
        return Offer(input: input, position: delivery == .exact ? position : nil)
      })
    offersOfHistories.insert(pair(history, UInt32(receiver)), id)
    return id
  }

  func intern(_ list: [Offer]) -> UInt32 {
    let ids = list.map { offer in
      let key = pair(offer.input, offer.position.map { UInt32($0) } ?? .max)
      let id = offerIDs.getOrInsert(key, UInt32(offers.count))
      if id == offers.count { offers.append(offer) }
      return id
    }
    return offerSets.intern(ids.sorted())
  }

  func name(of message: UInt32) -> String { rules.messageLabels[Int(inputs[message].label)] }
}

extension SentMessage {
  fileprivate var word: UInt64 { pair(receiver, input) }
}
