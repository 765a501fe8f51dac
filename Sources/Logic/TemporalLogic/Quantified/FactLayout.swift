import Determinism

/// Collects the tables and indexes that a set of formulas needs.
struct FactLayout {
  let schema: FactSchema
  private(set) var views: [FactBase.View] = []

  init(_ schema: FactSchema) { self.schema = schema }

  /// Finds or creates the projection of a proposition onto `fields`, and returns its index.
  mutating func view(of proposition: Int, _ fields: [Int]) -> Int {
    let known = views.firstIndex { $0.proposition == proposition && $0.fields == fields }
    if let known { return known }
    let declaration = schema.propositions[proposition]
    views.append(
      FactBase.View(
        proposition: proposition, fields: fields, table: FactTable(width: fields.count),
        isCompact: declaration.slotField == nil && declaration.lasting == .latched))
    let made = views.count - 1
    if declaration.lasting == .revocable {
      // Revocation needs the full tuple, to check that the fact currently holds.
      _ = view(of: proposition, Array(declaration.fields.indices))
    }
    return made
  }

  /// Finds or creates an index. A partial key or tombstones make the table store full rows.
  mutating func index(of view: Int, by places: [Int], remembers: Bool = false) -> Int {
    if places.count < views[view].fields.count || remembers { views[view].isCompact = false }
    return views[view].table.index(by: places, remembers: remembers)
  }

  /// Makes the table store full rows instead of fingerprints.
  mutating func keepRows(of view: Int) { views[view].isCompact = false }

  /// Resolves a pattern to the projection onto its non-wildcard fields.
  mutating func pattern(_ pattern: Pattern) -> ViewPattern {
    let fields = pattern.arguments.indices.filter { pattern.arguments[$0] != .any }
    return ViewPattern(
      view: view(of: pattern.proposition, fields), arguments: fields.map { pattern.arguments[$0] })
  }
}

/// A pattern without wildcards, over the columns of one projected table.
struct ViewPattern: Sendable {
  let view: Int
  let arguments: [Argument]

  var variables: [Int] {
    arguments.compactMap { argument in
      guard case .variable(let variable, _) = argument else { return nil }
      return variable
    }
  }
}

/// A partial assignment of values to a property's variables.
struct Bindings: Sendable {
  private var values: InlineArray<12, UInt64> = .init(repeating: 0)
  private var known: UInt16 = 0

  subscript(variable: Int) -> UInt64 { values[variable] }

  func isKnown(_ variable: Int) -> Bool { known >> UInt16(variable) & 1 == 1 }

  mutating func set(_ variable: Int, _ value: UInt64) {
    values[variable] = value
    known |= 1 << UInt16(variable)
  }

  /// Evaluates an argument. Its variable must be bound.
  func value(_ argument: Argument) -> UInt64 {
    switch argument {
    case .any: 0
    case .constant(let value): value
    case .variable(let variable, let plus): values[variable] &+ UInt64(bitPattern: plus)
    }
  }

  /// Matches an argument against a value, and binds its variable if free. Returns false on a
  /// mismatch.
  mutating func unify(_ argument: Argument, with value: UInt64) -> Bool {
    switch argument {
    case .any: return true
    case .constant(let constant): return constant == value
    case .variable(let variable, let plus):
      let wanted = value &- UInt64(bitPattern: plus)
      if isKnown(variable) { return values[variable] == wanted }
      set(variable, wanted)
      return true
    }
  }
}
