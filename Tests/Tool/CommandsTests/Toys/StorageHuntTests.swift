import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// It writes five records, one after the other, and then emits `good`.
@Canonical private struct FiveWrites: ToyNode {
  typealias S = Toy
  /// The bugs: it does not retry if it has stored so many records, or had so many errors.
  var givesUpAtRecord: Int?
  var givesUpAtError: Int?
  var retriesAtOnce = false
  var stored = 0
  var errors = 0

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) { fire(.first, &context) }

  func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    _ = context.write(.value(1), to: .disk)
  }

  mutating func finishWrite(hasFailed: Bool, _ context: inout Context<Toy>) {
    guard hasFailed else {
      stored += 1
      return stored == 5 ? context.observe(.good) : fire(.first, &context)
    }
    errors += 1
    if stored == givesUpAtRecord || errors == givesUpAtError { return }
    retriesAtOnce ? fire(.first, &context) : context.setTimer(.first, after: .milliseconds(20))
  }
}

/// It writes when its timer fires.
@Canonical private struct Scribe: ToyNode {
  typealias S = Toy

  enum Habit: UInt8, CaseIterable, Canonical {
    /// It chooses the value that it has stored, and after a restart the first that it finds. After
    /// an error it tries the next value.
    case changesItsMind
    /// It emits `good` after its write. Only the second habit retries.
    case triesOnce, retries
    /// It writes for ever, and emits `bad` if it starts after 100 ms.
    case fearsLateStart
    /// It writes for ever, and emits `bad` if a write is slow after 500 ms.
    case fearsSlowWrite
    /// It writes 1, 2 and 4 at once. After a restart it chooses the sum that it finds.
    case addsUp
  }

  let habit: Habit
  var value: UInt8 = 0
  /// The times at which the pending writes began.
  var begun: [Ticks] = []

  private var period: Ticks { .milliseconds(habit == .fearsLateStart ? 30 : 20) }

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    let kept: [UInt8] = durable.map {
      switch $0 {
      case .value(let value): value
      }
    }
    switch habit {
    case .changesItsMind where !kept.isEmpty: context.observe(.chose(value: kept[0]))
    case .addsUp where !kept.isEmpty: context.observe(.chose(value: kept.reduce(0, +)))
    case .addsUp: for value in [1, 2, 4] as [UInt8] { _ = context.write(.value(value), to: .disk) }
    default:
      if habit == .fearsLateStart, context.now > .milliseconds(100) { context.observe(.bad) }
      context.setTimer(.first, after: period)
    }
  }

  mutating func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    _ = context.write(.value(value), to: .disk)
    if habit == .fearsSlowWrite { begun.append(context.now) }
    if [.fearsLateStart, .fearsSlowWrite].contains(habit) {
      context.setTimer(.first, after: period)
    }
  }

  mutating func finishWrite(hasFailed: Bool, _ context: inout Context<Toy>) {
    switch (habit, hasFailed) {
    case (.changesItsMind, false): context.observe(.chose(value: value))
    case (.changesItsMind, true), (.retries, true):
      value &+= 1
      context.setTimer(.first, after: period)
    case (.fearsSlowWrite, _):
      let due = max(begun.removeFirst(), .milliseconds(500)) + .milliseconds(1)
      if !hasFailed, context.now > due { context.observe(.bad) }
    case (_, false): context.observe(.good)
    case (_, true): break
    }
  }
}

private enum Filing: SystemWithFiles {
  typealias Message = Toy.Message
  typealias Timer = Toy.Timer
  typealias Fact = Toy.Fact
  @Canonical @Labelled enum Record: Labelled { case file(FileChange) }

  static let retryTimer = Timer.second
  static func record(for change: FileChange) -> Record { .file(change) }
  static func change(in record: Record) -> FileChange? {
    switch record {
    case .file(let change): change
    }
  }
}

