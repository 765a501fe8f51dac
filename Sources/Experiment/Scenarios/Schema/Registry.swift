/// A value that a ``Registry`` finds by its name.
public protocol RegistryEntry: Sendable {
  var name: String { get }
}

/// A list of named entries, such as a program's systems. Write it as an array literal.
///
/// `adding(_:_:)` defers an entry until it is used. So a run of one system does not pay for
/// parsing the properties of all others.
public struct Registry<Entry: RegistryEntry>: RandomAccessCollection, ExpressibleByArrayLiteral,
  Sendable
{
  /// The names of the entries, in order.
  public private(set) var names: [String] = []
  private var getters: [@Sendable () -> Entry] = []

  package init(_ entries: [Entry] = []) {
    for entry in entries { self = adding(entry.name, entry) }
  }

  public init(arrayLiteral entries: Entry...) { self.init(entries) }

  /// Returns the registry with a further entry. `entry` is evaluated at each use, so pass a
  /// `static let`.
  ///
  /// - Precondition: The entry has this name.
  package func adding(_ name: String, _ entry: @autoclosure @escaping @Sendable () -> Entry) -> Self
  {
    var registry = self
    registry.names.append(name)
    registry.getters.append(entry)
    return registry
  }

  public var startIndex: Int { 0 }
  public var endIndex: Int { names.count }

  public subscript(position: Int) -> Entry {
    let entry = getters[position]()
    precondition(entry.name == names[position], "'\(entry.name)' is listed as '\(names[position])'")
    return entry
  }

  /// The entry with this name, if any.
  package subscript(named name: String) -> Entry? { names.firstIndex(of: name).map { self[$0] } }
}

extension SystemSchema: RegistryEntry {}
