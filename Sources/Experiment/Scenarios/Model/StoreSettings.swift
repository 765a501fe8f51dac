import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// A store's write latency, and its protection against corrupt records.
public struct StoreSettings: Hashable, Sendable {
  /// The time from the write to its acknowledgement.
  public var delay = Delay.none
  /// For files, the time of a change that is no sync; nil for ``usedWriteDelay``'s default.
  public var writeDelay: Delay?
  /// For files, the bytes that they may take; nil for 1 TiB.
  public var size: Int?
  public var hasChecksums = true

  /// By default, a change of the page cache takes 5 µs, but no longer than a typical sync.
  package var usedWriteDelay: Sampler {
    writeDelay?.sampler ?? .constantDelay(Ticks(min(delay.sampler.quantile(at: .max / 2), 5)))
  }

  package var profile: StoreProfile {
    var profile = StoreProfile(delay: delay.sampler, hasChecksums: hasChecksums)
    profile.writeDelay = usedWriteDelay
    profile.size = size
    return profile
  }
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
    .about("The time from a write to its acknowledgement. For `files`, it is that of a sync.")
    Field("writeDelay", \.settings.writeDelay, .delay, ifNil: "5 us, or 'delay' if that is less")
      .about("Only for `files`: the time of a change that stays in the page cache.")
    Field(
      "size", \.settings.size, .byteSizeInRange(4_096...(1 << 44), "4 KiB to 16 TiB"),
      ifNil: "1 TiB"
    )
    .about("Only for `files`: the size of each node's disk.")
    Field("checksums", \.settings.hasChecksums, .boolean)
      .about(
        "Whether a restart drops corrupt records. Without checksums the node gets whatever",
        "they decode to.")
    Field("faults", \.faults, .list(of: fault)).about("The store's faults.")
  } check: { store, section in
    guard section.context.path.last != SystemSchema.fileStore else { return }
    section.reject([\.settings.writeDelay, \.settings.size], "outside the store 'files'")
    guard let fault = store.faults.first(where: \.kind.needsFiles) else { return }
    section.report(
      .conflictingFields, at: \.faults, "only files can have the fault '\(fault.kind.rawValue)'",
      hint: "write it under 'stores.files', or let the writes of this store fail with 'unavailable'"
    )
  }

  private static let fault = FieldType.mapping(
    "a store fault", StoreFault(.delay, of: StoreID(0), at: [])
  ) {
    Field("kind", \.kind, .enumKeyword("store fault"), .required)
      .about(
        "The failure mode. 'ackBeforeDurable', 'truncateTail', 'rollback' and 'bitRot' make",
        "the nodes Byzantine, unless the system tolerates only crashes. 'unavailable' fails a",
        "write; 'falseFailure' reports it as failed, but stores it. With 'lostAck', the first",
        "few writes that are pending at a crash survive it. Only for files, 'full' leaves no free",
        "space, and 'unreadable' fails a read.")
    Field("nodes", \.nodes, .nodes, .text("all"))
      .about("The affected nodes. Those without this store are ignored.")
    Field("from", \.from, .duration).about("The start time.")
    Field("until", \.until, .durationOrNever).about("The end time.")
    Field("chance", \.chance, .probability)
      .about(
        "The chance per write or read; per crash for 'lostAck', 'torn', 'truncateTail' and 'rollback'."
      )
    Field("by", \.by, .duration)
      .about(
        "The extra time until a write is durable ('delay', 'ackBeforeDurable'), or the",
        "length of history that a crash loses ('truncateTail', 'rollback').")
  } check: { fault, section in
    section.checkInterval(\.from, \.until)
    if ![.delay, .ackBeforeDurable, .truncateTail, .rollback].contains(fault.kind) {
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
