import NocturneKit
import Synchronization

/// The child's first line, which declares its system.
final class Hello: Sendable {
  /// The generic clients that the child asks for.
  struct Clients {
    enum Model: String, CaseIterable { case register, kv, own }

    let model: Model
    let operations: [String]
    /// The first state of the child's own model.
    let initial: Payload
    /// The default of the parameter `askAll`.
    let asksAll: Bool
    /// Whether each attempt is a request of its own; see ``AttemptingClient``.
    let sendsOnce: Bool
  }

  /// The fields of a hello. ``Declarations`` reads those from `implements` on.
  enum Key: String, CaseIterable {
    case nocturne, release, name, application, about, faultModel, messages, timers
    case stores, facts, parameters, clients, connections, `operator`, files
    case resigns, program, seeded, implements, properties, mutants, costs
    case counters, gauges, stages, phases, deadline, tuning, spec
    case notation, assumes, unordered
  }

  private enum ApplicationKey: String, CaseIterable {
    case nocturne, release, application, facts, properties, mutants, unordered
  }

  static let version: UInt64 = 1
  /// The kind of program whose nodes run on the kernel for Linux programs.
  static let kernelProgram: String = "linux"
  /// A label is one byte, and Nocturne adds a few names of its own.
  private static let maxNames = 250
  private static let clientMessages = ["REQUEST", "REPLY"]
  private static let clientParameters = [
    "retry", "retryLimit", "askAll", "congestionControl", "keys",
  ]

  let name: String
  let about: String
  /// Whether the child is a ledger's application, and has no nodes.
  let isApplication: Bool
  /// Whether the application may see an order that depends on the seed of its process's hashes.
  let isUnordered: Bool
  let faultModel: FaultModel
  /// The child's own names. The clients' names follow them in the labels.
  let messages: [String]
  let timers: [String]
  /// Whether the labels of the connection events follow the clients' messages.
  let hasConnections: Bool
  let operatorRequests: [OperatorRequest.Kind]
  /// The child's own stores. The store of the files follows them.
  let stores: [String]
  let hasFiles: Bool
  /// Whether the child takes the input `resign`.
  let resigns: Bool
  /// Whether each node is a process that runs until it is idle. The names of the sockets then
  /// stand at the end of `messages` and `timers`.
  let isProgram: Bool
  let needsKernel: Bool
  /// Whether a run's `start` has a seed, even if the nodes are no programs.
  let isSeeded: Bool
  let facts: [Proposition]
  let parameters: [SystemSchema.Parameter]
  let clients: Clients?
  let messageLabels: [String]
  let declared: Declarations

  var fileStore: StoreID { StoreID(UInt8(stores.count)) }
  var storeLabels: [String] { hasFiles ? stores + [SystemSchema.fileStore] : stores }

  /// Only a program has it.
  var launchTimer: External.Timer { .node(label: UInt8(timers.count - 2), key: 0) }

  func isStop(_ request: OperatorRequest) -> Bool {
    isProgram && request.kind == operatorRequests.count - 1
  }

  private static let registered = Mutex<Hello?>(nil)

  /// The hello of this process's system. `Labelled` is static, so there can be only one.
  static var current: Hello {
    guard let hello = registered.withLock(\.self) else {
      preconditionFailure("no child has started")
    }
    return hello
  }

  func makeCurrent() { Self.registered.withLock { $0 = self } }

