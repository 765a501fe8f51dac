import NocturneKit

/// One domain of the replicated state: its sessions, values, counters and object placements, in one
/// sorted map.
@Canonical
struct DomainState: Canonical {
  let name: Name
  var entries = MerkleMap<DomainKey, DomainValue>()

  var header: DomainHeader {
    guard case .header(let header) = entries[.header(name)] else {
      preconditionFailure("domain \(name) has no header")
    }
    return header
  }

  func session(_ name: Name) -> SessionState? {
    if case .session(let session) = entries[.session(name)] { session } else { nil }
  }

  func placement(_ object: Name) -> ObjectPlacement? {
    if case .placement(let placement) = entries[.placement(object)] { placement } else { nil }
  }

  /// A counter of a session, which starts at 0.
  func counterValue(_ session: Name, _ key: Name) -> Int64 {
    if case .counter(let value) = entries[.counter(session, key)] { value } else { 0 }
  }

  /// The state of the application, which only the first domain has.
  var rows: RowTree {
    get { if case .rows(let rows) = entries[.rows] { rows } else { RowTree() } }
    set { entries[.rows] = newValue.root == nil ? nil : .rows(newValue) }
  }

  /// The Merkle root of the entries. The application's state counts as a value with its own root.
  mutating func computeRootHash(_ crypto: inout some CryptoVerifier & ~Copyable, empty: Digest)
    -> Digest
  {
    entries.computeRootHash(&crypto, empty: empty) { value in
      if case .rows(let rows) = value { .value(rows.root?.bytes ?? []) } else { value }
    }
  }

  func validate() throws(InvalidValue) {
    guard zip(entries.keys, entries.values).allSatisfy({ key, value in key.kind == value.kind }),
      entries.keys.first == .header(name)
    else { throw InvalidValue("a domain without its header") }
  }
}

/// The key of an entry in a domain's map. Keys sort by kind, then by name.
struct DomainKey: Hashable, Comparable, Canonical {
  enum Kind: UInt8, Canonical {
    case header, session, value, counter, placement, rows
  }

  let kind: Kind
  let scope: Name
  let item: Name?

  static func header(_ domain: Name) -> Self { Self(kind: .header, scope: domain, item: nil) }
  static func session(_ name: Name) -> Self { Self(kind: .session, scope: name, item: nil) }
  static func value(_ session: Name, _ key: Name) -> Self {
    Self(kind: .value, scope: session, item: key)
  }
  static func counter(_ session: Name, _ key: Name) -> Self {
    Self(kind: .counter, scope: session, item: key)
  }
  static func placement(_ object: Name) -> Self { Self(kind: .placement, scope: object, item: nil) }
  static let rows = Self(kind: .rows, scope: Name(known: "rows"), item: nil)

  static func < (left: Self, right: Self) -> Bool {
    if left.kind != right.kind { return left.kind.rawValue < right.kind.rawValue }
    if left.scope != right.scope { return left.scope < right.scope }
    guard let left = left.item, let right = right.item else { return false }
    return left < right
  }

  static var untrustedType: Any.Type? { nil }

  func encode(into writer: inout CanonicalWriter) {
    writer.encode(kind)
    writer.encode(scope)
    if let item { writer.encode(item) }
  }
}

extension DomainKey {
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    kind = try reader.decode()
    scope = try reader.decode()
    switch kind {
    case .header, .session, .placement, .rows: item = nil
    case .value, .counter: item = try reader.decode(Name.self)
    }
  }
}

/// The value of an entry of a domain.
@Canonical
enum DomainValue: Hashable, Canonical {
  case header(DomainHeader)
  case session(SessionState)
  case value([UInt8])
  case counter(Int64)
  case placement(ObjectPlacement)
  /// The application's state. It is never empty.
  case rows(RowTree)

  var kind: DomainKey.Kind {
    switch self {
    case .header: .header
    case .session: .session
    case .value: .value
    case .counter: .counter
    case .placement: .placement
    case .rows: .rows
    }
  }
}

/// A domain's configuration and quarantine status.
@Canonical
struct DomainHeader: Hashable, Canonical {
  var nodes: [Name]
  var lag: UInt32
  var isQuarantined = false
  var version: UInt64 = 0

  func validate() throws(InvalidValue) {
    try nodes.requireAscending("nodes", by: \.self)
  }
}

/// A session: whether it is open, who may use it, and its last event.
@Canonical
struct SessionState: Hashable, Canonical {
  var isOpen = true
  var access: [PublicKey]
  var head: LatestSessionEvent

  func validate() throws(InvalidValue) {
    try access.requireAscending("keys", by: \.self)
  }

  func allowsClient(_ key: PublicKey) -> Bool { access.isEmpty || access.contains(key) }
}

/// The virtual node that holds an object, and the command that moved it there.
@Canonical
struct ObjectPlacement: Hashable, Canonical {
  var node: Name
  var version: UInt64
  var lastCommand: Digest
}
