import NocturneKit

/// The constants of a run. `parameters` describes most of them.
@Canonical
struct Settings: Canonical {
  /// The default of `lastView`. No run reaches it, and it keeps sums of views from overflowing.
  static let maxView = 1_000_000_000

  static let parameters: [ParameterField<Self>] = [
    .init(
      "timeout", .duration, "1 s", about: "the length of a view; doubles with each failed leader"),
    .init("timeoutLimit", .duration, "64 s", about: "the longest such timeout"),
    .init(
      "tenure", \.tenure, .count(1...1_000_000), "4",
      about: "views in a row per leader; a commit needs 4"),
    .init(
      "lastView", \.lastView, .count(1...maxView), "\(maxView)",
      about: "the replicas stop after this view"),
    .init(
      "batch", \.batch, .count(1...65_536), "400",
      about: "the maximum number of requests in a block"),
    .init(
      "batchWait", \.batchWait, .duration, "10 ms",
      about: "how long a leader waits for a full batch"),
    .init(
      "values", \.values, .count(1...65_536), "1",
      about: "a leader puts one of so many values in a block"),
    .init(
      "replyBytes", \.reply,
      ParameterType<Int>.count(0...1_048_576).map { Array(repeating: 0, count: $0) }, "0",
      about: "the payload of a reply"),
    .init(
      "signRequests", .boolean, "true",
      about: "whether clients sign, so that a replica can get a request from the leader"),
  ]

  let validators: ValidatorSet
  let clientKeys: [PublicKey]
  var clients: Int { clientKeys.count }
  let leaders: LeaderSchedule
  let plantedBug: HotStuffMutant?
  let timeout: RetryPolicy
  var tenure: UInt32 = 0
  var lastView: UInt32 = 0
  var batch = 0
  var batchWait = Ticks.zero
  var values = 0
  var reply: [UInt8] = []

  /// The number of a leader's term: `tenure` views in a row. Term 0 begins with view 1.
  func term(of view: UInt32) -> UInt32 { (max(view, 1) - 1) / tenure }

  func startOfTerm(after view: UInt32) -> UInt32 { (term(of: view) + 1) * tenure + 1 }

  func leader(of view: UInt32) -> NodeID {
    leaders[view] ?? NodeID(Int(term(of: view)) % validators.count)
  }

  func node(ofClient index: UInt64) -> NodeID? {
    index < clients ? NodeID(validators.count + Int(index)) : nil
  }
}

extension Settings {
  init(_ scenario: Scenario, _ keys: ClusterKeys) {
    func duration(_ name: String) -> Ticks { scenario.parameters.duration(name) ?? .zero }
    self.init(
      validators: ValidatorSet(scenario, keys: keys.replicas), clientKeys: keys.clients,
      leaders: scenario.leaders, plantedBug: HotStuffMutant(scenario),
      timeout: RetryPolicy(initial: duration("timeout"), limit: duration("timeoutLimit")))
    self = Self.parameters.read(scenario.parameters, into: self)
  }
}
