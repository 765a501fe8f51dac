import ClusterModel
public import ModelChecking
public import Outcomes

/// A compiled model, registered for `nocturne check`.
public struct ModelEntry: Sendable {
  public let name: String
  /// A one-sentence description, without a full stop.
  public let about: String
  /// How messages are delivered: `set`, `bag` or `fifo`; nil if there are none.
  public let network: String?
  /// The size parameters, such as the number of processes.
  public let bounds: [ModelBound]
  /// The first variant is the default.
  public let variants: [ModelVariant]
  /// The properties, instantiated for the default bounds.
  public let properties: [ModelProperty]
  /// The supported reductions, as `--reduce` names them.
  public let reductions: [String]
  public let isCluster: Bool
  public let run: @Sendable (ModelCheckRequest) throws(ExplorationError) -> ModelCheckResult
  /// Starts an interactive walk, given a variant's name and the values of all bounds.
  public let walk: @Sendable (_ variant: String, _ bounds: [Int]) -> any SteppableModel

  /// Registers a model.
  ///
  /// `make` builds the model from a variant's name and the values of all bounds, in order.
  ///
  /// - Precondition: There is at least one variant.
  public init<Model: CompiledModel>(
    _ name: String, about: String, network: String? = nil, bounds: [ModelBound],
    variants: [ModelVariant], engine: SearchSpecialisation<Model> = .shared,
    make: @escaping @Sendable (_ variant: String, _ bounds: [Int]) -> Model
  ) {
    (self.name, self.about, self.network) = (name, about, network)
    (self.bounds, self.variants) = (bounds, variants)
    let sample = make(variants[0].name, bounds.map(\.defaultValue))
    properties = sample.properties + (sample.mayTerminate ? [] : [.noDeadlock])
    reductions =
      (sample.independence == nil && sample.compound == nil ? [] : ["por"])
      + (sample.hasSymmetry ? ["symmetry"] : [])
    isCluster = sample is ClusterSystem
    walk = { ModelStepper(make($0, $1)) }
    run = { request throws(ExplorationError) in
      let model = make(request.variant, request.bounds)
      let named = zip(bounds, request.bounds).map { ($0.0.name, $0.1) }
      var run = ModelCheckRunner(engine.searches(model), request)
      return try run.checkProperties(name, network: network, named)
    }
  }
}

extension ModelEntry {
  /// Selects whether the search code is shared by all models, or compiled for one model's type.
  public struct SearchSpecialisation<Model: CompiledModel>: Sendable {
    let searches: @Sendable (Model) -> ModelSearchFunctions

    @usableFromInline
    init(_ searches: @escaping @Sendable (Model) -> ModelSearchFunctions) {
      self.searches = searches
    }

    /// The default engine, whose search code is compiled once for all models.
    public static var shared: Self { Self { .makeTypeErased($0) } }

    /// An engine specialised for this model, for benchmarks. It takes half a minute more to
    /// compile, and saves some nanoseconds a step.
    @inlinable
    public static var specialised: Self { Self { ModelSearchFunctions($0) } }
  }
}

/// A size parameter of a model, which `--bounds` can set.
public struct ModelBound: Hashable, Sendable {
  public let name: String
  /// A short description for `nocturne list`.
  public let about: String
  public let range: ClosedRange<Int>
  public let defaultValue: Int

  public init(_ name: String, _ range: ClosedRange<Int>, defaultValue: Int, about: String) {
    (self.name, self.range, self.defaultValue, self.about) = (name, range, defaultValue, about)
  }
}

/// A variant of a model, with the properties that it is expected to violate.
public struct ModelVariant: Hashable, Sendable {
  public let name: String
  /// A one-sentence description, without a full stop.
  public let about: String
  /// All other properties are expected to hold.
  public let violates: [String]

  public init(_ name: String, about: String, violates: [String] = []) {
    (self.name, self.about, self.violates) = (name, about, violates)
  }
}

/// The settings for one check of a model.
public struct ModelCheckRequest: Sendable {
  /// The search order.
  public enum Search: String, CaseIterable, Sendable {
    /// Breadth first, depth first, iterative deepening, and random walks.
    case bfs, dfs, iddfs, random
  }

  public var variant: String
  /// The values of ``ModelEntry/bounds``, in order.
  public var bounds: [Int]
  /// The names of the properties to check.
  public var properties: [String]
  public var search = Search.bfs
  /// The seed, number and length of the walks in a random search.
  public var walks: RandomWalks
  /// Whether the search resumes from the checkpoint store in the options.
  public var resumes = false
  /// Whether the search only reorders and skips the steps of the scenario's schedule.
  public var isAroundSchedule = false
  /// Whether the search skips states based on the system's unverified hints. It then proves
  /// nothing.
  public var usesHints = false
  /// Limits, reductions and workers.
  public var options = SearchOptions()

  /// Requests a full search that continues after a violation.
  public init(variant: String, bounds: [Int], properties: [String], walks: RandomWalks) {
    (self.variant, self.bounds, self.properties) = (variant, bounds, properties)
    self.walks = walks
    options.stopsAtViolation = false
    options.usesSymmetry = false
  }
}

extension ModelProperty {
  /// Deadlock freedom: every state has a next step. It applies to models whose runs must not end.
  public static let noDeadlock = ModelProperty(
    "NoDeadlock", .always, "true", about: "every state has a next step")
}