  init(_ line: [UInt8]) throws(WireError) {
    let json = try Self.readVersion(line)
    isApplication = json["application"] != nil
    if isApplication {
      _ = try json.fields("an application's hello", ApplicationKey.self)
    }
    let field = try json.fields("the hello", Key.self)
    isUnordered = try field[.unordered]?.flag() ?? false
    if !isApplication, let flag = field[.unordered] {
      throw flag.error("only an application has \"unordered\"")
    }
    let nameField = field[.application] ?? field[.name] ?? json
    name = try nameField.string("the system's name")
    guard !name.isEmpty,
      name.utf8.allSatisfy({ $0.isDigit || $0 == 0x2D || (0x61...0x7A).contains($0) })
    else {
      throw nameField.error("a system's name has lower-case letters, digits and dashes")
    }
    about = try field[.about]?.string("\"about\"") ?? "Nodes in a child process"
    let model = try field[.faultModel]?.word("the fault model", among: ["byzantine", "crash"])
    faultModel = model == 1 ? .crash : .byzantine
    clients = try field[.clients].map(Self.readClients)
    let hasClients = clients != nil
    hasConnections = try field[.connections]?.flag() ?? false
    let added =
      (hasClients ? Self.clientMessages : [])
      + (hasConnections ? ConnectionEvent.allCases.map { "\($0)" } : [])
    isProgram =
      try field[.program]?.word(
        "the kind of program", among: ["spawned", "forked", Self.kernelProgram]) != nil
    needsKernel = field[.program]?.stringValue == Self.kernelProgram
    isSeeded = try field[.seeded]?.flag() ?? false
    let (packets, resend) =
      isProgram ? (Packet.labels, [NodeRole.timerName, StreamEnd.timerName]) : ([], [])
    messages = try Self.readNames(field[.messages], taken: added + packets) + packets
    messageLabels = messages + added
    let addedTimers =
      (hasClients ? ClientTimer.labels : []) + [External.Timer.retryWriteName]
      + (isProgram ? [External.Timer.taskPauseName, ProgramRole.stopRequest] : [])
    timers = try Self.readNames(field[.timers], taken: addedTimers + resend) + resend
    operatorRequests =
      try Self.readEach(field[.operator], taken: timers + addedTimers, Self.readRequest)
      + (isProgram ? [.init(ProgramRole.stopRequest, namesMember: true)] : [])
    hasFiles = try field[.files]?.flag() ?? false
    resigns = try field[.resigns]?.flag() ?? false
    stores = try Self.readNames(field[.stores], taken: hasFiles ? [SystemSchema.fileStore] : [])
    facts = try Self.readEach(
      field[.facts], taken: External.Fact.ownNames + ["healed"], Self.readFact)
    parameters = try Self.readEach(
      field[.parameters],
      taken: (hasClients ? Self.clientParameters : []) + (hasFiles ? [SystemSchema.powerLoss] : []),
      Self.readParameter)
    declared = try Declarations(field, facts: facts, clients: clients)
    try checkCombinations(json)
  }

  /// Parses a hello of this version of the protocol.
  private static func readVersion(_ line: [UInt8]) throws(WireError) -> JSON {
    let json: JSON
    do { json = try JSON(parsing: line) } catch {
      throw WireError(
        message: error.message, range: error.range,
        hint: "print nothing to standard output before the hello")
    }
    guard let version = json.members.first(where: { $0.key.isString("nocturne") })?.value else {
      throw json.error("the first line must be a hello, with the field \"nocturne\"")
    }
    guard version.number == Self.version else {
      let release = (try? json["release"]?.string("")).map { "Nocturne \($0)" }
      throw version.error(
        "this program speaks only version \(Self.version) of the wire protocol",
        hint: release.map { "the adapter is from \($0); use that version, or " + AdapterAge.remedy }
      )
    }
    if let release = json["release"] {
      _ = try release.string("\"release\"")
    } else {
      AdapterAge.noteHelloWithoutRelease()
    }
    return json
  }

  private func checkCombinations(_ json: JSON) throws(WireError) {
    if messages.count > Self.maxNames || timers.count + operatorRequests.count > Self.maxNames {
      throw json.error("there are more than \(Self.maxNames) messages, or timers and requests")
    }
    if clients?.sendsOnce == true, !isProgram || faultModel.isByzantine || clients?.asksAll == true
    {
      throw json.error("\"once\" needs a program that tolerates only crashes, without \"askAll\"")
    }
    if declared.settings.contains(.tasks), !isProgram {
      throw json.error("only a program can implement \"tasks\"")
    }
    if isProgram, hasConnections || resigns || declared.spec?.stateVariables.isEmpty == false {
      throw json.error(
        "a program cannot have \"connections\", \"resigns\", or a module's variable without a fact")
    }
  }

  /// Reads a list of named declarations. `read` returns a declaration and its name.
  static func readEach<Item>(
    _ list: JSON?, taken: [String] = [],
    _ read: (JSON) throws(WireError) -> (name: JSON, item: Item)
  ) throws(WireError) -> [Item] {
    var names = [String]()
    var items = [Item]()
    for element in try list?.list("this field") ?? [] {
      let (place, item) = try read(element)
      let name = try place.identifier()
      guard !taken.contains(name) else {
        throw place.error("Nocturne uses the name '\(name)' itself", hint: "choose another name")
      }
      guard !names.contains(name) else { throw place.error("the name '\(name)' stands twice") }
      guard names.count < maxNames else {
        throw place.error("there are more than \(maxNames) names")
      }
      names.append(name)
      items.append(item)
    }
    return items
  }

  static func readNames(_ list: JSON?, taken: [String] = []) throws(WireError) -> [String] {
    try readEach(list, taken: taken) { name throws(WireError) in (name, try name.identifier()) }
  }

  private static func readRequest(_ json: JSON) throws(WireError) -> (JSON, OperatorRequest.Kind) {
    enum Key: String, CaseIterable { case name, member }
    let field = try json.fields("an operator's request", Key.self)
    let name = field[.name] ?? json
    return (name, .init(try name.identifier(), namesMember: try field[.member]?.flag() ?? false))
  }

