import NocturneClusterModel
import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import NocturneScenarios

/// A compiled model, registered for `nocturne check`.
public struct ModelEntry: RegistryEntry {
  public let name: String
  /// A one-sentence description, without a full stop.
  public let about: String
  /// How messages are delivered: `set`, `bag` or `fifo`; nil if there are none.
  package let network: String?
  /// The size parameters, such as the number of processes.
  package let bounds: [ModelBound]
  /// The first variant is the default.
  package let variants: [ModelVariant]
  /// The properties, instantiated for the default bounds.
  package let properties: [ModelProperty]
  /// The supported reductions, as `--reduce` names them.
  package let reductions: [String]
  package let engine: ModelCheckResult.CheckedModelKind
  package let run: @Sendable (ModelCheckRequest) throws(ModelCheckError) -> ModelCheckResult
  /// Starts an interactive walk, given a variant's name and ``ModelCheckRequest/bounds``.
  package let walk:
    @Sendable (_ variant: String, _ bounds: [Int]) throws(ModelCheckError) -> any SteppableModel

  /// Registers a model.
  ///
  /// `make` builds the model from a variant's name and the values of all bounds, in order.
  ///
  /// - Precondition: There is at least one variant.
  package init<Model: CompiledModel>(
    _ name: String, about: String, network: String? = nil, bounds: [ModelBound],
    variants: [ModelVariant], engine: SearchSpecialisation<Model> = .shared,
    make: @escaping @Sendable (_ variant: String, _ bounds: [Int]) -> Model
  ) {
    self.name = name
    self.about = about
    self.network = network
    self.bounds = bounds
    self.variants = variants
    let sample = make(variants[0].name, bounds.map(\.defaultValue))
    properties = sample.properties + (sample.mayTerminate ? [] : [.noDeadlock])
    reductions = (sample.compound == nil ? [] : ["por"]) + (sample.hasSymmetry ? ["symmetry"] : [])
    self.engine = sample is ClusterSystem ? .cluster : .compiled
    walk = { ModelStepper(make($0, $1)) }
    run = { request throws(ModelCheckError) in
      let model = make(request.variant, request.bounds)
      let named = zip(bounds, request.bounds).map { ($0.0.name, $0.1) }
      var run = ModelCheckRunner(engine.searches(model), request)
      do throws(ExplorationError) {
        return try run.checkProperties(name, network: network, named)
      } catch { throw .engine(error) }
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
    package static var shared: Self { Self { .makeTypeErased($0) } }

    /// An engine specialised for this model, for benchmarks. It takes half a minute more to
    /// compile, and saves some nanoseconds a step.
    @inlinable
    public static var specialised: Self { Self { ModelSearchFunctions($0) } }
  }
}

/// A size parameter of a model, which `--bounds` can set.
package struct ModelBound: Hashable, Sendable {
  package let name: String
  /// A short description for `nocturne list`.
  package let about: String
  package let range: ClosedRange<Int>
  package let defaultValue: Int

  package init(_ name: String, _ range: ClosedRange<Int>, defaultValue: Int, about: String) {
    self.name = name
    self.range = range
    self.defaultValue = defaultValue
    self.about = about
  }
}

/// A variant of a model, with the properties that it is expected to violate.
package struct ModelVariant: Hashable, Sendable {
  package let name: String
  /// A one-sentence description, without a full stop.
  package let about: String
  /// The model's other properties are expected to hold.
  package let violates: [String]

  package init(_ name: String, about: String, violates: [String] = []) {
    self.name = name
    self.about = about
    self.violates = violates
  }
}

/// The settings for one check of a model.
public struct ModelCheckRequest: Sendable {
  /// The search order.
  public enum Search: String, CaseIterable, Sendable {
    /// Breadth first, and random walks.
    case bfs, random
  }

  /// The use of the set search for a scenario's safety properties.
  package enum SetSearchUse: Sendable { case never, ifLarge, always }

  package var usesSets = SetSearchUse.never
  /// The properties that are expected to fail. A set search may stop at another one first.
  public var expectedViolations: [String] = []
  /// Whether a set search must not try more duplicates than the budget has.
  public var keepsToDuplicateBudget = false
  /// Set if one single search is a set search.
  var setDelivery: SetDelivery?
  public var variant: String
  /// The values of `ModelEntry.bounds`, in order.
  public var bounds: [Int]
  /// The names of the properties to check.
  public var properties: [String]
  public var search = Search.bfs
  /// The seed, number and length of the walks in a random search.
  public var walks: RandomWalks
  /// The walks of a random search; nil for any other.
  package var randomWalks: RandomWalks? { search == .random ? walks : nil }
  /// Whether the search resumes from the checkpoint store in the options.
  public var resumes = false
  /// Whether a safety violation in a scenario answers the request, so that no long search follows.
  public var skipsLivenessAfterViolation = false
  /// Called at the start of each search of nodes. One check can have several.
  package var makeGrowthWatcher: (@Sendable () -> GrowthWatcher)?
  /// False if the host of the nodes tests the merged states.
  var testsMergedStates = true
  /// Whether the set search takes over if this search grows large.
  var isPreliminary = false
  /// Calls its argument, which makes a search that starts no thread.
  package var onOneThread: @Sendable (() -> Void) -> Void = { $0() }
  /// Limits, reductions and workers.
  public var options = SearchOptions()

  /// Requests a full search that continues after a violation.
  package init(variant: String, bounds: [Int], properties: [String], walks: RandomWalks) {
    self.variant = variant
    self.bounds = bounds
    self.properties = properties
    self.walks = walks
    options.stopsAtViolation = false
    options.usesSymmetry = false
  }
}

extension ModelProperty {
  /// Deadlock freedom: every state has a next step. It applies to models whose runs must not end.
  package static let noDeadlock = ModelProperty(
    "NoDeadlock", .always, "true", about: "every state has a next step")
}
