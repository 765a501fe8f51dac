import NocturneDiagnostics
import NocturneDeterminism
import NocturneOutcomes

/// The output formats of `report --format`.
package enum ExportFormat: String, CaseIterable, Sendable {
  /// One row for each metric of each case.
  case csv
  /// One line of JSON for each case.
  case jsonl
  /// The answer, a table with a row for each case, and the paper's figures.
  case markdown
  /// JUnit XML: a suite for each case, a test for each expectation.
  case junit
  /// An HdrHistogram log, in microseconds.
  case hlog
}

/// HdrHistogram's log format 1.3, with histograms in encoding V2.
enum HistogramLog {
  /// Renders one line per case and stage, tagged `case/stage`. The end-to-end latency is also
  /// written without a tag.
  static func render(_ cases: [CaseReport], comments: [String]) -> String {
    var text = "#[Histogram log format version 1.3]\n#[Values are microseconds of virtual time]\n"
    for comment in comments { text += "#[\(comment.printable())]\n" }
    text +=
      "\"StartTimestamp\",\"Interval_Length\",\"Interval_Max\",\"Interval_Compressed_Histogram\"\n"
    for item in cases {
      for latency in item.latencies + item.details where !latency.all.isEmpty {
        let numbers = [0, item.virtualUs / 1_000, latency.all.max ?? 0].map {
          NumberFormat.milliTo3Decimals($0).filter { $0 != "," }
        }
        let line = (numbers + [encodeHistogram(latency.all).base64]).joined(separator: ",") + "\n"
        if latency.stage == item.measured.clientLatency?.stage { text += line }
        text +=
          "Tag=\(String("\(item.name)/\(latency.stage)".map { $0 == "," || $0.isWhitespace ? "_" : $0 })),\(line)"
      }
    }
    return text
  }

  private static func encodeHistogram(_ histogram: Histogram) -> [UInt8] {
    var counts = [UInt8]()
    var next = 0
    // Zigzag LEB128. The value -n encodes n empty cells.
    func appendVarint(_ zigzag: UInt64) {
      if zigzag < 128 { return counts.append(UInt8(zigzag)) }
      counts.append(UInt8(zigzag & 127) | 128)
      appendVarint(zigzag >> 7)
    }
    for cell in histogram {
      let index = histogram.bucketIndex(of: cell.lowest)
      if index > next { appendVarint(UInt64(2 * (index - next) - 1)) }
      appendVarint(cell.count << 1)
      next = index + 1
    }
    // The header: cookie, length, index offset, digits, lowest and highest value, conversion ratio.
    let words: [UInt32] = [0x1C84_9313, UInt32(counts.count), 0, UInt32(histogram.digits.rawValue)]
    let range: [UInt64] = [1, max(histogram.max ?? 0, 2), Double(1).bitPattern]
    let stream = zlibStream(
      words.flatMap(\.canonicalBytes) + range.flatMap(\.canonicalBytes) + counts)
    return [0x1C84_9314, UInt32(stream.count)].flatMap(\.canonicalBytes) + stream
  }

  /// Wraps `bytes` in an uncompressed zlib stream (RFC 1950 and 1951), which needs no library.
  private static func zlibStream(_ bytes: [UInt8]) -> [UInt8] {
    var stream: [UInt8] = [0x78, 0x01]
    for start in stride(from: 0, to: bytes.count, by: 65_535) {
      let block = bytes[start...].prefix(65_535)
      let length = UInt16(block.count).byteSwapped
      stream.append(block.endIndex == bytes.count ? 1 : 0)
      stream += [length, ~length].flatMap(\.canonicalBytes) + block
    }
    var low: UInt32 = 1
    var high: UInt32 = 0
    for byte in bytes {
      low = (low + UInt32(byte)) % 65_521
      high = (high + low) % 65_521
    }
    return stream + (high << 16 | low).canonicalBytes
  }
}
