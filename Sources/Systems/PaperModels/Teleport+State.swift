import ModelChecking

extension Teleport {
  /// The state of a node: the objects that it holds, with their versions.
  ///
  /// The TLA+ module uses a set of copies, but no node ever holds two copies of one object.
  struct NodeObjectVersions: Equatable {
    /// Three bits per object: its version plus 1, or 0 if the node does not hold it.
    let code: UInt32

    static let bits: UInt32 = 3
    /// The packed initial state of all nodes: the first two hold one object each, at version 0.
    static let initial = 1 | 1 &<< (StateBitLayout.holds[1].shift + bits)

    init(_ code: UInt32) { self.code = code }

    /// The version of an object; nil if the node does not hold it.
    subscript(object: Int) -> UInt32? {
      let value = code &>> (Self.bits * UInt32(object)) & 7
      return value == 0 ? nil : value - 1
    }

    /// Returns a copy with the object set to `version`, or removed if that is nil.
    func settingVersion(_ object: Int, _ version: UInt32?) -> NodeObjectVersions {
      let value = version.map { $0 + 1 } ?? 0
      precondition(value < 8, "version \(value)")
      let position = Self.bits * UInt32(object)
      return NodeObjectVersions(code & ~(7 &<< position) | value &<< position)
    }

    /// Whether this node holds all objects of `other`, at the same versions.
    func contains(_ other: NodeObjectVersions) -> Bool {
      objects.indices.allSatisfy { other[$0] == nil || other[$0] == self[$0] }
    }

    /// Returns a copy without the other objects.
    func keepingOnly(_ object: Int) -> NodeObjectVersions {
      NodeObjectVersions(code & 7 &<< (Self.bits * UInt32(object)))
    }

    var text: String {
      TLASyntax.formatSet(
        objects.indices.compactMap { object in
          self[object].map { "\(objects[object]) version \($0)" }
        })
    }
  }

  /// The arguments of a teleport, and the source state that it has read.
  struct Request {
    let (from, to, object): (Int, Int, Int)
    let read: NodeObjectVersions

    init(from: Int, to: Int, object: Int, read: NodeObjectVersions) {
      (self.from, self.to, self.object, self.read) = (from, to, object, read)
    }

    /// Decodes the request of operation `op`, which must have started.
    init(_ op: Int, of row: Span<UInt32>) {
      let code = row[StateBitLayout.request[op]]
      self.init(
        from: Int(code &>> 1 & 3), to: Int(code &>> 3 & 3), object: Int(code &>> 5 & 1),
        read: NodeObjectVersions(code &>> 6))
    }

    /// The packed form. It is never 0, which means "no request".
    var code: UInt32 {
      1 | UInt32(from) &<< 1 | UInt32(to) &<< 3 | UInt32(object) &<< 5 | read.code &<< 6
    }

    func hasSameArguments(as other: Request) -> Bool {
      (from, to, object) == (other.from, other.to, other.object)
    }

    /// The object and version that the repaired teleport expects at the source.
    var expected: NodeObjectVersions { read.keepingOnly(object) }
  }

  /// A log entry which proves that an operation wrote a state to a node.
  struct TeleportProof {
    let op, to: Int
    let state: NodeObjectVersions

    func append(toState row: inout MutableSpan<UInt32>) {
      let position = Int(row[StateBitLayout.logCount])
      row[StateBitLayout.log[position]] = UInt32(op) | UInt32(to) &<< 1 | state.code &<< 3
      row[StateBitLayout.logCount] += 1
    }

    static func decodeAll(fromState row: Span<UInt32>) -> [TeleportProof] {
      (0..<Int(row[StateBitLayout.logCount])).map { position in
        let code = row[StateBitLayout.log[position]]
        return TeleportProof(
          op: Int(code & 1), to: Int(code &>> 1 & 3), state: NodeObjectVersions(code &>> 3))
      }
    }
  }

  /// The atomic effect of a transaction. The history of effects is used to check serialisability.
  enum TransactionEffect {
    case update(node: Int, object: Int)
    case overwrite(from: Int, to: Int)
    case replay(to: Int, state: NodeObjectVersions)
    case move(from: Int, to: Int, object: Int)

