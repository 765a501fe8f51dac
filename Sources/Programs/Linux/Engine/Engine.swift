import NocturneKit

/// The lines to the engine, which keeps the node's time, its network and its files.
final class Engine {
  /// The answer to a call on a file or a socket.
  struct Answer {
    private(set) var value: JSON = JSON(list: [])
    private(set) var error: Errno?
    /// The number of the change of a file for which the caller must wait.
    private(set) var awaitedChange: Int?
    private(set) var followsIOError: Bool = false
    private(set) var news: [JSON] = []
    private(set) var lack: String?

    init(_ line: Bytes) {
      for (key, field) in JSON(trusting: line[...]).members {
        if key.isString("result") { value = field }
        if key.isString("error") { error = Errno(name: field.stringValue ?? "") }
        if key.isString("until") { awaitedChange = field.int }
        if key.isString("followsIOError") { followsIOError = true }
        if key.isString("news") { news = field.parts }
        if key.isString("lacks") { lack = field.stringValue }
      }
    }

    func result() throws(Errno) -> JSON {
      if let error { throw error }
      return value
    }
  }

  let channel: any EngineChannel
  /// The number of the current input.
  var sequenceNumber: Int = 0
  private var effects: [JSON] = []
  /// The calls on sockets that need no answer, and have not been sent.
  private var socketCalls: [JSON] = []
  private(set) var unsentBytes: Int = 0
  private var reportedLacks: Set<String> = []
  private var unreportedLacks: [String] = []

  /// A hash of what the program has logged in this step.
  private var logged: UInt64?

  init(_ channel: any EngineChannel) { self.channel = channel }

  func log(_ bytes: Bytes) {
    channel.log(bytes)
    logged = Fingerprint.hash64(bytes, seed: logged ?? 0)
  }

  func add(effect name: String, _ values: JSON...) {
    effects.append(JSON(list: [JSON(name)] + values))
  }

  func add(effect: JSON) { effects.append(effect) }

  func report(lack: String) {
    if reportedLacks.insert(lack).inserted { unreportedLacks.append(lack) }
  }

  /// The engine takes the lack in a failing step for a possible cause. So only that one is sent.
  func blame(lack: String?) { unreportedLacks = lack.map { [$0] } ?? [] }

  func post(socketCall call: [JSON]) {
    socketCalls.append(JSON(list: call))
    unsentBytes += socketCalls.last?.bytes.count ?? 0
  }

  /// Sends the posted calls, and returns the answer to the last one.
  func askSockets() -> Answer { Answer(send([("sockets", takeSocketCalls())])) }

  func ask(fileCall call: [JSON]) -> Answer {
    Answer(send([("file", JSON(list: call)), ("after", JSON(0))]))
  }

  /// Ends the step, and returns the next line.
  func reply(_ fields: [(String, JSON)]) -> Bytes {
    if !socketCalls.isEmpty { add(effect: "sockets", takeSocketCalls()) }
    for lack in unreportedLacks { add(effect: "lacks", JSON(lack)) }
    defer {
      effects = []
      unreportedLacks = []
    }
    let hash: [(String, JSON)] =
      logged.take().map { [("logged", JSON(String($0, radix: 16)))] } ?? []
    return send([("do", JSON(list: effects))] + hash + fields)
  }

  private func takeSocketCalls() -> JSON {
    defer {
      socketCalls = []
      unsentBytes = 0
    }
    return JSON(list: socketCalls)
  }

  private func send(_ fields: [(String, JSON)]) -> Bytes {
    channel.exchange(Bytes(JSON(object: [("seq", JSON(sequenceNumber))] + fields).bytes))
  }
}

extension JSON {
  init(bytes: Bytes) { self.init(trusting: ArraySlice("\"\(bytes.hex)\"".utf8)) }

  /// A number of the engine's; 0 for anything else.
  var int: Int { number.map { Int($0) } ?? 0 }
}
