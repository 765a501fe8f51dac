import NocturneDeterminism
import NocturneDiagnostics
import NocturneFormatting
import NocturneOutcomes

/// Renders a trace as plain text or as JSON Lines.
package enum TraceFormatter {
  /// Renders one aligned line per event. Forgeries, facts and drops are indented below it.
  ///
  /// ```text
  /// #12  25.000 ms  deliver PREPARE  replica 1 → replica 0  view 0 slot 1  132 bytes  9f3a21c07d11
  ///                   forged by doublePrepare
  ///                   +prepared(0, 1)
  /// ```
  package static func plainText(_ entries: [TraceEntry]) -> String {
    // Long values get a line of their own, so that one message does not widen the whole column.
    func isLong(_ entry: TraceEntry) -> Bool { entry.values.utf8.count > 64 }
    func isEmpty(_ entry: TraceEntry) -> Bool { entry.length == 0 && entry.payload == 0 }
    let table = Table(
      entries,
      [
        .right("") { "#\($0.step)" }, .right("") { NumberFormat.milliseconds($0.microseconds) },
        .left("") {
          $0.action + ($0.label.isEmpty ? "" : " \($0.label)\(isLong($0) ? "" : $0.values)")
        },
        .left("") { ($0.from.map { $0 + " → " } ?? "") + $0.node },
        .left("") { $0.position },
        .right("") { isEmpty($0) ? "" : "\($0.length, of: "byte")" },
        .left("") { isEmpty($0) ? "" : String($0.payload.canonicalBytes.hex.prefix(12)) },
      ])
    // The details start just after the columns of the number and the time.
    let widths = [0, 1].map { column in table.rows.map { $0[column].text.count }.max() ?? 0 }
    let margin: String = Text.spaces(widths[0] + widths[1] + 6)
    return zip(entries.replacingDigestsWithNames(), table.renderLines(indent: 0)).map {
      entry, line in
      var details: [String] = isLong(entry) ? [String(entry.values.dropFirst())] : []
      if let forged = entry.forged { details.append("forged by \(forged)") }
      details += (entry.logLines + entry.facts).map(Text.abbreviatingHashes)
      details += entry.dropped.map { "\($0.label) to \($0.to) is dropped: \($0.reason)" }
      return line + "\n" + details.map { margin + $0.printable() + "\n" }.joined()
    }.joined()
  }

  /// Renders one JSON object per line. The payload's fingerprint has 16 hexadecimal digits.
  package static func jsonLines(_ entries: [TraceEntry]) -> String {
    entries.map { entry in
      entry.record { parts, _ in TraceValue(parts) }.jsonText() + "\n"
    }.joined()
  }
}

extension TraceEntry {
  /// The keys with which an event begins, in a causal history and in a trace.
  package var headerJSON: JSONObject {
    [
      "step": step, "virtualUs": microseconds, "action": action, "node": node, "from": from,
      "label": label, "view": view, "slot": slot,
    ]
  }

  /// All that is known of the event. A key without a value is left out.
  ///
  /// - Parameter encode: Writes a value that is not empty: a state or a part of one, or else a
  ///   message or a record.
  func record(encode: (_ parts: [ValuePart], _ isState: Bool) -> any JSONEncodable) -> JSONObject {
    func value(_ parts: [ValuePart], isState: Bool = false) -> any JSONEncodable {
      parts.isEmpty ? 0.only(if: false) : encode(parts, isState)
    }
    let sends = sends.jsonObjects {
      [
        "label": $0.label, "view": $0.view, "slot": $0.slot, "to": $0.to,
        "message": value($0.message),
        "forged": $0.forged.unlessNil, "original": value($0.original),
        "withheld": true.only(if: $0.isWithheld),
      ]
    }
    let writes = writes.jsonObjects { ["store": $0.store, "record": value($0.record)] }
    let dropped = dropped.jsonObjects {
      ["label": $0.label, "to": $0.to, "reason": "\($0.reason)"]
    }
    let changes = changes.jsonObjects {
      [
        "path": $0.path, "keys": $0.keys,
        "before": $0.before.map { TraceValue(text: $0) }.unlessNil,
        "after": value($0.value, isState: true),
      ]
    }
    let causes = [causes?.origin, causes?.previous].map { $0 == 0 ? nil : $0 }
    return headerJSON + [
      "length": length, "payload": payload.canonicalBytes.hex, "forged": forged.unlessNil,
      "facts": facts, "log": log.unlessEmpty, "origin": causes[0].unlessNil,
      "previous": causes[1].unlessNil, "byzantine": true.only(if: isFromByzantineNode),
      "corrupted": true.only(if: isCorrupted), "partitioned": true.only(if: isPartitioned),
      "message": value(message), "sends": sends.unlessEmpty, "writes": writes.unlessEmpty,
      "timers": (timers + cancelledTimers).unlessEmpty, "dropped": dropped.unlessEmpty,
      "state": value(state, isState: true),
      "changes": changes.unlessEmpty, "specActions": specActions.unlessEmpty,
    ]
  }
}
