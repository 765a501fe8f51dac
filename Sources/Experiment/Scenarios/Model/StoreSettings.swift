import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// A store's write latency, and its protection against corrupt records.
public struct StoreSettings: Hashable, Sendable {
  /// The time from the write to its acknowledgement.
  public var delay = Delay.none
  public var hasChecksums = true
}

/// An entry of `stores:`.
struct StoreEntry: Equatable, Sendable {
  var settings = StoreSettings()
  var faults: [StoreFault] = []

  /// Accepts the settings of all the system's stores. Omitted stores get their defaults.
  static let all = FieldType<[Named<Self>]>.declared("store", .unknownStore, each: type, Self()) {
    $0.stores.map { Named($0.name, "{}") }
  }

  private static let type = FieldType.mapping("a store", Self()) {
    Field("delay", \.settings.delay, .delay, .text("the store's")) { context in
      let store = context.system.stores.first { $0.name == context.path.dropLast().last }
      return store.map { context.parseDefaultValue(.delay, $0.delay) } ?? .none
    }
    .about("The time from a write to its acknowledgement.")
    Field("checksums", \.settings.hasChecksums, .boolean)
      .about(
        "Whether a restart drops corrupt records. Without checksums the node gets whatever",
        "they decode to.")
    Field("faults", \.faults, .list(of: fault)).about("The store's faults.")
  }

  private static let fault = FieldType.mapping(
    "a store fault", StoreFault(.delay, of: StoreID(0), at: [])
  ) {
    Field("kind", \.kind, .enumKeyword("store fault"), .required)
      .about(
        "The failure mode. 'ackBeforeDurable', 'truncateTail', 'rollback' and 'bitRot' make",
        "the nodes Byzantine, unless the system tolerates only crashes. 'unavailable' fails a",
        "write; 'falseFailure' reports it as failed, but stores it. With 'lostAck', the first",
        "few writes that are pending at a crash survive it.")
    Field("nodes", \.nodes, .nodes, .text("all"))
      .about("The affected nodes. Those without this store are ignored.")
    Field("from", \.from, .duration).about("The start time.")
    Field("until", \.until, .durationOrNever).about("The end time.")
    Field("chance", \.chance, .probability)
      .about(
        "The chance per write; per crash for 'lostAck', 'torn', 'truncateTail' and 'rollback'.")
    Field("by", \.by, .duration)
      .about(
        "The extra time until a write is durable ('delay', 'ackBeforeDurable'), or the",
        "length of history that a crash loses ('truncateTail', 'rollback').")
  } check: { fault, section in
    section.checkInterval(\.from, \.until)
    if [.unavailable, .falseFailure, .lostAck, .torn, .bitRot].contains(fault.kind) {
      section.reject([\.by], "with 'kind: \(fault.kind.rawValue)'")
    }
  }
}

extension StoreFault {
  init(_ fault: Fault, in model: FaultModel) {
    guard case .store(let kind, let store, let chance, let by) = fault.effect else {
      preconditionFailure()
    }
    self.init(
      kind, of: store, at: fault.nodes, from: fault.from, until: fault.until, chance: chance, by: by
    )
    isInByzantineSystem = model.isByzantine
  }
}

extension Scenario {
  /// The faults of the store with this name.
  package func faults(ofStore name: String) -> [StoreFault] {
    self[field: "stores"].map { StoreFault($0, in: faultModel) }
      .filter { stores[Int($0.store.index)].name == name }
  }

  /// The field `stores:`. Store IDs follow the order of the system's schema.
  var storeEntries: [Named<StoreEntry>] {
    get {
      stores.map {
        Named($0.name, StoreEntry(settings: $0.value, faults: faults(ofStore: $0.name)))
      }
    }
    set {
      stores = newValue.map { Named($0.name, $0.value.settings) }
      self[field: "stores"] = newValue.enumerated().flatMap { index, entry in
        entry.value.faults.map {
          Fault(
            .store($0.kind, of: StoreID(UInt8(clamping: index)), chance: $0.chance, by: $0.by),
            of: $0.nodes, from: $0.from, until: $0.until)
        }
      }
    }
  }
}