/// It makes the file `state`, and then emits `good`.
@Canonical private struct Clerk: ToyNode {
  typealias S = Filing
  var files: NodeFiles<Filing>
  /// If true, it renames a new file, and its bug is not to retry that call. If false, it blinks
  /// when it creates the file, and its bug is not to sync a file that it finds.
  let renames: Bool
  let hasBug: Bool

  mutating func step(_ input: Input<Filing>, _ context: inout Context<Filing>) {
    if files.beginStep(input, &context) { return }
    defer { files.endStep(&context) }
    var retries = true
    do {
      if renames {
        let file = try files.open("new", [.write, .create, .truncate], &context)
        try files.perform(.write(file, [1]), &context)
        retries = !hasBug
        try files.perform(.rename("new", to: "state"), &context)
      } else {
        let isNew = try files.perform(.list("."), &context) == .names([])
        if isNew {
          context.observe(.blink, .pulse)
          _ = try files.open("state", [.write, .create], &context)
        }
        if isNew || !hasBug {
          let folder = try files.open(".", [.read, .folder], &context)
          try files.perform(.sync(folder), &context)
        }
      }
      context.observe(.good)
    } catch {
      if retries { context.setTimer(.first, after: .milliseconds(100)) }
    }
  }

  static func system(renames: Bool, hasBug: Bool) -> SystemEntry {
    SystemEntry(replicated: "clerk", about: "A node with files", stores: ["files"]) {
      $0.addFiles()
    } replica: { scenario, _ in
      Clerk(files: NodeFiles(scenario.faultModel), renames: renames, hasBug: hasBug)
    }
  }
}

@Suite("Hunts for bugs that need a write error or several crashes")
struct StorageHuntTests {
  private func bench(_ system: SystemEntry, _ formula: String = "F good", _ fields: String = "")
    throws -> Workbench
  {
    try Workbench(system, "n: 1\nduration: 1 s\nformulas: {P: '\(formula)'}\n" + fields)
  }

  /// A hunt must find a violation of the formula. By default it has all strategies.
  private func finds(
    _ bench: borrowing Workbench,
    _ choice: String = TestScale.input("--seed=1", quick: "--strategy=storage")
  ) throws {
    let found = try bench.expect(
      .unmet, "hunt", choice, "--runs=2000", "--fail-fast=1", "--budget=1", "--jobs=1")
    #expect(found.texts(at: "violations.*.property") == ["P"])
  }

  @discardableResult
  private func passes(
    _ bench: borrowing Workbench, _ choice: String = "--strategy=storage", runs: Int = 200
  ) throws -> JSON {
    let runs = TestScale.count(runs, quick: runs / 30)
    return try bench.expect(.met, "hunt", choice, "--runs=\(runs)", "--budget=1", "--jobs=1")
  }

  @Test("A node gives up at once, at its last write, or after some retries")
  func givingUp() throws {
    let nodes: [FiveWrites] = [
      FiveWrites(givesUpAtError: 1), FiveWrites(givesUpAtRecord: 4), FiveWrites(givesUpAtError: 10),
    ]
    for node in TestScale.sample(nodes, quick: 1) { try finds(bench(.toy(node))) }
    try passes(bench(.toy(FiveWrites())))
  }

  @Test(
    "Time goes on for a node that retries at once",
    arguments: TestScale.sample(["partially-synchronous", "synchronous"], quick: 1))
  func instantRetries(timing: String) throws {
    let model = "assumes: {timing: \(timing)}"
    try finds(bench(.toy(FiveWrites(givesUpAtError: 10, retriesAtOnce: true)), "F good", model))
    try passes(bench(.toy(FiveWrites(retriesAtOnce: true)), "F good", model))
  }

  @Test("Only the last file call of a step fails")
  func lastFileCall() throws {
    let model = "assumes: {storage: [power-loss, io-errors]}"
    try finds(bench(Clerk.system(renames: true, hasBug: true), "F good", model))
    try passes(bench(Clerk.system(renames: true, hasBug: false), "F good", model))
  }

