import NocturneCryptography
import NocturneDeterminism
import NocturneMachine

/// A message whose fields reflection cannot find, such as JSON text. It changes itself.
package protocol SelfMutatingMessage {
  var spoiltSignaturesOfBody: [SpoiltSignature] { get }

  /// Returns the canonical bytes after one small change, and the words for the trace; nil if there
  /// is nothing to change. It may take values from the `earlier` messages and from `forgeries`.
  ///
  /// `field` is as for `MessageMutator.field`. Unless the node `signs` the change, it tests whether
  /// the receiver verifies.
  func mutated(
    field: Int?, signs: Bool, using earlier: [any Labelled], forgeries: () -> [any Labelled],
    _ random: inout RandomStream
  ) -> (bytes: [UInt8], field: String?, how: String)?
}

/// The state of the attack that makes one small change to some outgoing messages.
///
/// It changes a number by one, tries the hostile values of a type, removes or repeats an item of a
/// list, spoils a payload or a signature, or uses another value that it has seen, such as a genuine
/// certificate or another node's signature.
/// It may change two fields, give the content another type, or move an old message to the current
/// round. Such a message passes a receiver's first checks. Reflection finds the fields.
///
/// - Source: Winter et al., *Randomized Testing of Byzantine Fault Tolerant Algorithms*
///   (OOPSLA 2023), §3: small-scope mutations.
@Canonical
public struct MessageMutator<S: System>: Canonical {
  /// The share of the messages that are changed, in parts per billion.
  private let chance: UInt32
  /// The label of the only message type that is changed; nil for all types.
  private let label: UInt8?
  /// The nodes that get the changed message; empty for a random choice.
  private let receivers: NodeSet
  /// Decides all changes, together with a message's type, view and slot. So a change stays the
  /// same when the shrinker removes earlier steps.
  private var salt: UInt64?
  private let signs: Bool
  /// Whether the receivers get several changed versions, and the original before or after them.
  public var keepsOriginals = false
  /// Whether all messages of one type get the same kind of change.
  public var isSteady = false
  /// The only field that is changed, counted from 0 and in a circle; nil for any change.
  public var field: Int?
  /// The nodes to which it sends changed copies of what it receives. Its own messages then stay.
  public var relayReceivers: NodeSet?
  /// Replies to relayed messages are relayed too, so without a limit the run might never rest.
  private var relaysLeft: UInt8 = 64
  private var earlier = EarlierMessages<S>()

  /// - Parameters:
  ///   - chance: The share of the messages that are changed.
  ///   - label: The only message type that is changed; nil for all types.
  ///   - receivers: The nodes that get the changed message; empty for a random choice.
  ///   - signs: Whether it sends only changes that the node can sign, or keeps the old signatures.
  package init(
    chance: Probability, label: UInt8? = nil, to receivers: NodeSet = [], signs: Bool = true
  ) {
    self.chance = chance.partsPerBillion
    self.label = label
    self.receivers = receivers
    self.signs = signs
  }

