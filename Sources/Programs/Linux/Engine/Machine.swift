import NocturneExternalNodes
import NocturneKit

/// What the input `start` says about the node.
struct Machine {
  static let release: String = "6.1.0"

  let index: Int
  let seed: UInt64
  /// The Unix time in seconds at which the engine's clock is 0.
  let date: Int
  let user: String
  let userID: Int
  let home: String
  let host: String
  let firstProcess: Int
  let memorySize: Int
  /// The names of all nodes.
  let hosts: [String]
  /// Those of its role, without the program's name.
  let arguments: [String]
  let environment: [String]
  /// It changes with each power loss.
  let bootID: Bytes
  /// Whether the engine wants each system call for a trace.
  let tracesCalls: Bool

  /// The variables that a program gets unless its role sets them. Without the second, Python would
  /// keep its lines, and so their facts, until it exits.
  private static let usualVariables: [String] = [
    "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "PYTHONUNBUFFERED=1",
  ]

  init(_ start: JSON, firstArguments: [String]) {
    func texts(_ list: JSON?) -> [String] { (list?.parts ?? []).compactMap(\.stringValue) }
    let machine: JSON? = start["machine"]
    index = start["me"]?.int ?? 0
    seed = start["seed"]?.number ?? 0
    date = machine?["date"]?.int ?? 0
    user = machine?["user"]?.stringValue ?? ""
    userID = machine?["uid"]?.int ?? 0
    home = machine?["home"]?.stringValue ?? "/"
    host = machine?["host"]?.stringValue ?? ""
    firstProcess = machine?["pid"]?.int ?? 1
    memorySize = machine?["memory"]?.int ?? 0
    hosts = start["hosts"].map(texts) ?? (0..<(start["n"]?.int ?? 0)).map { "replica\($0)" }
    arguments = firstArguments + texts(start["role"]?["args"]).dropFirst()
    let given: [String] = texts(start["environment"])
    environment =
      given
      + Self.usualVariables.filter { usual in
        !given.contains { $0.hasPrefix(usual.prefix { $0 != "=" } + "=") }
      }
    let boot: Bytes = Bytes(words: [index, start["boot"]?.int ?? 0])
    bootID = Bytes(
      words: [0, 1].map { Int(truncatingIfNeeded: Fingerprint.hash64(boot, seed: $0)) })
    tracesCalls = start["calls"]?.boolean == true
  }

  static func address(ofNode index: Int) -> String { IPAddress(of: NodeID(index)).description }
}
