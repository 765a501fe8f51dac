import NocturneCPlatform
import NocturneDeterminism

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// Names a process in the files that it leaves in a folder, which other machines may share.
struct ProcessIdentity: Equatable, Sendable {
  /// What this process can know about another.
  enum State {
    case running, ended
    /// It shares our kernel, and so our locks. Its ID means nothing here.
    case inOtherContainer
    case onOtherMachine
  }

  /// A hash of the kernel's ID, which changes when the machine restarts.
  var machine: UInt64
  /// A hash of the namespace of process IDs.
  var container: UInt64
  var process: pid_t

  static var current: Self { Self(machine: ownMachine, container: ownContainer, process: getpid()) }

  private static let ownMachine: UInt64 = hash(
    (try? FileSystem.content(of: "/proc/sys/kernel/random/boot_id", isStream: true))
      ?? Array(ProcessInfo.processInfo.hostName.utf8))
  private static let ownContainer: UInt64 = hash(
    Array(
      ((try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/ns/pid")) ?? "").utf8
    ))

  private static func hash(_ bytes: [UInt8]) -> UInt64 {
    SHA256.hash(bytes).prefix(6).reduce(0) { $0 << 8 | UInt64($1) }
  }

  /// Three hexadecimal numbers with dashes between them.
  var text: String {
    [machine, container, UInt64(process)].map { String($0, radix: 16) }.joined(separator: "-")
  }

  var state: State {
    if machine != Self.ownMachine { return .onOtherMachine }
    if container != Self.ownContainer { return .inOtherContainer }
    return kill(process, 0) != 0 && errno == ESRCH ? .ended : .running
  }
}

extension ProcessIdentity {
  /// Reads the identity with which `text` begins.
  init?(_ text: Substring) {
    let numbers: [UInt64?] = text.split(separator: "-").map { UInt64($0, radix: 16) }
    guard numbers.count >= 3, let machine = numbers[0], let container = numbers[1],
      let process = numbers[2].flatMap({ pid_t(exactly: $0) }), process > 0
    else { return nil }
    self.init(machine: machine, container: container, process: process)
  }
}
