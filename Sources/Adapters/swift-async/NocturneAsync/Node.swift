/// A node's interface to the simulation. Any task and any thread may use it.
///
/// Clocks, random numbers, sockets and files need no such interface: use them as always.
public final class Node<Message: Codable & Sendable, Fact: Codable & Sendable>: Sendable {
  /// The messages and requests, in the order of their arrival. Each goes to one reader.
  public let inputs: AsyncStream<Input<Message>>

  let mailbox: Mailbox
  private let hasCases: Bool
  /// The labels of each fact's values, in their order.
  private let factFields: [String: [String]]

  var start: Mailbox.Start { mailbox.start }

  init(_ channel: Channel) {
    let (inputs, queue) = AsyncStream.makeStream(of: Input<Message>.self)
    let hasCases: Bool = Cases(of: Message.self) != nil
    self.inputs = inputs
    self.hasCases = hasCases
    factFields = Dictionary(uniqueKeysWithValues: Cases(of: Fact.self)?.fields ?? [])
    mailbox = Mailbox(channel) { kind, decoder in
      if kind == "request" { queue.yield(.request(try Request(from: decoder))) }
      guard kind == "message" else { return }
      let fields = try decoder.container(keyedBy: Mailbox.Line.Key.self)
      let name: String = try fields.decode(String.self, forKey: .type)
      let message: Message =
        hasCases
        ? try Message(from: CaseDecoder(name: name, values: fields.superDecoder(forKey: .body)))
        : try fields.decode(Message.self, forKey: .body)
      queue.yield(.message(message, from: try fields.decode(Int.self, forKey: .from)))
    }
  }

  // MARK: The cluster

  /// This node's number. The replicas have those from 0 to n - 1.
  public var me: Int { start.me }
  /// The number of replicas.
  public var n: Int { start.n }
  /// The number of replicas that may fail.
  public var f: Int { start.f }
  /// The number of votes that makes a decision.
  public var quorum: Int { start.quorum }
  /// The other replicas.
  public var others: [Int] { (0..<n).filter { $0 != me } }
  /// The host names of the replicas, and then those of the clients that run a program.
  public var hosts: [String] { start.hosts ?? (0..<n).map { "replica\($0)" } }

  /// The value of a parameter that was declared with `true` or `false`.
  public func flag(_ name: String) -> Bool {
    guard case .flag(let flag) = start.parameters[name] else {
      panic("the system has no flag '\(name)' among its parameters")
    }
    return flag
  }

  /// The value of a parameter that was declared with a number.
  public func number(_ name: String) -> Int {
    guard case .number(let number) = start.parameters[name] else {
      panic("the system has no number or duration '\(name)' among its parameters")
    }
    return number
  }

  /// The value of a parameter that was declared with a duration.
  public func duration(_ name: String) -> Duration { .microseconds(number(name)) }

  // MARK: Messages

  /// Sends a message to a replica. The round is for traces, and for a scenario's `rounds:`.
  public func send(_ message: Message, to replica: Int, round: Int = 0) {
    send(message, toAll: "\(replica)", round)
  }

  /// Sends a message to all other replicas.
  public func broadcast(_ message: Message, round: Int = 0) {
    if !others.isEmpty { send(message, toAll: "\(others)", round) }
  }

  private func send(_ message: Message, toAll receivers: String, _ round: Int) {
    let text: Text = Text(message)
    let (name, body) = hasCases ? text.members[0] : (Cases.wholeValue, text)
    mailbox.channel.add(effect: "send", [receivers, Text.quoted(name), body.json, "\(round)"])
  }

  /// Answers a client. A write has no result.
  public func reply(to request: Request, with result: some Encodable = nil as Int?) {
    let values: [String] = ["\(request.client)", "\(request.number)", Text.of(result)]
    mailbox.channel.add(effect: "reply", values)
  }

  /// Answers with an error. Only clients with `once` use that.
  ///
  /// - Parameter isCertain: Whether the request will never take effect.
  public func fail(_ request: Request, isCertain: Bool = false) {
    let outcome: String = Text.quoted(isCertain ? "failed" : "unknown")
    mailbox.channel.add(effect: "fail", ["\(request.client)", "\(request.number)", outcome])
  }

  // MARK: Facts

  /// Tells the properties what has happened. Its values are integers, flags or strings.
  public func emit(_ fact: Fact) { report(fact, as: "fact") }

  /// Ends a fact that is revocable or durable.
  public func retract(_ fact: Fact) { report(fact, as: "retract") }

  private func report(_ fact: Fact, as effect: String) {
    let (name, body) = Text(fact).members[0]
    let values: [String] = (factFields[name] ?? []).map { field in
      body.members.first { $0.key == field }?.value.json ?? "null"
    }
    mailbox.channel.add(effect: effect, [Text.quoted(name)] + values)
  }

  // MARK: Stores

  /// Appends a record to a store, and waits until it is durable.
  ///
  /// - Returns: A ticket for ``truncate(_:through:)``.
  @discardableResult
  public func persist(_ record: some Encodable, to store: String) async throws(StoreError) -> Int {
    try await mailbox.write(Text.of(record), to: store)
  }

  /// Deletes a store's records up to and including that of a write since the last start.
  public func truncate(_ store: String, through ticket: Int) {
    mailbox.channel.add(effect: "truncate", [Text.quoted(store), "\(ticket)"])
  }

  /// The records that have survived the last crash, oldest first.
  public func durable<Record: Decodable>(_: Record.Type, in store: String) throws -> [Record] {
    try mailbox.records(in: store)
  }

  // MARK: Signatures

  /// Signs a value as this replica. The tag keeps one kind of value from passing for another.
  public func sign(_ value: some Encodable, tag: String) -> String {
    Self.signature(of: value, tag, by: me)
  }

  /// Whether that replica has signed this value with this tag.
  public func verify(_ signature: String, of value: some Encodable, tag: String, by signer: Int)
    -> Bool
  {
    signature == Self.signature(of: value, tag, by: signer)
  }

  /// An ideal signature, as the wire protocol has it. The hash is FNV-1a.
  private static func signature(of value: some Encodable, _ tag: String, by signer: Int) -> String {
    let text: String = "\(signer) \(Text.quoted(tag)) \(Text.of(value))"
    let hash: UInt64 = text.utf8.reduce(0xCBF2_9CE4_8422_2325) {
      ($0 ^ UInt64($1)) &* 0x100_0000_01B3
    }
    let digits: String = String(hash, radix: 16)
    return "sig:" + String(repeating: "0", count: 16 - digits.count) + digits
  }
}
