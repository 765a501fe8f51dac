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
  /// The samples of a stretch of time, with an optional tag.
  private typealias Interval = (tag: String?, from: Ticks, until: Ticks, samples: Histogram)

  /// Renders the main latency in many intervals without a tag. Each stage and each part also has
  /// one interval, at full precision, with the tag `case/stage`.
  static func render(_ cases: [CaseReport], comments: [String]) -> String {
    var text = "#[Histogram log format version 1.3]\n#[Values are microseconds of virtual time]\n"
    let seeds = cases.filter { $0.runs > 1 }.map {
      "Each interval holds the samples of \($0.runs) seeds"
    }
    for comment in comments + seeds.withoutDuplicates { text += "#[\(comment.printable())]\n" }
    text +=
      "\"StartTimestamp\",\"Interval_Length\",\"Interval_Max\",\"Interval_Compressed_Histogram\"\n"
    // A reader stops at the first interval after its range.
    for (tag, from, until, samples) in cases.flatMap(intervals).sorted(by: { $0.from < $1.from }) {
      let start = from.microseconds / 1_000
      let numbers = [start, until.microseconds / 1_000 - start, samples.max ?? 0].map {
        NumberFormat.milliTo3Decimals($0).filter { $0 != "," }
      }
      let label = tag.map { "Tag=" + String($0.map { $0 == "," || $0.isWhitespace ? "_" : $0 }) }
      let fields = [label].compactMap(\.self) + numbers + [encodeHistogram(samples).base64]
      text += fields.joined(separator: ",") + "\n"
    }
    return text
  }

  /// All intervals are within the measured time. A sample counts where it began.
  private static func intervals(of item: CaseReport) -> [Interval] {
    let hasRequests = item.load.offered > 0
    let end = hasRequests ? item.throughput.until : Ticks(item.virtualUs / max(item.runs, 1))
    let start = min(item.throughput.from, end)
    let tagged = (item.latencies + item.details).filter { !$0.all.isEmpty }.map { latency in
      let part = item.measured.part(named: latency.stage)
      let from = min(max(part?.from ?? start, start), end)
      let until = max(min(part?.until ?? end, end), from)
      return Interval("\(item.name)/\(latency.stage)", from, until, latency.all)
    }
    guard let main = item.measured.mainLatency, !main.all.isEmpty else { return tagged }
    guard var series = item.measured.timeline(of: main) else {
      return [(nil, start, end, main.all)] + tagged
    }
    let last = series.appendWindows(through: max(end.microseconds, 1) - 1)
    series.mergeTrailingWindows(keeping: last + 1)
    let width = Ticks(series.widthUs)
    let untagged = series.windows.enumerated().map { index, window in
      let until = min(width * UInt64(index + 1), end)
      return Interval(nil, min(max(width * UInt64(index), start), until), until, window.latency)
    }
    return untagged.filter { $0.from < $0.until || !$0.samples.isEmpty } + tagged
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
