import NocturneKit
import Testing

@testable import NocturneCommands

/// A suite that asks the engines about one formula, `P`, of a small node.
protocol SmallSearches {}

extension SmallSearches {
  func bench(_ system: SystemEntry, _ fields: String, _ formula: String = "G !bad") throws
    -> Workbench
  {
    try Workbench(system, "formulas: {P: '\(formula)'}\n" + fields)
  }

  /// Searches with one worker, and returns the JSON.
  @discardableResult
  func check(
    _ exit: ExitCode, _ system: SystemEntry, _ fields: String, _ formula: String = "G !bad",
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> JSON {
    try bench(system, fields, formula)
      .expect(exit, "check", "--workers", "1", sourceLocation: sourceLocation)
  }

  /// Simulates the scenario's seeds, and returns the JSON.
  @discardableResult
  func run(
    _ exit: ExitCode, _ system: SystemEntry, _ fields: String, _ formula: String = "G !bad",
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> JSON {
    try bench(system, fields, formula)
      .expect(exit, "run", "--jobs", "1", sourceLocation: sourceLocation)
  }

  /// Saves a counterexample as `found.yaml`, requires that it replays, and returns its text.
  @discardableResult
  func save(
    _ bench: borrowing Workbench, as verdict: String = "violated",
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let file = bench.path("found.yaml")
    try bench.expect(
      .unmet, "check", "--workers", "1", "--save", file, sourceLocation: sourceLocation)
    return try replay(file, bench, as: verdict, sourceLocation)
  }

  /// Shrinks a file to `small.yaml`, requires that this replays, and returns its text.
  func shrink(
    _ name: String, _ bench: borrowing Workbench, sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let file = bench.path("small.yaml")
    try bench.expect(
      .met, "shrink", on: bench.path(name), "--out", file, sourceLocation: sourceLocation)
    return try replay(file, bench, as: "violated", sourceLocation)
  }

  private func replay(
    _ file: String, _ bench: borrowing Workbench, as verdict: String, _ place: SourceLocation
  ) throws -> String {
    let json = try bench.expect(.met, "run", on: file, sourceLocation: place)
    expect(json, "cases.0.properties.*.verdict", [verdict], sourceLocation: place)
    return try fileText(file)
  }

  /// Expects these values at a path of the JSON.
  func expect(
    _ json: JSON, _ path: String, _ values: [String],
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    #expect(json.texts(at: path) == values, "\(json.text)", sourceLocation: sourceLocation)
  }

  /// Expects that a text at a path of the JSON has a name or a number.
  func expect(
    _ json: JSON, _ path: String, names part: String,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let isNamed = json.texts(at: path).contains { $0.contains(part) }
    #expect(isNamed, "no '\(part)' at \(path) in \(json.text)", sourceLocation: sourceLocation)
  }
}
