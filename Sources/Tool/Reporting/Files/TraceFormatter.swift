public import Outcomes

/// Renders a trace as plain text or as JSON Lines.
public enum TraceFormatter {
  /// Renders one aligned line per event. Forgeries, facts and drops are indented below it.
  ///
  /// ```text
  /// #12  25.000 ms  deliver PREPARE  replica 1 → replica 0  view 0 slot 1  132 bytes  9f3a21c07d11
  ///                   forged by doublePrepare
  ///                   +prepared(0, 1)
  /// ```
  public static func plainText(_ entries: [TraceEntry]) -> String {
    var table = TextTable([
      .right(""), .right(""), .left(""), .left(""), .left(""), .right(""), .left(""),
    ])
    // Long values get a line of their own, so that one message does not widen the whole column.
    func isLong(_ entry: TraceEntry) -> Bool { entry.values.utf8.count > 64 }
    table.rows = entries.map { entry in
      let values = isLong(entry) ? "" : entry.values
      let from = entry.from.map { Text.printable($0) + " → " } ?? ""
      let isEmpty = entry.length == 0 && entry.payload == 0
      return [
        "#\(entry.step)", NumberFormat.milliseconds(entry.microseconds),
        Text.printable(
          entry.label.isEmpty ? entry.action : "\(entry.action) \(entry.label)\(values)"),
        from + Text.printable(entry.node),
        entry.view == 0 && entry.slot == 0 ? "" : "view \(entry.view) slot \(entry.slot)",
        isEmpty ? "" : NumberFormat.pluralised(entry.length, "byte"),
        isEmpty ? "" : String(hexadecimal(entry.payload).prefix(12)),
      ]
    }
    var text = ""
    let indent = Text.spaces(
      [0, 1].reduce(2) { sum, column in
        sum + TextTable.gap + (table.rows.map { Text.displayWidth($0[column]) }.max() ?? 0)
      })
    for (entry, line) in zip(entries.replacingDigestsWithNames(), table.renderLines(indent: 0)) {
      text += line + "\n"
      if isLong(entry) { text += indent + Text.printable(String(entry.values.dropFirst())) + "\n" }
      if let forged = entry.forged { text += indent + Text.printable("forged by \(forged)") + "\n" }
      for detail in entry.logLines + entry.facts {
        text += indent + Text.abbreviatingHashes(detail) + "\n"
      }
      for lost in entry.dropped {
        text +=
          indent + Text.printable("\(lost.label) to \(lost.to) is dropped: \(lost.reason)") + "\n"
      }
    }
    return text
  }

  /// Renders one JSON object per line. The payload's fingerprint has 16 hexadecimal digits.
  public static func jsonLines(_ entries: [TraceEntry]) -> String {
    var text = ""
    for entry in entries {
      var json = JSONWriter()
      json.writeObject { json in
        json.writeField("step", entry.step)
        json.writeField("virtualUs", entry.microseconds)
        json.writeField("action", entry.action)
        json.writeField("node", entry.node)
        json.writeField("from", entry.from)
        json.writeField("label", entry.label)
        json.writeField("view", entry.view)
        json.writeField("slot", entry.slot)
        json.writeField("length", entry.length)
        json.writeField("payload", hexadecimal(entry.payload))
        if let forged = entry.forged { json.writeField("forged", forged) }
        json.writeArray("facts", of: entry.facts)
        if !entry.log.isEmpty { json.writeArray("log", of: entry.log) }
      }
      text += json.text + "\n"
    }
    return text
  }

  private static func hexadecimal(_ value: UInt64) -> String {
    let digits = String(value, radix: 16)
    return String(repeating: "0", count: 16 - digits.count) + digits
  }
}
