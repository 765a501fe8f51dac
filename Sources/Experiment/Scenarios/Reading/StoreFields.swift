import Determinism
import Faults
import Machine

/// Declares and parses the fields of `stores:`.
enum StoreFields {
  private static let faults = Field(
    "faults", FieldType.list(of: StoreFaultFields.kind), "[]", "The store's faults.")
  private static let checksums = Field(
    "checksums", FieldType<Bool>.boolean, "true",
    "Whether a restart drops corrupt records. Without checksums the node gets whatever they decode to."
  )

  private static func makeStoreFieldType(_ defaultValue: String) -> FieldType<StoreSettings> {
    let delay = Field(
      "delay", FieldType<Delay>.delay, defaultValue, "The time from a write to its acknowledgement."
    )
    return FieldType<StoreSettings>.mappingWithFields("a store", [delay, checksums, faults]) {
      StoreSettings(delay: $0[delay], faults: $0[faults], hasChecksums: $0[checksums])
    }
  }

  /// Parses the settings of all the system's stores. Omitted stores get their defaults.
  static let stores = FieldType<[Named<StoreSettings>]>(
    shape: .map(key: "the system's stores", value: makeStoreFieldType("the store's").shape),
    read: { node, context in
      let fields = context.system.stores.map {
        Field($0.name, makeStoreFieldType($0.delay), "{}", "A store.")
      }
      guard
        let reader = MappingReader(
          node, name: "the system '\(context.system.name)'", fields: fields, context: context,
          noun: "store", code: .unknownStore)
      else { return nil }
      let stores = fields.enumerated().map { position, field in
        var settings = reader[field]
        for index in settings.faults.indices {
          settings.faults[index].store = StoreID(UInt8(clamping: position))
        }
        return Named(field.name, settings)
      }
      reader.finishAndRecordSettings()
      return stores
    },
    write: { _ in nil })
}

/// The fields of one fault of a store.
enum StoreFaultFields {
  private static let fault = Field(
    "kind", FieldType<StoreFault.Kind>.enumKeyword("store fault"),
    absent: .required(placeholder: .delay),
    "The failure mode. 'ackBeforeDurable', 'truncateTail', 'rollback' and 'bitRot' make "
      + "the nodes Byzantine, unless the system tolerates only crashes.")
  private static let nodes = Field(
    "nodes", FieldType<NodeSet>.nodes, "all",
    "The affected nodes. Those without this store are ignored.")
  private static let from = Field("from", FieldType<Ticks>.duration, "0 ms", "The start time.")
  private static let until = Field(
    "until", FieldType<Ticks>.durationOrNever, "never", "The end time.")
  private static let chance = Field(
    "chance", FieldType<Probability>.probability, "100 %",
    "The chance per write; per crash for 'torn', 'truncateTail' and 'rollback'.")
  private static let by = Field(
    "by", FieldType<Ticks>.duration, "0 ms",
    "The extra time until a write is durable ('delay', 'ackBeforeDurable'), or the length"
      + " of history that a crash loses ('truncateTail', 'rollback').")

  static let kind = FieldType<StoreFault>.mappingWithFields(
    "a store fault", [fault, nodes, from, until, chance, by]
  ) { reader in
    let (start, end) = reader.readInterval(from, until)
    let kind = reader[fault]
    if [.unavailable, .torn, .bitRot].contains(kind) {
      reader.rejectIfSet([by], "with 'kind: \(kind.rawValue)'")
    }
    var storeFault = StoreFault(
      kind, of: StoreID(0), at: reader[nodes], from: start, until: end,
      chance: reader[chance], by: reader[by])
    storeFault.isInByzantineSystem = reader.context.system.faultModel == .byzantine
    return storeFault
  }
}

extension MappingReader {
  /// Reads a time interval. Reports an error unless it ends after it begins.
  func readInterval(_ from: Field<Ticks>, _ until: Field<Ticks>) -> (from: Ticks, until: Ticks) {
    let start = self[from]
    let end = self[until]
    if end <= start {
      context.report(
        .timesInverted, location(of: until),
        "'\(until.name)' (\(durationText(end))) is not after "
          + "'\(from.name)' (\(durationText(start)))",
        hint: "times count from the start of the run")
    }
    return (start, end)
  }
}
