import NocturneKit

extension CalendarTime {
  /// The Unix time in nanoseconds, when a clock that has begun at this date shows a time.
  func nanoseconds(after time: Ticks) -> Int {
    let microseconds: Int = Int(unixSeconds) * 1_000_000 + Int(min(time.microseconds, 1 << 60))
    return min(microseconds, .max / 1_000) * 1_000
  }
}

/// The machine of one node. Every adapter answers from it, so that none asks the real one.
struct NodeMachine {
  static let zone = "UTC"
  /// The start of the lack that an adapter reports for a name that no node has.
  static let unknownHost = "the host "
  private static let user = "node"
  private static let home = "/node"

  let date: CalendarTime
  let node: NodeID
  let role: NodeRole?

  /// The field `machine` of the input `start`. Servers use their process number as a seed.
  var json: JSON {
    JSON(object: [
      ("date", JSON(date.unixSeconds)), ("zone", JSON(Self.zone)), ("user", JSON(Self.user)),
      ("uid", JSON(1_000)), ("home", JSON(Self.home)), ("cores", JSON(1)),
      ("memory", JSON(8 << 30)), ("pid", JSON(1_000 + Int(node.index))),
      ("host", JSON(role?.host ?? "replica\(node.index)")),
    ])
  }

  /// The variables of a program, each as `NAME=value`. Those of its role replace the machine's.
  static func environment(with own: [String]) -> [String] {
    ["HOME=\(home)", "USER=\(user)", "TZ=\(zone)"].filter { standard in
      !own.contains { $0.hasPrefix(standard.prefix { $0 != "=" } + "=") }
    } + own
  }

  /// The things that a program has asked for in vain, by the effects `lacks` of its reply.
  static func lacks(in effects: JSON?) -> [String] {
    (effects?.parts ?? []).map(\.parts).compactMap {
      $0.count == 2 && $0[0].isString("lacks")
        ? $0[1].stringValue.map { String($0.prefix(100)) } : nil
    }
  }
}
