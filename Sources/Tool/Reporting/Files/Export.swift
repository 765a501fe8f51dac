import Determinism
public import Outcomes
import TemporalLogic

/// The forms in which other programs read results.
public enum Export: String, CaseIterable, Sendable {
  /// Every figure of every case, one a row.
  case csv
  /// A JSON object for each case, one a line.
  case jsonl
  /// A table with a row for each case.
  case markdown
  /// JUnit XML: a suite for each case, a test for each expectation.
  case junit
  /// An HdrHistogram log, in microseconds.
  case hlog

  /// A report in this form.
  public func text(_ report: RunReport) -> String {
    switch self {
    case .csv: return FigureTable.csv(report)
    case .jsonl:
      return report.cases.map { item in
        var json = JSONWriter()
        json.object { json in
          json.member("scenario", report.scenario)
          json.members(of: item)
          json.member("met", item.isMet)
          json.member("complete", report.isComplete)
        }
        return json.text + "\n"
      }.joined()
    case .markdown:
      let (title, table) = CaseTable.of(report.cases)
      let rows =
        [table.columns.map(\.title), table.columns.map { $0.isRight ? "---:" : "---" }] + table.rows
      return
        "**\(Self.escaped(report.scenario))**: \(Self.escaped("\(report.conclusion). \(title)")):\n\n"
        + rows.map { "| " + $0.map(Self.escaped).joined(separator: " | ") + " |\n" }.joined()
    case .junit:
      var suites = report.cases.map { Self.suite($0, of: report) }
      if !report.isMet {
        let missing = report.missing.map { ($0, "planned, but there is no result" as String?) }
        suites.append(Self.suite(report.scenario, [("status", report.conclusion)] + missing))
      }
      return
        ("<?xml version='1.0' encoding='UTF-8'?>\n<testsuites>\n\(suites)</testsuites>\n" as Markup)
        .text
    case .hlog: return HistogramLog.text(report)
    }
  }

  /// Text that Markdown shows as it is, without HTML or links.
  private static func escaped(_ text: String) -> String {
    Text.printable(text).unicodeScalars.map { scalar -> String in
      if scalar == "<" { return "&lt;" }
      return ("\\`*[]|&".unicodeScalars.contains(scalar) ? "\\" : "") + String(scalar)
    }.joined()
  }

  private static func suite(_ item: CaseReport, of report: RunReport) -> Markup {
    var tests: [(name: String, failure: String?)] = item.properties.map {
      ($0.name, $0.isExpected ? nil : "\($0.sentence(runs: item.runs)) \($0.replay ?? "")")
    }
    tests += item.figures.map {
      ($0.name, $0.isMet ? nil : "\(TextReport.value($0)), expected \(TextReport.limit($0))")
    }
    tests += item.traps.map { ("seed \($0.seed)", "\($0). \($0.replay)") }
    tests += report.canaries.filter { $0.caseName == item.name }.map {
      ("canary \($0.words)", $0.isCaught ? nil : "not caught")
    }
    if item.agreesWithRealSignatures == false {
      tests.append(("real signatures", "they give other verdicts"))
    }
    return suite("\(report.scenario).\(item.name)", tests)
  }

  private static func suite(_ name: String, _ tests: [(name: String, failure: String?)]) -> Markup {
    let cases = tests.map { test -> Markup in
      "<testcase classname='\(name)' name='\(test.name)'>\(test.failure.map { "<failure message='\($0)'/>" as Markup } ?? "")</testcase>\n"
    }
    return
      "<testsuite name='\(name)' tests='\(tests.count)' failures='\(tests.count { $0.failure != nil })' errors='0'>\n\(cases)</testsuite>\n"
  }
}

/// HdrHistogram's log format 1.3, with histograms in encoding V2.
enum HistogramLog {
  /// A line for each case and stage, tagged `case/stage`. What clients wait for also stands there without a tag.
  static func text(_ report: RunReport) -> String {
    var text = "#[Histogram log format version 1.3]\n#[Values are microseconds of virtual time]\n"
    text +=
      "\"StartTimestamp\",\"Interval_Length\",\"Interval_Max\",\"Interval_Compressed_Histogram\"\n"
    for item in report.cases {
      for latency in item.latencies + item.details where !latency.all.isEmpty {
        let numbers = [0, item.virtualUs / 1_000, latency.all.max ?? 0].map {
          Quantity.thousandths($0).filter { $0 != "," }
        }
        let line = (numbers + [base64(encoded(latency.all))]).joined(separator: ",") + "\n"
        if latency.stage == item.measured.clientLatency?.stage { text += line }
        text +=
          "Tag=\(String("\(item.name)/\(latency.stage)".map { $0 == "," || $0.isWhitespace ? "_" : $0 })),\(line)"
      }
    }
    return text
  }

  private static func encoded(_ histogram: Histogram) -> [UInt8] {
    var (counts, next) = ([UInt8](), 0)
    // Zigzag LEB128; a negative number stands for so many empty cells.
    func put(_ zigzag: UInt64) {
      if zigzag < 128 { return counts.append(UInt8(zigzag)) }
      counts.append(UInt8(zigzag & 127) | 128)
      put(zigzag >> 7)
    }
    for cell in histogram {
      let index = histogram.index(of: cell.lowest)
      if index > next { put(UInt64(2 * (index - next) - 1)) }
      put(cell.count << 1)
      next = index + 1
    }
    // Cookie, length, index offset, digits; lowest and highest value, and the ratio to floating point.
    let words: [UInt32] = [0x1C84_9313, UInt32(counts.count), 0, UInt32(histogram.digits.rawValue)]
    let range: [UInt64] = [1, max(histogram.max ?? 0, 2), Double(1).bitPattern]
    let stream = zlib(words.flatMap(\.canonicalBytes) + range.flatMap(\.canonicalBytes) + counts)
    return [0x1C84_9314, UInt32(stream.count)].flatMap(\.canonicalBytes) + stream
  }

  /// A zlib stream of stored blocks (RFC 1950 and 1951). The counts are compact already, and so need no library.
  private static func zlib(_ bytes: [UInt8]) -> [UInt8] {
    var stream: [UInt8] = [0x78, 0x01]
    for start in stride(from: 0, to: bytes.count, by: 65_535) {
      let block = bytes[start...].prefix(65_535)
      let length = UInt16(block.count).byteSwapped
      stream.append(block.endIndex == bytes.count ? 1 : 0)
      stream += [length, ~length].flatMap(\.canonicalBytes) + block
    }
    var (low, high): (UInt32, UInt32) = (1, 0)
    for byte in bytes {
      low = (low + UInt32(byte)) % 65_521
      high = (high + low) % 65_521
    }
    return stream + (high << 16 | low).canonicalBytes
  }

  private static func base64(_ bytes: [UInt8]) -> String {
    let digits = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/")
    var text = ""
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let group = bytes[start...].prefix(3)
      let bits: Int = group.reduce(0) { $0 << 8 | Int($1) } << (24 - 8 * group.count)
      for place in 0..<4 {
        text.append(place <= group.count ? digits[bits >> (18 - 6 * place) & 63] : "=")
      }
    }
    return text
  }
}
