import NocturneDeterminism

/// A named relation that formulas can use, such as `decided(slot, value)`.
///
/// A tuple holds from the step that emits it, by default for the rest of the run.
public struct Proposition: Sendable {
  /// A named, typed argument of a proposition.
  public struct Field: Sendable {
    /// The label in formulas, such as `slot` in `decided(slot: k)`.
    public let name: String
    public let kind: ValueKind

    public init(_ name: String, _ kind: ValueKind) {
      self.name = name
      self.kind = kind
    }
  }

  /// How long an emitted fact stays true.
  public enum Lifetime: String, Sendable {
    /// True for the rest of the run.
    case latched
    /// True only in the step that emits the fact.
    case pulsed
    /// True until the fact is revoked, or until each node that has emitted it has crashed.
    case revocable
    /// True until the fact is revoked. A crash does not end it.
    case durable

    /// Whether a fact with this lifetime can be revoked.
    package var canBeRevoked: Bool { self == .revocable || self == .durable }
  }

  public let name: String
  /// The verb in messages such as `replicas 1 and 3 decided different batches`. Defaults to `name`.
  public let verb: String
  /// A one-sentence description.
  public let summary: String
  public let fields: [Field]
  public let lifetime: Lifetime
  /// The index of the field that holds the log slot, which `FactBase.collectGarbage(upTo:)` uses.
  public let slotField: Int?
  /// Whether a field can hold a string.
  public let hasStrings: Bool

  /// - Precondition: There are at most `FactValues.maxCount` fields.
  public init(
    _ name: String, _ fields: [Field], _ summary: String, lifetime: Lifetime = .latched,
    slot slotField: Int? = nil, verb: String? = nil
  ) {
    precondition(fields.count <= FactValues.maxCount)
    self.name = name
    self.verb = verb ?? name
    self.fields = fields
    self.summary = summary
    self.lifetime = lifetime
    self.slotField = slotField
    hasStrings = fields.contains { $0.kind == .name || $0.kind == .value }
  }
}

/// The type of a proposition's field.
public enum ValueKind: String, Sendable {
  /// A number from 0.
  case number
  /// A number of either sign, in two's complement.
  case signed = "signed number"
  /// A virtual time or duration, in microseconds.
  case time
  /// The first 64 bits of a hash.
  case digest
  /// The fingerprint of a string; see `FactBase.internName(_:)`.
  case name
  /// A number or a string; see ``FactDatum``.
  case value

  /// The kind of the values that both kinds have; nil if there are none.
  func unified(with other: Self) -> Self? {
    switch (self, other) {
    case _ where self == other: self
    case (.value, .name), (.name, .value): .name
    default: [self, other].allSatisfy { $0 == .number || $0.isSigned } ? .signed : nil
    }
  }

  var isSigned: Bool { self == .signed || self == .value }

  /// Formats a value for reports.
  func format(_ value: UInt64) -> String {
    switch self {
    case .number: return String(value)
    case .signed, .value: return String(Int64(bitPattern: value))
    case .time: return "\(value) us"
    case .digest, .name: return String(value.canonicalBytes.hex.prefix(12))
    }
  }
}

/// The propositions and parameters that a system's formulas can use.
public struct FactSchema: Sendable {
  public let propositions: [Proposition]
  /// The names of per-run constants, such as the quorum size.
  public let parameters: [String]
  /// The index of the engines' proposition `crashed`; nil if the system has its own of that name.
  let crashed: Int?
  /// The same for `byzantine`.
  let byzantine: Int?
  /// The number of the system's own propositions. Those of the engines follow them.
  private let ownCount: Int

  /// The propositions without those of the engines.
  package var own: ArraySlice<Proposition> { propositions.prefix(ownCount) }

  /// Creates a schema with these propositions, followed by `crashed(node)` and `byzantine(node)`.
  public init(_ propositions: [Proposition], parameters: [String] = []) {
    var all = propositions
    func add(_ name: String, _ about: String, _ lifetime: Proposition.Lifetime) -> Int? {
      if all.contains(where: { $0.name == name }) { return nil }
      all.append(Proposition(name, [.init("node", .number)], about, lifetime: lifetime))
      return all.count - 1
    }
    crashed = add("crashed", "The node is down.", .durable)
    byzantine = add("byzantine", "The node is Byzantine in this run.", .latched)
    ownCount = propositions.count
    self.propositions = all
    self.parameters = parameters
  }

  package func propositionIndex(of name: String) -> Int? {
    propositions.firstIndex { $0.name == name }
  }
}

/// The values of a fact, in the order of its proposition's fields.
@frozen
public struct FactValues: Equatable, Sendable {
  package static var maxCount: Int { 8 }

  @usableFromInline var storage: InlineArray<8, UInt64> = .init(repeating: 0)
  public private(set) var count: Int

  /// - Precondition: There are at most `maxCount` values.
  public init(_ values: UInt64...) {
    count = values.count
    for (column, value) in values.enumerated() { storage[column] = value }
  }

  /// Creates a tuple of zeros.
  package init(count: Int) { self.count = count }

  @inlinable
  public subscript(column: Int) -> UInt64 {
    get { storage[column] }
    set { storage[column] = newValue }
  }

  /// The projection of the tuple onto the given columns.
  func selectingColumns(_ columns: [Int]) -> FactValues {
    var picked = FactValues(count: columns.count)
    for index in columns.indices { picked[index] = storage[columns[index]] }
    return picked
  }

  var hash: UInt64 {
    var hash: UInt64 = 0x9E37_79B9_7F4A_7C15
    for column in 0..<count { hash = (hash ^ storage[column]).stableHash }
    return hash
  }

  public static func == (left: Self, right: Self) -> Bool {
    guard left.count == right.count else { return false }
    for column in 0..<left.count where left.storage[column] != right.storage[column] {
      return false
    }
    return true
  }
}
