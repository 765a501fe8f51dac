import NocturneKit
import NocturnePBFT

/// A class of commands in which a newer one replaces an older one: same author, kind and lane.
@Canonical
struct Topic: Comparable, Canonical {
  private let key: UInt64

  init(_ body: SignedCommand.Body, _ roles: Roles) {
    let lane =
      switch body.request {
      case .submit(let task, _, _, _), .result(let task, _, _): roles.lane(of: task)
      case .heartbeat, .proof: 0
      }
    key = UInt64(body.author.index) << 40 | UInt64(body.request.label) << 32 | UInt64(lane)
  }

  static func < (left: Self, right: Self) -> Bool { left.key < right.key }
}

/// The unexecuted commands at one replica: the latest of each topic.
///
/// PBFT's `RequestPool` needs numbers without gaps. Heartbeats have gaps, because nobody sends a
/// lost one again.
@Canonical
struct CommandPool: Canonical {
  @Canonical
  struct Entry: Canonical {
    var command: SignedCommand
    /// The command number that a backup's request timer waits for. A newer command keeps it.
    var awaited: UInt64
    var isProposed = false
    var isTimed = false
  }

  private var entries = OrderedMap<Topic, Entry>()

  var commands: [SignedCommand] { entries.map { $0.value.command } }
  var hasUnproposed: Bool { entries.contains { !$0.value.isProposed } }

  var backlog: Backlog {
    entries.isEmpty ? .empty : entries.contains { $0.value.isTimed } ? .timed : .untimed
  }

  /// Returns whether the command is new.
  mutating func insert(_ command: SignedCommand, in topic: Topic) -> Bool {
    let old = entries[topic]
    guard command.body.number > old?.command.body.number ?? 0 else { return false }
    entries[topic] = Entry(
      command: command, awaited: old?.awaited ?? command.body.number, isTimed: old?.isTimed ?? false
    )
    return true
  }

  mutating func takeForProposal(limit: Int) -> [SignedCommand] {
    let waiting = entries.filter { !$0.value.isProposed }.prefix(limit)
    for entry in waiting { entries[entry.key]?.isProposed = true }
    return waiting.map { $0.value.command }
  }

  mutating func didExecute(upTo number: UInt64, in topic: Topic) {
    guard var entry = entries[topic], number >= entry.awaited else { return }
    entry.awaited = entry.command.body.number
    entry.isTimed = false
    entries[topic] = number >= entry.awaited ? nil : entry
  }

  mutating func updateAll(_ update: (inout Entry) -> Void) {
    for old in entries.elements { update(&entries[old.key, default: old.value]) }
  }
}
