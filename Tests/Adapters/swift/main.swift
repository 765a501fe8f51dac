// One node for each test of test_async.py. The first argument chooses it.
import Dispatch
import Glibc
import NocturneAsync

struct Team: Codable {
  var members: Set<Int> = Set(0..<9)

  init() {}
  init(from decoder: any Decoder) throws { members = try Set(from: decoder) }
  func encode(to encoder: any Encoder) throws { try members.encode(to: encoder) }
}

struct Lossy: Codable {
  var term = 0

  func encode(to encoder: any Encoder) throws { try ["trem": term].encode(to: encoder) }
}

/// Its decoder demands the order of its encoder.
struct Wrapped: Codable {
  var members: Set<Int> = [9, 10]

  init() {}
  func encode(to encoder: any Encoder) throws { try members.sorted().encode(to: encoder) }
  init(from decoder: any Decoder) throws {
    if try [Int](from: decoder) != [9, 10] { throw Failure.second }
  }
}

struct Roster: Codable {
  var names: Set<String> = Set((0..<9).map { "name \"\($0)\"\n" })
  var weights: [Double: UInt8?] = [0.5: 1, 2: nil, -.infinity: 3]
  var wide: Int128 = .min
  var team: Team = Team()
  var rate: Double = -.nan
  var sorted: Wrapped = Wrapped()
}

enum Message: Codable {
  case ping
  case pick(index: Int)
  case lossy(Lossy)
  case roster(Roster, signature: String)
}

enum Fact: Codable {
  case saw(what: String, isGood: Bool)
}

typealias Probe = Node<Message, Fact>
typealias Stuck = UnsafeContinuation<Void, Never>

enum Failure: Error { case first(Int), second }

actor Ledger {
  private var entries: [Int] = []

  func append(_ entry: Int) -> [Int] {
    entries.append(entry)
    return entries
  }

  func entry(at index: Int) async -> Int {
    await Task.yield()
    return entries[index]
  }

  func refuse(_ number: Int) throws { throw number < 5 ? Failure.first(number) : Failure.second }
}

func refuseTyped() throws(Failure) { throw .second }

/// Its tasks block their threads, and mix the main actor with the main queue.
func mixThreads() async {
  dispatchPrecondition(condition: .notOnQueue(.main))
  let semaphore = DispatchSemaphore(value: 0)
  @Sendable func block() { semaphore.wait() }
  await withDiscardingTaskGroup { group in
    for _ in 0..<99 { group.addTask { block() } }
    group.addTask { @MainActor in block() }
    group.addTask {
      try? await Task.sleep(for: .milliseconds(5))
      for _ in 0..<100 { semaphore.signal() }
    }
  }
  await MainActor.run {
    for index in 0..<3 {
      DispatchQueue.main.async { print("main", 2 * index) }
      Task { @MainActor in print("main", 2 * index + 1) }
    }
  }
  DispatchQueue.main.sync { MainActor.assumeIsolated { print("main", 6) } }
}

func printOrder() async {
  let ledger = Ledger()
  await withDiscardingTaskGroup { group in
    for entry in 0..<3 { group.addTask { _ = await ledger.append(entry) } }
  }
  print("order", await ledger.append(3))
}

func exchangeRosters(_ node: Probe) async {
  node.broadcast(.ping)
  node.broadcast(.roster(Roster(), signature: node.sign(Roster(), tag: "roster")))
  for await case .message(.roster(let roster, let signature), let sender) in node.inputs {
    let isValid = node.verify(signature, of: roster, tag: "roster", by: sender)
    let isForged = node.verify(signature, of: roster, tag: "roster", by: node.me)
    node.emit(.saw(what: "roster", isGood: isValid && !isForged))
  }
}

func receiveAfterTimeout(_ node: Probe) async {
  let reader = Task { await node.inputs.first { _ in true } }
  try? await Task.sleep(for: .milliseconds(5))
  reader.cancel()
  print("input", await reader.value == nil)
  node.send(.ping, to: node.me)
  print("input", await node.inputs.first { _ in true } != nil)
}

func makeMistake(_ name: String, _ node: Probe) throws {
  switch name {
  case "lossy": node.send(.lossy(Lossy()), to: 0)
  case "store": _ = try node.durable(Int.self, in: "typo")
  case "receiver": node.send(.ping, to: 7)
  case "retract": node.retract(.saw(what: "", isGood: true))
  default: node.spawn { throw Failure.second }
  }
}

func pickEntries(_ node: Probe) async {
  node.broadcast(.pick(index: 0))
  for await case .message(.pick(let index), _) in node.inputs { print(["entry"][index]) }
}

/// Asks the server of `--binary` through a socket.
func askServer(_ node: Probe) async throws {
  try await Task.sleep(for: .milliseconds(100))
  var address: UnsafeMutablePointer<addrinfo>?
  getaddrinfo(node.hosts[0], "80", nil, &address)
  let connection = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
  connect(connection, address?.pointee.ai_addr, address?.pointee.ai_addrlen ?? 0)
  var byte: UInt8 = 0
  node.emit(.saw(what: "answer", isGood: read(connection, &byte, 1) == 1 && byte == 7))
}

func keepRegister(_ node: Probe) async throws {
  var value: Int? = try node.durable(Int.self, in: "log").last
  var earlier: Int?
  for await case .request(let request) in node.inputs {
    let operation = request.operation
    let writes = operation.kind == .write || operation.kind != .read && operation.expected == value
    if writes {
      value = operation.value
      let ticket = try await node.persist(value, to: "log")
      if let earlier { node.truncate("log", through: earlier) }
      earlier = ticket
    }
    switch operation.kind {
    case .read: node.reply(to: request, with: value)
    case .write: node.reply(to: request)
    case .compareAndSet: node.reply(to: request, with: writes)
    }
  }
}

func run(_ words: [String], _ node: Probe) async throws {
  switch words[0] {
  case "tasks": await printResults(count: Int(words[1]) ?? 0)
  case "order": await printOrder()
  case "trap": _ = await Ledger().entry(at: Int.random(in: 0...9))
  case "throw": try await Task { try await Ledger().refuse(Int.random(in: 0...9)) }.value
  case "deadlock": await Task { await withUnsafeContinuation { (_: Stuck) in } }.value
  case "typed": try refuseTyped()
  case "threads": await mixThreads()
  case "timeout": await receiveAfterTimeout(node)
  case "mistake": try makeMistake(words[1], node)
  case "bug": await runPlantedBug(words[1], node)
  case "rosters": await exchangeRosters(node)
  case "picks": await pickEntries(node)
  case "client": try await askServer(node)
  case "register": try await keepRegister(node)
  default:
    let end = ContinuousClock.now + .milliseconds(3)
    while ContinuousClock.now < end { await Task.yield() }
    print("has polled")
  }
}

let words = Array(CommandLine.arguments.dropFirst())
if words.first == "native" {
  Task {
    await printResults(count: Int(words[1]) ?? 0)
    exit(0)
  }
  dispatchMain()
}
let clients = words.first == "register" ? Clients(.register, once: true) : nil
let model: FaultModel = words.first == "picks" ? .byzantine : .crash
System("probe", faultModel: model, stores: clients == nil ? [] : ["log"], clients: clients).serve {
  [words] node in
  try await run(words, node)
}