  mutating func record(_ input: Input<S>, at me: NodeID) {
    if case .received(let message, let sender) = input {
      earlier.add(message, isReceived: sender != me)
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  mutating func mutateMessages<N: Forging>(
    _ output: inout InterceptedEffects<S>, after input: Input<S>, at node: N,
    _ context: inout Context<S>
  ) where N.S == S {
    if salt == nil { salt = UInt64(context.choose(1 << 32)) }
    if let relayReceivers {
      for outgoing in output.outgoingMessages { earlier.add(outgoing.message, isReceived: false) }
      guard case .received(let message, let sender) = input, sender != context.me, relaysLeft > 0,
        let (versions, targets, _) = versions(
          of: message, for: relayReceivers.subtracting([context.me]), at: node, &context)
      else { return }
      relaysLeft -= 1
      if versions.isEmpty { output.recordIneffectiveAttack() }
      for version in versions { output.send(version, to: targets) }
      return
    }
    output.rewriteMessages { outgoing, output in
      guard
        let (versions, targets, areLate) = versions(
          of: outgoing.message, for: outgoing.receivers, at: node, &context)
      else { return [outgoing] }
      if versions.isEmpty { output.recordIneffectiveAttack() }
      let spared = outgoing.withReceivers(outgoing.receivers.subtracting(targets))
      let forged = versions.map { output.forge(outgoing.withReceivers(targets), $0) }
      let honest = [keepsOriginals || versions.isEmpty ? outgoing : spared]
      return areLate ? honest + forged : forged + honest
    }
  }

  /// Returns the changed versions of a message, who gets them, and whether they follow the
  /// original, which may have filled a cache. Nil if it is left alone.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func versions<N: Forging>(
    of message: S.Message, for all: NodeSet, at node: N, _ context: inout Context<S>
  ) -> ([S.Message], NodeSet, areLate: Bool)? where N.S == S {
    let entry = earlier.add(message, isReceived: false)
    guard message.label == label ?? message.label else { return nil }
    let key =
      [UInt64(message.label)]
      + (isSteady ? [] : [UInt64(message.view), message.slot, message.conflictKey])
    var random = RandomStream(
      seed: salt ?? 0, name: "mutate", index: Fingerprint.hash64(key.canonicalBytes))
    guard random.randomBelow(UInt64(Probability.certainty)) < chance else { return nil }
    let targets = receivers.isEmpty ? random.allOrSome(of: all) : all.intersection(receivers)
    if targets.isEmpty { return nil }
    // A run in another process is slow, and messages of one type are a small part of it.
    let count: Int =
      !keepsOriginals ? 1 : label != nil && message is any SelfMutatingMessage ? 6 : 3
    var forgeries: [S.Message]?
    lazy var tree: FieldTree = FieldTree(of: message)
    let mutations =
      earlier.entries[entry].mutations
      ?? (0..<count).compactMap { index in
        var own = RandomStream(seed: random.next(), name: "version", index: UInt64(index))
        return drawMutation(of: message, tree, at: node, &forgeries, &own, &context)
      }
    earlier.entries[entry].mutations = mutations
    for mutation in mutations {
      context.log(
        "\(signs ? "mutate" : "tamper"): in \(message.labelText), \(mutation.description)")
    }
    let areLate = keepsOriginals && Fingerprint.hash64(key.canonicalBytes, seed: salt ?? 0) % 3 == 0
    return (mutations.map(\.message), targets, areLate)
  }

  /// - Parameter forgeries: What the node can sign; nil until it was asked, which is slow.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func drawMutation<N: Forging>(
    of message: S.Message, _ tree: FieldTree, at node: N, _ forgeries: inout [S.Message]?,
    _ random: inout RandomStream, _ context: inout Context<S>
  ) -> EarlierMessages<S>.Mutation? where N.S == S {
    func forge(given received: [S.Message]) -> [S.Message] {
      let known: [S.Message] = forgeries ?? node.signableMessages(given: received, &context)
      forgeries = known
      return known
    }
    for _ in 0..<Self.attempts {
      let onlySigns = signs && relayReceivers != nil && random.randomBelow(4) == 0
      guard
        let (changed, description) = onlySigns
          ? (message, "the signer is this node")
          : drawChange(of: message, tree, &random, forge: forge),
        let result = signs
          ? signed(changed, after: message, tree, at: node, &context) : changed,
        result != message
      else { continue }
      return .init(message: result, description: description)
    }
    return nil
  }

