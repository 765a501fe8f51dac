import NocturneKit

/// The address of something that a client can read: a value, a counter or an object's placement.
@Canonical
package struct Item: Hashable, Comparable, Canonical, CustomStringConvertible {
  enum Kind: UInt8, CaseIterable, Canonical {
    case value, counter, object
  }

  var kind: Kind
  /// The session of a value or counter; the domain of an object.
  var scope: Name
  var name: Name

  package static func < (left: Self, right: Self) -> Bool {
    (left.kind.rawValue, left.scope, left.name) < (right.kind.rawValue, right.scope, right.name)
  }

  package var description: String { "\(kind) \(scope)/\(name)" }

  /// The item's key in its domain's Merkle map.
  var key: DomainKey {
    switch kind {
    case .value: .value(scope, name)
    case .counter: .counter(scope, name)
    case .object: .placement(name)
    }
  }
}

extension MoveObjectPayload {
  var item: Item { Item(kind: .object, scope: domain, name: object) }
}

extension StateOperation {
  func item(in session: Name) -> Item {
    switch self {
    case .put(let name, _), .delete(let name): Item(kind: .value, scope: session, name: name)
    case .add(let name, _): Item(kind: .counter, scope: session, name: name)
    }
  }
}

extension Command {
  /// The payload of a teleport; nil for another kind, or if it is malformed.
  var teleport: MoveObjectPayload? {
    kind == .teleport ? try? MoveObjectPayload(canonicalBytes: payload) : nil
  }

  /// The operations of a state transition; nil for another kind, or if they are malformed.
  var operations: [StateOperation]? {
    kind == .stateTransition ? try? [StateOperation](canonicalBytes: payload) : nil
  }
}

extension LedgerState {
  /// All items with their values.
  var items: OrderedMap<Item, DomainValue> {
    var items = OrderedMap<Item, DomainValue>()
    for domain in domains {
      for (key, value) in zip(domain.entries.keys, domain.entries.values) {
        let name = key.item ?? key.scope
        switch key.kind {
        case .value: items[Item(kind: .value, scope: key.scope, name: name)] = value
        case .counter: items[Item(kind: .counter, scope: key.scope, name: name)] = value
        case .placement: items[Item(kind: .object, scope: domain.name, name: name)] = value
        case .header, .session, .rows: break
        }
      }
    }
    return items
  }

  /// The index of the session's domain; nil if the key may not read the session.
  func readableDomain(of session: Name, for key: PublicKey) -> Int? {
    guard let status = keys[key], status.revokedSlot == nil, let found = findSession(session),
      found.session.allowsClient(key)
    else { return nil }
    return found.domain
  }
}