    /// The packed form: 2 bits for the case, and 8 bits for its values.
    private var code: UInt32 {
      switch self {
      case .update(let node, let object): 0 | UInt32(node) &<< 2 | UInt32(object) &<< 4
      case .overwrite(let from, let to): 1 | UInt32(from) &<< 2 | UInt32(to) &<< 4
      case .replay(let to, let state): 2 | UInt32(to) &<< 2 | state.code &<< 4
      case .move(let from, let to, let object):
        3 | UInt32(from) &<< 2 | UInt32(to) &<< 4 | UInt32(object) &<< 6
      }
    }

    private init(_ code: UInt32) {
      let (first, second) = (Int(code &>> 2 & 3), Int(code &>> 4 & 3))
      switch code & 3 {
      case 0: self = .update(node: first, object: second)
      case 1: self = .overwrite(from: first, to: second)
      case 2: self = .replay(to: first, state: NodeObjectVersions(code &>> 4))
      default: self = .move(from: first, to: second, object: Int(code &>> 6))
      }
    }

    private static func bitFieldOfEffect(_ index: Int) -> (word: Int, field: BitField) {
      (StateBitLayout.effects.word + index / 3, StateBitLayout.effects[index % 3])
    }

    func append(toState row: inout MutableSpan<UInt32>) {
      let (word, field) = Self.bitFieldOfEffect(Int(row[StateBitLayout.effectCount]))
      field.write(code, into: &row[word])
      row[StateBitLayout.effectCount] += 1
    }

    static func decodeAll(fromState row: Span<UInt32>) -> [TransactionEffect] {
      (0..<Int(row[StateBitLayout.effectCount])).map {
        let (word, field) = bitFieldOfEffect($0)
        return TransactionEffect(field.read(row[word]))
      }
    }

    /// Applies the effect to the node states, which are packed in `word`.
    func apply(toNodeStates word: inout UInt32) {
      func state(_ node: Int) -> NodeObjectVersions {
        NodeObjectVersions(StateBitLayout.holds[node].read(word))
      }
      switch self {
      case .update(let node, let object):
        guard let version = state(node)[object] else { return }
        StateBitLayout.holds[node].write(
          state(node).settingVersion(object, version + 1).code, into: &word)
      case .overwrite(let from, let to):
        StateBitLayout.holds[to].write(state(from).code, into: &word)
      case .replay(let to, let state): StateBitLayout.holds[to].write(state.code, into: &word)
      case .move(let from, let to, let object):
        guard let version = state(from)[object] else { return }
        precondition(state(to)[object] == nil, "two copies of one object at a node")
        StateBitLayout.holds[from].write(state(from).settingVersion(object, nil).code, into: &word)
        StateBitLayout.holds[to].write(
          state(to).settingVersion(object, version + 1).code, into: &word)
      }
    }

    var text: String {
      switch self {
      case .update(let node, let object): "update of \(objects[object]) at \(nodes[node])"
      case .overwrite(let from, let to): "overwrite of \(nodes[to]) from \(nodes[from])"
      case .replay(let to, let state): "replay of \(state.text) to \(nodes[to])"
      case .move(let from, let to, let object):
        "move of \(objects[object]) from \(nodes[from]) to \(nodes[to])"
      }
    }
  }

  /// Whether some serial order of the remaining effects leads from the node states in `word` to
  /// those in `end`. `left` is the bit set of the remaining effects.
  static func hasSerialOrder(
    of effects: [TransactionEffect], left: UInt32, from word: UInt32, to end: UInt32
  ) -> Bool {
    if left == 0 { return (word ^ end) & (1 &<< StateBitLayout.pc.shift - 1) == 0 }
    return effects.indices.contains { position in
      let bit: UInt32 = 1 &<< UInt32(position)
      if left & bit == 0 { return false }
      var next = word
      effects[position].apply(toNodeStates: &next)
      return hasSerialOrder(of: effects, left: left & ~bit, from: next, to: end)
    }
  }
}
