import NocturneKit
import NocturneHost
import NocturneModelChecking

/// The options of a call to `check`. They correspond to the options of `nocturne check`.
public struct CheckOptions: Sendable {
  /// The names of the properties to check; empty for the model's or the scenario's defaults.
  public var properties: [String]
  /// Overrides of a model's size parameters, or of a scenario's budgets.
  package var bounds: [Setting]
  public var variant: String?
  /// Nil uses the scenario's `check.reduce`, or else the set search if there are many states.
  public var reductions: [CheckSettings.Reduction]?
  public var search = ModelCheckRequest.Search.bfs
  /// Applies only to a random search.
  package var walks = RandomWalks(seed: .standard, walks: 1_000, steps: 100)
  package var workers = processorCount
  /// If true, every violation is a failure, even an expected one.
  public var ignoresExpectations = false
  /// Whether every step is checked against the system's TLA+ modules.
  public var checksSpecs = false

  // The limits apply to each case separately.
  public var maxStates: Int?
  public var maxBytes: UInt64?
  public var maxMilliseconds: UInt64?
  public var maxDepth: Int?

  package var checkpoint: CheckpointFolder?
  /// The folder in which a search continues when its memory is full.
  public var spillFolder: String?

  public init(
    properties: [String] = [], bounds: KeyValuePairs<String, Int> = [:], variant: String? = nil,
    reductions: [CheckSettings.Reduction]? = nil, maxStates: Int? = nil
  ) {
    self.properties = properties
    self.variant = variant
    self.bounds = bounds.map { Setting(key: $0, value: "\($1)") }
    self.reductions = reductions
    self.maxStates = maxStates
  }

  /// A request with the search order, the workers, and the limits of depth and time.
  package func makeRequest(properties: [String]) -> ModelCheckRequest {
    var request = ModelCheckRequest(variant: "", bounds: [], properties: properties, walks: walks)
    request.search = search
    request.options.workers = ThreadPool(count: workers)
    let start = ProcessClock.elapsedMicroseconds
    request.options.limits = SearchLimits(depth: maxDepth ?? .max) { [maxMilliseconds] in
      let milliseconds = (ProcessClock.elapsedMicroseconds - start) / 1_000
      return Interrupt.isRequested || milliseconds >= maxMilliseconds ?? .max
    }
    return request
  }

  /// Replaces a request's default limits of states and memory by those that are given.
  package func applyLimits(to request: inout ModelCheckRequest) {
    if let maxStates { request.options.limits.states = maxStates }
    if let maxBytes { request.options.limits.bytes = Int(clamping: maxBytes) }
  }

  /// The arguments that choose the same search on a command line.
  var searchArguments: [String] {
    var words = search == .bfs ? [] : ["--search", search.rawValue]
    if search == .random {
      words += ["--seed", "\(walks.seed.value)", "--walks", "\(walks.walks)"]
      words += ["--steps", "\(walks.steps)"]
    }
    if let reductions { words += ["--reduce", reductions.argument] }
    if let maxDepth { words += ["--depth", "\(maxDepth)"] }
    if let maxStates { words += ["--states", "\(maxStates)"] }
    return words
  }

  /// The first given option that the set search does not support.
  var optionAgainstSets: String? {
    if search != .bfs { return "search" }
    if maxDepth != nil { return "depth" }
    return spillFolder != nil ? "spill" : checkpoint?.optionName
  }

  var boundsArgument: String { bounds.map(\.argument).joined(separator: ",") }
}

extension [CheckSettings.Reduction] {
  /// The value of `--reduce`.
  var argument: String { isEmpty ? "none" : map(\.rawValue).joined(separator: ",") }

  /// Only the most effective reduction, because a cluster's search cannot combine them.
  var strongest: Self { contains(.sets) ? [.sets] : contains(.por) ? [.por] : self }
}
