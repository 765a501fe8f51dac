import NocturneDeterminism

/// Collects the tables and indexes that a set of formulas needs.
struct FactTableLayout {
  let schema: FactSchema
  private(set) var projections: [FactBase.ProjectedTable] = []

  init(_ schema: FactSchema) { self.schema = schema }

  /// Finds or creates the projection of a proposition onto `fields`, and returns its index.
  mutating func findOrAddProjectedTable(of proposition: Int, _ fields: [Int]) -> Int {
    let known = projections.firstIndex { $0.proposition == proposition && $0.fields == fields }
    if let known { return known }
    let declaration = schema.propositions[proposition]
    projections.append(
      FactBase.ProjectedTable(
        proposition: proposition, fields: fields, table: FactTable(width: fields.count),
        storesOnlyFingerprints: declaration.slotField == nil && declaration.lifetime == .latched))
    let result = projections.count - 1
    if declaration.lifetime.canBeRevoked {
      // Revocation needs the full tuple, to check that the fact currently holds.
      _ = findOrAddProjectedTable(of: proposition, Array(declaration.fields.indices))
    }
    return result
  }

  /// Finds or creates a hash index on `columns`, and returns its number. If fingerprints cannot
  /// serve the index, the table switches to storing full rows.
  mutating func ensureIndex(of projectionID: Int, by columns: [Int], keepsTombstones: Bool = false)
    -> Int
  {
    if columns.count < projections[projectionID].fields.count || keepsTombstones {
      projections[projectionID].storesOnlyFingerprints = false
    }
    return projections[projectionID].table.ensureIndex(
      by: columns, keepsTombstones: keepsTombstones)
  }

  /// Makes the table store full rows instead of fingerprints.
  mutating func disableFingerprintStorage(of projectionID: Int) {
    projections[projectionID].storesOnlyFingerprints = false
  }

  /// Drops the pattern's wildcards, and attaches it to a table with the remaining columns.
  mutating func assignTableToPattern(_ pattern: FactPattern) -> WildcardFreePattern {
    let fields = pattern.arguments.indices.filter { pattern.arguments[$0] != .any }
    return WildcardFreePattern(
      projectionID: findOrAddProjectedTable(of: pattern.proposition, fields),
      arguments: fields.map { pattern.arguments[$0] })
  }
}

/// A pattern without wildcards, over the columns of one projected table.
struct WildcardFreePattern: Sendable {
  let projectionID: Int
  let arguments: [PatternArgument]

  var variables: [Int] { arguments.compactMap(\.variableIndex) }

  /// Returns the columns that hold a constant or one of the `known` variables.
  func boundColumns(given known: [Int]) -> [Int] {
    arguments.indices.filter { arguments[$0].variableIndex.map(known.contains) ?? true }
  }
}

/// A partial assignment of values to a property's variables.
struct VariableBindings: Sendable {
  private var values: InlineArray<12, UInt64> = .init(repeating: 0)
  private var known: UInt16 = 0

  subscript(variable: Int) -> UInt64 { values[variable] }

  func isBound(_ variable: Int) -> Bool { known >> UInt16(variable) & 1 == 1 }

  mutating func bindVariable(_ variable: Int, _ value: UInt64) {
    values[variable] = value
    known |= 1 << UInt16(variable)
  }

  /// Evaluates an argument. Its variable must be bound.
  func evaluateArgument(_ argument: PatternArgument) -> UInt64 {
    switch argument {
    case .any: 0
    case .constant(let value): value
    case .variable(let variable, let plus): values[variable] &+ UInt64(bitPattern: plus)
    }
  }

  /// Matches an argument against a value, and binds its variable if free. Returns false on a
  /// mismatch.
  mutating func unify(_ argument: PatternArgument, with value: UInt64) -> Bool {
    switch argument {
    case .any: return true
    case .constant(let constant): return constant == value
    case .variable(let variable, let plus):
      let wanted = value &- UInt64(bitPattern: plus)
      if isBound(variable) { return values[variable] == wanted }
      bindVariable(variable, wanted)
      return true
    }
  }
}