  @Test(
    "A power loss takes what a process crash has left", .needsFullScale,
    arguments: ["", "gst: 500 ms"])
  func twoCrashes(fields: String) throws {
    let formula = "G (blink -> !good)"
    try finds(bench(Clerk.system(renames: false, hasBug: true), formula, fields))
    try passes(bench(Clerk.system(renames: false, hasBug: false), formula, fields))
  }

  @Test("A failed write persists beside a later one", .needsFullScale)
  func failedWritePersists() throws {
    let formula = "G (count v: chose(value: v) <= 1)"
    try finds(bench(.toy(Scribe(habit: .changesItsMind)), formula), "--strategy=storage")
  }

  @Test("Aimed faults end at GST")
  func aimedFaults() throws {
    let system = SystemEntry.toy(Scribe(habit: .fearsLateStart))
    let (model, aimed) = ("assumes: {clockError: 0 ms}\n", "--strategy=triggers,leaders,storage")
    try finds(bench(system, "G !bad", model), aimed)
    let report = try passes(bench(system, "G !bad", model + "gst: 100 ms"), aimed)
    #expect(report["skipped"]?.members.contains { $0.key.text.contains("100 ms") } == true)
  }

  @Test("No slow write outlasts GST")
  func slowWrites() throws {
    let system = SystemEntry.toy(Scribe(habit: .fearsSlowWrite))
    let (model, slow) = ("assumes: {clockError: 0 ms}\n", "--strategy=operation,storage")
    try passes(bench(system, "G !bad", model + "gst: 500 ms"), slow, runs: 600)
  }

  @Test("A hunt and a search agree that a crash keeps a prefix of the pending writes")
  func pendingWrites() throws {
    let fields = "assumes: {storage: [process-crash]}\ncheck: {budgets: {crash: 1, restart: 1}}"
    for sums in TestScale.sample([[3], [1], [2, 4, 5, 6], [7]], quick: 2) {
      // An acknowledged write would emit `good`.
      let kept = sums.map { "chose(value: \($0))" }.joined(separator: " | ")
      let bench = try bench(.toy(Scribe(habit: .addsUp)), "G !((\(kept)) & !good)", fields)
      let isPrefix = sums.count == 1
      try bench.expect(isPrefix ? .unmet : .met, "check", "--workers=1")
      if isPrefix { try finds(bench, "--strategy=storage") } else { try passes(bench, runs: 300) }
    }
  }

  @Test("A search names the write errors that it leaves out")
  func untriedErrors() throws {
    let report = try bench(.toy(FiveWrites()), "F good", "check: {timers: 1, budgets: {store: 1}}")
      .expect(.met, "check", "--workers=1")
    #expect(report.texts(at: "faultModel.untried.*").contains("failed writes that persist"))
  }

  @Test("The strategy needs a restart or an error")
  func skippedStrategy() throws {
    let model = "assumes: {storage: [power-loss], replicas: {recovers: false}}"
    let report = try passes(bench(.toy(FiveWrites(givesUpAtError: 1)), "F good", model), "--seed=1")
    #expect(report["skipped"]?["storage"] != nil)
  }

  @Test("A stall after a store fault shrinks to a file that tests the fix")
  func shrunkStall() throws {
    let fields = """
      n: 1
      duration: 3 s
      liveness: {after: 1 s}
      stores: {disk: {faults: [{kind: unavailable, from: 10 ms, until: 100 ms}]}}
      formulas: {P: F good}
      """
    let broken = try Workbench(.toy(Scribe(habit: .triesOnce)), fields)
    let small = broken.path("small.yaml")
    try broken.expect(
      .met, "shrink", "--budget=\(TestScale.count(6_000, quick: 40))", "--out", small)
    try Workbench(.toy(Scribe(habit: .retries)), fields)
      .expect(.met, "run", on: small, "--set", "expect.P=holds")
    try broken.expect(.met, "run", on: small)
  }
}
