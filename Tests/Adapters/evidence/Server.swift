// The server of server.py, in async Swift, with more ways to be broken.
import Glibc
import NocturneAsync

enum Message: Codable { case note(request: Int), ack }
enum Fact: Codable { case noted }

struct Register {
  var value: Int?
  var results: [Int: (read: Int?, swapped: Bool?)] = [:]

  /// Returns whether the request is new.
  mutating func apply(_ request: Request) -> Bool {
    guard results[request.number] == nil else { return false }
    let operation = request.operation
    let isSwap = operation.kind == .compareAndSet
    let writes = isSwap ? value == operation.expected : operation.kind == .write
    results[request.number] = (operation.kind == .read ? value : nil, isSwap ? writes : nil)
    if writes { value = operation.value }
    return true
  }
}

@main enum Server {
  static func main() {
    System<Message, Fact>(
      "server", faultModel: .crash, stores: ["disk"],
      parameters: [
        "mute": false, "failover": false, "refusesWrites": false, "startsLate": false,
        "breaksAtRestart": false, "quits": false,
      ], clients: Clients(.register)
    ).serve(run)
  }

  @Sendable static func run(_ node: Node<Message, Fact>) async throws {
    let isBroken = try node.durable(Bool.self, in: "disk").contains(true)
    if node.flag("breaksAtRestart") { _ = try? await node.persist(true, to: "disk") }
    if node.flag("startsLate") { try await Task.sleep(for: .seconds(3)) }
    var register = Register()
    for await input in node.inputs {
      if case .message(.note, _) = input {
        node.emit(.noted)
        node.send(.ack, to: 0)
      }
      guard case .request(let request) = input, node.me == 0 || node.flag("failover"),
        !node.flag("mute")
      else { continue }
      if isBroken || node.flag("refusesWrites") && request.operation.kind != .read {
        node.fail(request)
        continue
      }
      if node.flag("quits"), register.results.count == 2 { exit(0) }
      if register.apply(request) {
        for other in node.others { node.send(.note(request: request.number), to: other) }
      }
      if let swapped = register.results[request.number]?.swapped {
        node.reply(to: request, with: swapped)
      } else {
        node.reply(to: request, with: register.results[request.number]?.read)
      }
    }
  }
}