  /// Lets the node sign a change. If it cannot, or undoes it, the types may know how.
  @_semantics("optimize.sil.specialize.generic.never")
  private func signed<N: Forging>(
    _ changed: S.Message, after original: S.Message, _ tree: FieldTree, at node: N,
    _ context: inout Context<S>
  ) -> S.Message? where N.S == S {
    let isReflected = !(original is any SelfMutatingMessage)
    // The node's own code does not know the keys of its accomplices.
    let inner =
      isReflected && !context.accomplices.isEmpty
      ? changed.signedAnew(after: tree, &context) : nil
    let own = node.signedMutation(inner ?? changed, of: original, given: earlier.received, &context)
    guard isReflected, own == nil || own == original else { return own }
    return inner ?? changed.signedAnew(after: tree, &context)
  }

  /// A changed message, with the words for the trace.
  typealias Mutation = (message: S.Message, description: String)
  /// Returns the messages that the node can sign, given those that it has received.
  typealias Forge = ([S.Message]) -> [S.Message]

  /// Returns a message with one random kind of change; nil if that change is not possible.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func drawChange(
    of message: S.Message, _ tree: FieldTree, _ random: inout RandomStream,
    forge: Forge = { _ in [] }
  ) -> Mutation? {
    if field != nil { return changeField(of: message, tree, &random, forge) }
    switch random.randomBelow(10) {
    case 0: return changeType(of: message, &random)
    case 1: return renewOldMessage(like: message, &random)
    case 2, 3:
      guard let first = changeField(of: message, tree, &random, forge),
        let second = changeField(of: first.message, FieldTree(of: first.message), &random, forge),
        second.message != message
      else { return nil }
      return (second.message, "\(first.description), and \(second.description)")
    default: return changeField(of: message, tree, &random, forge)
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func changeField(
    of message: S.Message, _ tree: FieldTree, _ random: inout RandomStream, _ forge: Forge
  ) -> Mutation? {
    let change: Change?
    if let own = message as? any SelfMutatingMessage {
      let received: [S.Message] = earlier.received
      change = own.mutated(
        field: field, signs: signs, using: earlier.all, forgeries: { forge(received) }, &random)
    } else if let field {
      let index = earlier.index(of: message)
      change = mutate(FieldTree(index.field(field, &random), in: index.bytes), &random)
    } else {
      change = mutate(tree, &random)
    }
    guard let change, let changed = try? S.Message(canonicalBytes: change.bytes) else { return nil }
    return (changed, "'\(change.field ?? "a value")' \(change.how)")
  }

  /// Gives the content another type with the same fields, as from PREPARE to COMMIT.
  @_semantics("optimize.sil.specialize.generic.never")
  private func changeType(of message: S.Message, _ random: inout RandomStream) -> Mutation? {
    let bytes = message.canonicalBytes
    var tags = Array(S.Message.labels.indices)
    random.shuffle(&tags)
    for tag in tags {
      // The tag of a case comes first. That of a nested enumeration follows it.
      for position in bytes.indices.prefix(2) {
        var changed = bytes
        changed[position] = UInt8(tag)
        guard let other = try? S.Message(canonicalBytes: changed), other.label != message.label
        else { continue }
        return (other, "the type becomes \(other.labelText)")
      }
    }
    return nil
  }

  /// Takes a message of the same type from an earlier round, and gives it the current round.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func renewOldMessage(like message: S.Message, _ random: inout RandomStream)
    -> Mutation?
  {
    let olds = earlier.messages(before: message)
    guard let old = random.pick(olds) else { return nil }
    let index = earlier.index(of: old)
    // The round is the number that changes the message's `view`. Certificates keep theirs.
    for field in index.fields where field.value as? UInt32 == old.view {
      var changed = index.bytes
      changed.replaceSubrange(field.range, with: message.view.canonicalBytes)
      guard let renewed = try? S.Message(canonicalBytes: changed), renewed.view == message.view
      else { continue }
      return (renewed, "the content is that of round \(old.view)")
    }
    return nil
  }

  /// The new bytes of a message, and the words that describe the change in a trace.
  private typealias Change = (bytes: [UInt8], field: String?, how: String)

  private static var attempts: Int { 6 }

  /// Changes a random value in `tree`.
  ///
  /// It descends level by level, so that a large certificate is not chosen more often than a view.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func mutate(_ tree: FieldTree, _ random: inout RandomStream) -> Change? {
    let field: MessageField = tree.field
    let bytes: [UInt8] = tree.bytes
    let isWhole = field.range.count == bytes.count
    var changed = bytes
    let part = random.pick(tree.parts)
    // A name or a fraction has no small change. For other values, small changes find more.
    if !isWhole, !field.isNumber, random.randomBelow(part == nil ? 2 : 6) == 0,
      let (value, how) = field.hostileValue(item: part?.field, in: bytes, &random)
    {
      changed.replaceSubrange(field.range, with: value)
      return (changed, field.name, how)
    }
    if let part {
      if random.randomBelow(2) == 0, field.isList {
        let other = (random.pick(tree.parts) ?? part).field
        let how = Self.changeList(field, item: part.field, other: other, in: &changed, &random)
        return (changed, field.name, how)
      }
      if isWhole || random.randomBelow(3) > 0 { return mutate(part, &random) }
    } else if let how = Self.changeAtom(field, in: &changed[field.range], &random) {
      return (changed, field.name, how)
    }
    guard !isWhole, let other = earlier.value(for: field, in: bytes, &random) else { return nil }
    changed.replaceSubrange(field.range, with: other)
    return (changed, field.name, "comes from an earlier message")
  }

  /// Removes an item, repeats it, or puts it in the place of the other one.
  private static func changeList(
    _ list: MessageField, item: MessageField, other: MessageField, in bytes: inout [UInt8],
    _ random: inout RandomStream
  ) -> String {
    let copy = Array(bytes[item.range])
    let growth = random.randomBelow(2) == 0 ? -1 : item.range == other.range ? 1 : 0
    bytes.replaceSubrange(other.range, with: repeatElement(copy, count: growth + 1).joined())
    // A list begins with its count, in four bytes.
    _ = add(growth, to: &bytes[list.range.prefix(4)])
    return growth < 0 ? "lacks an item" : "repeats an item"
  }

  /// Changes a number, a signature or a payload; nil to use an earlier value instead.
  private static func changeAtom(
    _ field: MessageField, in bytes: inout ArraySlice<UInt8>, _ random: inout RandomStream
  ) -> String? {
    let kind = type(of: field.value)
    if kind == Signature.self || kind == [UInt8].self && bytes.count > 4, random.randomBelow(2) == 0
    {
      if kind == Signature.self {
        for (index, byte) in zip(bytes.indices, SpoiltSignature.mark) { bytes[index] = byte }
      } else {
        // A payload begins with its length.
        bytes[bytes.startIndex + 4 + Int(random.randomBelow(UInt64(bytes.count - 4)))] ^= 1
      }
      return "is spoiled"
    }
    guard field.isNumber, random.randomBelow(4) > 0 else { return nil }
    if kind != Bool.self, random.randomBelow(5) == 0 {
      let isLargest = random.randomBelow(3) > 0
      for index in bytes.indices { bytes[index] = isLargest ? .max : 0 }
      if kind is any SignedInteger.Type, random.randomBelow(2) == 0 {
        bytes[bytes.startIndex] ^= 0x80
        return isLargest ? "becomes the largest number" : "becomes the smallest number"
      }
      return isLargest ? "has all bits set" : "becomes 0"
    }
    let step = field.value as? Bool ?? (random.randomBelow(2) == 0) ? -1 : 1
    guard add(step, to: &bytes) else { return nil }
    return step < 0 ? "is one less" : "is one more"
  }

  /// Adds 1 or -1 to a big-endian number. Returns false if it wraps, which is no small change.
  private static func add(_ step: Int, to number: inout ArraySlice<UInt8>) -> Bool {
    for index in number.indices.reversed() {
      let sum = Int(number[index]) + step
      number[index] = UInt8(truncatingIfNeeded: sum)
      if (0...255).contains(sum) { return true }
    }
    return false
  }
}