  private static func readFact(_ json: JSON) throws(WireError) -> (JSON, Proposition) {
    enum Key: String, CaseIterable { case name, fields, lifetime }
    let field = try json.fields("a fact", Key.self)
    let name = field[.name] ?? json
    let names = try readNames(field[.fields])
    guard names.count <= FactValues.maxCount else {
      throw json.error("a fact has at most \(FactValues.maxCount) fields")
    }
    let lifetimes: [Proposition.Lifetime] = [.latched, .pulsed, .revocable, .durable]
    let lifetime = try field[.lifetime]?.word("the lifetime", among: lifetimes.map(\.rawValue)) ?? 0
    return (
      name,
      Proposition(
        try name.identifier(), names.map { .init($0, .value) },
        "A correct node has emitted this fact.", lifetime: lifetimes[lifetime])
    )
  }

  private static func readParameter(_ json: JSON) throws(WireError) -> (
    JSON, SystemSchema.Parameter
  ) {
    enum Key: String, CaseIterable { case name, type, `default`, about }
    let field = try json.fields("a parameter", Key.self)
    guard let name = field[.name], let type = field[.type], let value = field[.default] else {
      throw json.error("a parameter needs \"name\", \"type\" and \"default\"")
    }
    let (kind, text): (ParameterKind, String)
    if type.isList {
      let words = try readNames(type)
      kind = .word(words)
      text = "'\(words[try value.word("the default", among: words)])'"
    } else {
      switch try type.word("the type", among: ["boolean", "integer", "duration"]) {
      case 0:
        guard value.boolean != nil else { throw value.error("the default must be true or false") }
        kind = .boolean
        text = value.text
      case 1:
        kind = .count(0...Int(JSON.maxInteger))
        text = "\(try value.integer("the default"))"
      default:
        kind = .duration
        text = Ticks(try value.integer("the default")).description
      }
    }
    let about = try field[.about]?.string("\"about\"") ?? ""
    return (name, .init(try name.identifier(), kind, text, about: about))
  }

  private static func readClients(_ json: JSON) throws(WireError) -> Clients {
    enum Key: String, CaseIterable { case model, operations, initial, askAll, once }
    let field = try json.fields("\"clients\"", Key.self)
    let asksAll = try field[.askAll]?.flag() ?? false
    let once = try field[.once]?.flag() ?? false
    let models = Clients.Model.allCases
    let model = models[try (field[.model] ?? json).word("the model", among: models.map(\.rawValue))]
    guard model == .own else {
      if let extra = field[.operations] ?? field[.initial] {
        throw extra.error("only the model \"own\" has this field")
      }
      return Clients(
        model: model, operations: ["read", "write", "cas"], initial: .null, asksAll: asksAll,
        sendsOnce: once)
    }
    let operations = try readNames(field[.operations])
    guard !operations.isEmpty else { throw json.error("the model \"own\" needs \"operations\"") }
    return Clients(
      model: model, operations: operations, initial: field[.initial].map(Payload.init) ?? .null,
      asksAll: asksAll, sendsOnce: once)
  }
}

extension JSON {
  /// Reads a name that scenarios and formulas can use.
  func identifier() throws(WireError) -> String {
    func isLetter(_ byte: UInt8) -> Bool { (0x61...0x7A).contains(byte | 0x20) }
    let name = try string("a name")
    guard name.utf8.first.map(isLetter) == true,
      name.utf8.allSatisfy({ isLetter($0) || $0.isDigit || $0 == 0x5F })
    else { throw error("a name begins with a letter, and has letters, digits and underscores") }
    return name
  }

  /// Reads an integer, a boolean or a string.
  func factDatum() throws(WireError) -> FactDatum {
    if let boolean { return .number(boolean ? 1 : 0) }
    guard isString else {
      let magnitude = JSON(trusting: bytes.drop { $0 == UInt8(ascii: "-") })
      guard let number = magnitude.number, number <= Self.maxInteger else {
        throw error("a fact's value must be a string, or an integer within ±\(Self.maxInteger)")
      }
      return FactDatum(magnitude.bytes.count < bytes.count ? -Int64(number) : Int64(number))
    }
    let text = try string("a fact's value")
    // Different invalid strings would become equal.
    guard !text.unicodeScalars.contains("\u{FFFD}") else {
      throw error(
        "a fact's string must be valid Unicode, without U+FFFD", hint: "write bytes in hex")
    }
    return .text(text)
  }

  func flag() throws(WireError) -> Bool {
    guard let boolean else { throw error("this must be true or false") }
    return boolean
  }

  /// Returns the index of this string among `words`.
  func word(_ what: String, among words: [String]) throws(WireError) -> Int {
    let word = try string(what)
    guard let index = words.firstIndex(of: word) else {
      throw error(
        "\(what) \(text) is unknown",
        hint: words.isEmpty
          ? "declare it in the hello" : DidYouMean.hint(for: word, among: words, kind: "names"))
    }
    return index
  }
}
