import NocturneClusterModel
import NocturneModelChecking
import NocturneTemporalLogic

/// The model checker's searches, compiled for the type of one model.
///
/// The initialiser is inlinable so that the model's own module specialises them. Unspecialised,
/// they are four times slower; `.ci/long instructions` guards against that.
@usableFromInline
struct ModelSearchFunctions {
  @usableFromInline let model: any CompiledModel
  @usableFromInline let explore:
    ([StateProperty], ModelCheckRequest) throws(ExplorationError) -> Exploration
  @usableFromInline var checkTemporal:
    ([TemporalProperty], SearchOptions) throws(ExplorationError) -> Exploration

  @inlinable
  init(_ model: some CompiledModel) {
    self.model = model
    let checker = ModelChecker(model)
    explore = { properties, request throws(ExplorationError) in
      var options = request.options
      options.checksDeadlock = !model.mayTerminate
      switch request.search {
      case .bfs:
        if request.resumes, let store = options.checkpoints?.store {
          return try checker.resume(from: store, properties, options)
        }
        return try checker.explore(properties, options)
      case .random: return try checker.walk(request.walks, properties, options)
      }
    }
    checkTemporal = { properties, options throws(ExplorationError) in
      try checker.checkTemporal(properties, stuttering: .everywhere, options)
    }
  }

  /// Searches that are compiled only twice: once for all clusters, and once for all other models.
  @inline(never)
  static func makeTypeErased(_ model: any CompiledModel) -> Self {
    guard let cluster = model as? ClusterSystem else { return Self(AnyModel(model)) }
    var searches = Self(cluster)
    searches.checkTemporal = { properties, options throws(ExplorationError) in
      try cluster.checkLiveness(properties, options.limits)
    }
    return searches
  }
}
