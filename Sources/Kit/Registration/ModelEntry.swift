import ClusterModel
public import ModelChecking
public import Outcomes

/// A model that is part of the program, as `check` knows it.
public struct ModelEntry: Sendable {
  /// Its name.
  public let name: String
  /// What it is, in a sentence without a full stop.
  public let about: String
  /// How messages are delivered: `set`, `bag` or `fifo`; nil if there are none.
  public let network: String?
  /// The numbers that say how large it is.
  public let bounds: [ModelBound]
  /// Its variants. The first is the default.
  public let variants: [ModelVariant]
  /// Its properties, with the formulas for the default bounds.
  public let properties: [ModelProperty]
  /// The reductions that it supports, as `--reduce` names them.
  public let reductions: [String]
  /// Whether it consists of nodes.
  public let isCluster: Bool
  /// Explores it.
  ///
  /// - Throws: What the engine refuses.
  public let run: @Sendable (ModelRequest) throws(ExplorationError) -> CheckRecord
  /// Walks through it, given a variant's name and the values of all bounds.
  public let walk: @Sendable (_ variant: String, _ bounds: [Int]) -> any ModelWalk

  /// Registers a model.
  ///
  /// - Parameters:
  ///   - name: Its name.
  ///   - about: What it is.
  ///   - network: How messages are delivered.
  ///   - bounds: The numbers that set its size.
  ///   - variants: Its variants, at least one.
  ///   - engine: The engine that explores it.
  ///   - make: Builds it from a variant's name and the values of all bounds, in order.
  public init<Model: CompiledModel>(
    _ name: String, about: String, network: String? = nil, bounds: [ModelBound],
    variants: [ModelVariant], engine: Engine<Model> = .common,
    make: @escaping @Sendable (_ variant: String, _ bounds: [Int]) -> Model
  ) {
    (self.name, self.about, self.network) = (name, about, network)
    (self.bounds, self.variants) = (bounds, variants)
    let usual = make(variants[0].name, bounds.map(\.usual))
    properties = usual.properties + (usual.mayEnd ? [] : [.noDeadlock])
    reductions =
      (usual.independence == nil && usual.compound == nil ? [] : ["por"])
      + (usual.hasSymmetry ? ["symmetry"] : [])
    isCluster = usual is ClusterSystem
    walk = { ModelWalker(make($0, $1)) }
    run = { request throws(ExplorationError) in
      let model = make(request.variant, request.bounds)
      let named = zip(bounds, request.bounds).map { ($0.0.name, $0.1) }
      var run = ModelRun(engine.searches(model), request)
      return try run.record(name, network: network, named)
    }
  }
}

extension ModelEntry {
  /// What explores a model.
  public struct Engine<Model: CompiledModel>: Sendable {
    let searches: @Sendable (Model) -> ModelSearches

    @usableFromInline
    init(_ searches: @escaping @Sendable (Model) -> ModelSearches) { self.searches = searches }

    /// One engine that takes every model.
    public static var common: Self { Self { .shared($0) } }

    /// An engine specialised for this model, for benchmarks. It takes half a minute more to
    /// compile, and saves some nanoseconds a step.
    @inlinable
    public static var own: Self { Self { ModelSearches($0) } }
  }
}

/// A number that says how large a model is.
public struct ModelBound: Hashable, Sendable {
  /// Its name, as `--bounds` takes it.
  public let name: String
  /// What it counts.
  public let about: String
  /// The allowed values.
  public let range: ClosedRange<Int>
  /// The default.
  public let usual: Int

  /// A bound.
  public init(_ name: String, _ range: ClosedRange<Int>, usual: Int, about: String) {
    (self.name, self.range, self.usual, self.about) = (name, range, usual, about)
  }
}

/// A variant of a model, with the properties that it is expected to violate.
public struct ModelVariant: Hashable, Sendable {
  /// Its name.
  public let name: String
  /// What it is, in a sentence without a full stop.
  public let about: String
  /// The properties that are violated; all others hold.
  public let violates: [String]

  /// A variant.
  public init(_ name: String, about: String, violates: [String] = []) {
    (self.name, self.about, self.violates) = (name, about, violates)
  }
}

/// The settings for one check of a model.
public struct ModelRequest: Sendable {
  /// The search order.
  public enum Search: String, CaseIterable, Sendable {
    /// Breadth first, depth first, depth first with a limit that grows, and by walks at random.
    case bfs, dfs, iddfs, random
  }

  /// The variant's name.
  public var variant: String
  /// The values of all bounds, in their order.
  public var bounds: [Int]
  /// The properties that are checked, by name.
  public var properties: [String]
  /// The search order.
  public var search = Search.bfs
  /// The walks of a random search.
  public var walks: RandomWalks
  /// Whether the search resumes from the checkpoint store in the options.
  public var resumes = false
  /// Whether the search only reorders and skips the steps of the scenario's schedule.
  public var isAround = false
  /// Whether partial-order reduction uses the system's hints. The search then proves nothing.
  public var usesHints = false
  /// Limits, reductions and workers.
  public var options = SearchOptions()

  /// A request for everything, of a variant and some bounds.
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
