import NocturneKit
import NocturnePBFT

extension SystemEntry {
  /// The system `compute-market`: the marketplace of the RTAIOS paper, repaired or as published.
  package static let computeMarket = SystemEntry(
    Market.schema,
    Blueprint<MarketNode>(
      properties: Market.propertyFile.all, requestTimer: .client(.due),
      behaviours: BehaviourDefinition.market, cluster: Market.makeCluster
    ).withProjection(MarketProjection.self)
  ).reporting(counters: MarketCounter.allCases.map(\.rawValue), gauges: ["price"])
    .withSpec(SpecBinding(shipped: "RtaTask", mapping: TaskMapping.self))
}

extension Market {
  static let propertyFile = PropertyFile<MarketProjection>(
    SourceText(name: "ComputeMarket.properties", bytes: PackageResources.ComputeMarket_properties))

  static var schema: SystemSchema {
    var schema = SystemSchema(
      name: "compute-market",
      about: "RTAIOS MTOR: a market for GPU time, with tunnels, leases, escrow and attestation")
    schema.variants = ["repaired", "published"]
    schema.operators = Flaw.labels
    schema.groups = [
      .init("router", "routers", count: .replicas),
      .init("relay", "relays", count: .parameter("relays")),
      .init("worker", "workers", count: .parameter("workers")),
      .init("client", "clients", count: .clients),
    ]
    // More faulty ones break no invariant, but the deadlines need the capacity of the others.
    let untrusted = FaultModel.Role(byzantine: 1, dead: 1)
    schema.faultModel.others = [Named("relays", untrusted), Named("workers", untrusted)]
    schema.faultModel.clients = .init(byzantine: .all, dead: .all, recovers: false)
    schema.defaults = [Named("n", "1")]
    schema.requestKinds = Realm.labels
    schema.implements = [.lanes, .closedLoad, .think, .deadline]
    schema.stages = ["recovery"]
    schema.parameters = MarketRules.parameters.map(\.declaration)
    schema.operations = [
      .init("work.proof", about: "a worker's zero-knowledge proof for a challenge"),
      .init("work.kem", about: "one operation of the KEM: a key pair, sealing or opening"),
      .init("work.enclave", about: "entering the enclave for a task"),
    ]
    schema.mutants = MarketMutant.all + [.init(PBFTMutant.quorumOffByOne.name, breaks: "Agreement")]
    schema.isPropertyApplicable = { name, parameters, size in
      switch name {
      case "R4": parameters.time("flight") > .zero
      case "FairSlashing": parameters.probability("audit") != .never
      case "Agreement": size.replicas > 1
      default: true
      }
    }
    schema.progressBound = { $0.parameters.duration("deadline") }
    schema.check = MarketValidator.validate
    // With few realms and low limits, a worker can be the wrong one or cost too much.
    schema.tuning.ranges = [("realms", 1...4), ("lowestLimit", 50_000...500_000)]
    schema.tuning.resendTimeouts = ["retry"]
    schema.addPBFT()
    schema.addSignatureCosts([
      ("cmd", "a command to the router"), ("notice", "a router's notice"), ("offer", "an OFFER"),
      ("input", "an INPUT"),
    ])
    return schema
  }
}
