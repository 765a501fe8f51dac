import Cryptography
public import Determinism
public import Machine

/// A message whose fields reflection cannot find, such as JSON text. It changes itself.
package protocol SelfMutatingMessage {
  /// Returns the canonical bytes after one small change, and the words for the trace; nil if there
  /// is nothing to change. It may take values from the `earlier` messages.
  func mutated(using earlier: [any Labelled], _ random: inout RandomStream) -> (
    bytes: [UInt8], field: String?, how: String
  )?
}

/// The state of the attack that makes one small change to some outgoing messages.
///
/// It changes a number by one, removes an item from a list, or uses a value from an earlier
/// message, such as a genuine certificate. It may change two fields, give the content another
/// type, or move an old message to the current round. Such a message passes a receiver's first
/// checks, unlike one with a flipped bit. Reflection finds the fields.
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
  private var earlier = ReplayBuffer<S>(last: 32)
  private var overheard = OverheardMessages<S>()

  /// - Parameters:
  ///   - chance: The share of the messages that are changed.
  ///   - label: The only message type that is changed; nil for all types.
  ///   - receivers: The nodes that get the changed message; empty for a random choice.
  public init(chance: Probability, label: UInt8? = nil, to receivers: NodeSet = []) {
    (self.chance, self.label, self.receivers) = (chance.partsPerBillion, label, receivers)
  }

  mutating func record(_ input: Input<S>, at me: NodeID) {
    if case .received(let message, _) = input { earlier.storeForReplay(message) }
    overheard.record(input, at: me)
  }

  @_semantics("optimize.sil.specialize.generic.never")
  mutating func mutateMessages<N: Forging>(
    _ output: inout InterceptedEffects<S>, at node: N, _ context: inout Context<S>
  ) where N.S == S {
    let salt = salt ?? UInt64(context.choose(1 << 32))
    self.salt = salt
    output.rewriteMessages { outgoing, output in
      let message = outgoing.message
      defer { earlier.storeForReplay(message) }
      guard message.label == label ?? message.label else { return [outgoing] }
      let key = [UInt64(message.label), UInt64(message.view), message.slot, message.conflictKey]
      var random = RandomStream(
        seed: salt, name: "mutate", index: Fingerprint.hash64(key.canonicalBytes))
      guard random.randomBelow(UInt64(Probability.certainty)) < chance else { return [outgoing] }
      let targets = chooseTargets(among: outgoing.receivers, &random)
      if targets.isEmpty { return [outgoing] }
      guard let changed = signedMutation(of: message, at: node, &random, &context) else {
        output.recordIneffectiveAttack()
        return [outgoing]
      }
      return [
        outgoing.withReceivers(outgoing.receivers.subtracting(targets)),
        output.forge(outgoing.withReceivers(targets), changed),
      ]
    }
  }

  /// Without given receivers, chooses all of them or a random half.
  private func chooseTargets(among all: NodeSet, _ random: inout RandomStream) -> NodeSet {
    if !receivers.isEmpty { return all.intersection(receivers) }
    let mask = random.randomBelow(2) == 0 ? UInt64.max : random.next()
    return NodeSet(all.filter { mask >> UInt64($0.index % 64) & 1 == 1 })
  }

  /// Prefers a change that the node can sign. Otherwise the message keeps its old signatures.
  @_semantics("optimize.sil.specialize.generic.never")
  private func signedMutation<N: Forging>(
    of message: S.Message, at node: N, _ random: inout RandomStream, _ context: inout Context<S>
  ) -> S.Message? where N.S == S {
    let observed = overheard.messages
    var result: Mutation?
    for _ in 0..<Self.attempts {
      guard let (changed, change) = drawChange(of: message, &random) else { continue }
      guard let signed = node.signedForInjection(changed, given: observed, &context) else {
        result = result ?? (changed, change)
        continue
      }
      if signed == message { continue }
      result = (signed, change)
      break
    }
    if let result { context.log("mutate: in \(message.labelText), \(result.description)") }
    return result?.message
  }

  /// A changed message, with the words for the trace.
  typealias Mutation = (message: S.Message, description: String)

  /// Returns a message with one random kind of change; nil if that change is not possible.
  @_semantics("optimize.sil.specialize.generic.never")
  func drawChange(of message: S.Message, _ random: inout RandomStream) -> Mutation? {
    switch random.randomBelow(10) {
    case 0: return changeType(of: message, &random)
    case 1: return renewOldMessage(like: message, &random)
    case 2, 3:
      guard let first = changeField(of: message, &random),
        let second = changeField(of: first.message, &random), second.message != message
      else { return nil }
      return (second.message, "\(first.description), and \(second.description)")
    default: return changeField(of: message, &random)
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private func changeField(of message: S.Message, _ random: inout RandomStream) -> Mutation? {
    let bytes = message.canonicalBytes
    let change =
      if let own = message as? any SelfMutatingMessage {
        own.mutated(using: earlier.remembered, &random)
      } else {
        mutate(MessageField(message, count: bytes.count), in: bytes, &random)
      }
    guard let change, let changed = try? S.Message(canonicalBytes: change.bytes) else { return nil }
    return (changed, "'\(change.field ?? "a value")' \(change.how)")
  }

  /// Gives the content another type with the same fields, as from PREPARE to COMMIT.
  @_semantics("optimize.sil.specialize.generic.never")
  private func changeType(of message: S.Message, _ random: inout RandomStream) -> Mutation? {
    let bytes = message.canonicalBytes
    // The tag of a case comes first. That of a nested enumeration follows it.
    let others = bytes.indices.prefix(2).flatMap { position in
      S.Message.labels.indices.compactMap { tag in
        var changed = bytes
        changed[position] = UInt8(tag)
        return try? S.Message(canonicalBytes: changed)
      }
    }.filter { $0.label != message.label }
    if others.isEmpty { return nil }
    let other = others[Int(random.randomBelow(UInt64(others.count)))]
    return (other, "the type becomes \(other.labelText)")
  }

  /// Takes a message of the same type from an earlier round, and gives it the current round.
  @_semantics("optimize.sil.specialize.generic.never")
  private func renewOldMessage(like message: S.Message, _ random: inout RandomStream) -> Mutation? {
    let olds = earlier.remembered.filter { $0.label == message.label && $0.view < message.view }
    if olds.isEmpty { return nil }
    let old = olds[Int(random.randomBelow(UInt64(olds.count)))]
    let bytes = old.canonicalBytes
    // The round is the number that changes the message's `view`. Certificates keep theirs.
    for field in MessageField(old, count: bytes.count).descendants(in: bytes)
    where field.value as? UInt32 == old.view {
      var changed = bytes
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

  /// Changes a random value in `field`.
  ///
  /// It descends level by level, so that a large certificate is not chosen more often than a view.
  @_semantics("optimize.sil.specialize.generic.never")
  private func mutate(_ field: MessageField, in bytes: [UInt8], _ random: inout RandomStream)
    -> Change?
  {
    let parts = field.parts(in: bytes).filter { !($0.value is Signature) }
    let isWhole = field.range.count == bytes.count
    var changed = bytes
    if field.isNumber, random.randomBelow(4) > 0 {
      let step = field.value as? Bool ?? (random.randomBelow(2) == 0) ? -1 : 1
      return Self.add(step, to: &changed[field.range])
        ? (changed, field.name, step < 0 ? "is one less" : "is one more") : nil
    }
    if !parts.isEmpty {
      let part = parts[Int(random.randomBelow(UInt64(parts.count)))]
      if field.isList, random.randomBelow(2) == 0 {
        changed.removeSubrange(part.range)
        // A list begins with its count, in four bytes.
        return Self.add(-1, to: &changed[field.range.prefix(4)])
          ? (changed, field.name, "lacks an item") : nil
      }
      if isWhole || random.randomBelow(3) > 0 { return mutate(part, in: bytes, &random) }
    }
    guard !isWhole, let other = earlierValue(for: field, in: bytes, &random) else { return nil }
    changed.replaceSubrange(field.range, with: other)
    return (changed, field.name, "comes from an earlier message")
  }

  /// Returns the encoding of another value for a field, from a random earlier message.
  @_semantics("optimize.sil.specialize.generic.never")
  private func earlierValue(
    for field: MessageField, in bytes: [UInt8], _ random: inout RandomStream
  ) -> [UInt8]? {
    var messages = earlier.remembered
    random.shuffle(&messages)
    for message in messages {
      let others = field.substitutes(in: message).map { $0.canonicalBytes }
        .filter { !$0.elementsEqual(bytes[field.range]) }
      if !others.isEmpty { return others[Int(random.randomBelow(UInt64(others.count)))] }
    }
    return nil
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
