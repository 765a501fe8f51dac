/// A histogram with log-linear buckets, like HdrHistogram with a lowest discernible value of 1.
///
/// The count, sum, minimum and maximum are exact. Merging is commutative and associative. Buckets
/// are allocated on demand, a page at a time.
///
/// - Source: Gil Tene, HdrHistogram (public domain), `AbstractHistogram.java`.
public struct Histogram: Hashable, Sendable {
  /// Larger values are clamped to this value.
  @inlinable
  public static var maxTrackableValue: UInt64 { 1 << 63 - 1 }

  public let digits: SignificantDigits
  /// The number of recorded values.
  public private(set) var count: UInt64 = 0
  /// The exact sum of the recorded values.
  public private(set) var sum: UInt128 = 0

  private let layout: BucketLayout
  private var minRecorded = UInt64.max
  private var maxRecorded: UInt64 = 0
  /// The bucket counts, in pages. An unused page is an empty array. The last page is never unused.
  private var pages: [[UInt64]] = []

  /// A coarse histogram has small pages, because a series over time holds many of them.
  private var pageBits: Int { Swift.min(layout.magnitude - 2, 9) }
  private var pageSize: Int { 1 << pageBits }

  public init(digits: SignificantDigits = .three) {
    self.digits = digits
    layout = BucketLayout(digits)
  }

  public var isEmpty: Bool { count == 0 }

  public var min: UInt64? { isEmpty ? nil : minRecorded }

  public var max: UInt64? { isEmpty ? nil : maxRecorded }

  /// Records a value `times` times, clamped to ``maxTrackableValue``.
  ///
  /// - Precondition: The total count stays below 2^64.
  public mutating func record(_ value: UInt64, count times: UInt64 = 1) {
    guard times > 0 else { return }
    let value = Swift.min(value, Self.maxTrackableValue)
    let index = layout.bucketIndex(of: value)
    let page = index >> pageBits
    if page >= pages.count || pages[page].isEmpty { allocatePage(page) }
    pages[page][index & (pageSize - 1)] += times
    count += times
    let product = value.multipliedFullWidth(by: times)
    sum += UInt128(_low: product.low, _high: product.high)
    minRecorded = Swift.min(minRecorded, value)
    maxRecorded = Swift.max(maxRecorded, value)
  }

  /// Adds the counts of another histogram.
  ///
  /// - Precondition: Both have the same precision, and the total count stays below 2^64.
  public mutating func merge(_ other: Histogram) {
    precondition(digits == other.digits, "histograms of different digits do not add up")
    for (number, page) in other.pages.enumerated() where !page.isEmpty {
      if number >= pages.count || pages[number].isEmpty {
        allocatePage(number)
        pages[number] = page
      } else {
        for bucket in page.indices { pages[number][bucket] += page[bucket] }
      }
    }
    count += other.count
    sum += other.sum
    minRecorded = Swift.min(minRecorded, other.minRecorded)
    maxRecorded = Swift.max(maxRecorded, other.maxRecorded)
  }

  private mutating func allocatePage(_ page: Int) {
    while pages.count <= page { pages.append([]) }
    pages[page] = [UInt64](repeating: 0, count: pageSize)
  }
}

extension Histogram {
  /// The value at a percentile; nil if the histogram is empty.
  ///
  /// As in HdrHistogram, this is the upper bound of a bucket, but capped at the recorded maximum.
  /// ``Percentile/p0`` gives the exact minimum.
  ///
  /// - Complexity: O(allocated buckets)
  public func value(at percentile: Percentile) -> UInt64? {
    guard !isEmpty else { return nil }
    if percentile.numerator == 0 { return minRecorded }
    var missing = percentile.rank(among: count)
    for (number, page) in pages.enumerated() {
      let total = page.reduce(0, &+)
      guard total >= missing else {
        missing -= total
        continue
      }
      for (offset, count) in page.enumerated() {
        if count >= missing {
          return Swift.min(bucket(at: number << pageBits + offset).highest, maxRecorded)
        }
        missing -= count
      }
    }
    return maxRecorded
  }

  private func bucket(at index: Int) -> Bucket {
    let lowest = layout.lowerBound(at: index)
    return Bucket(
      lowest: lowest, highest: layout.highestValueInSameBucket(lowest),
      count: pages[index >> pageBits][index & (pageSize - 1)])
  }

  /// The number of samples that rank above a percentile. With few samples, it is unreliable.
  public func sampleCountAbove(_ percentile: Percentile) -> UInt64 {
    isEmpty ? 0 : count - percentile.rank(among: count)
  }
}

extension Histogram: Sequence {
  /// A range of values, and the number of samples in it.
  @frozen
  public struct Bucket: Hashable, Sendable {
    public let lowest: UInt64
    /// The inclusive upper bound.
    public let highest: UInt64
    /// The number of samples, at least 1.
    public let count: UInt64
  }

  /// Iterates over the nonempty buckets in ascending order.
  public struct Iterator: IteratorProtocol {
    let histogram: Histogram
    var index = 0

    public mutating func next() -> Bucket? {
      let bits = histogram.pageBits
      while index >> bits < histogram.pages.count {
        let start = (index >> bits) << bits
        let rest = histogram.pages[index >> bits].dropFirst(index - start)
        if let offset = rest.firstIndex(where: { $0 > 0 }) {
          index = start + offset + 1
          return histogram.bucket(at: start + offset)
        }
        index = start + histogram.pageSize
      }
      return nil
    }
  }

  public func makeIterator() -> Iterator {
    Iterator(histogram: self)
  }
}

// Written by hand, to encode only the nonempty buckets.
extension Histogram: Canonical {
  /// The index of the value's bucket, as in HdrHistogram's array of counts.
  public func bucketIndex(of value: UInt64) -> Int { layout.bucketIndex(of: value) }

  public static var untrustedType: Any.Type? { nil }

  public func encode(into writer: inout CanonicalWriter) {
    let buckets = Array(self)
    writer.encode(digits)
    writer.put(UInt32(buckets.count))
    for bucket in buckets {
      writer.put(bucket.lowest)
      writer.put(bucket.count)
    }
    writer.put(UInt64(sum >> 64), UInt64(truncatingIfNeeded: sum), minRecorded, maxRecorded)
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    self.init(digits: try reader.decode())
    for _ in 0..<(try reader.readElementCount()) {
      let value: UInt64 = try reader.take()
      let times: UInt64 = try reader.take()
      guard isEmpty || value > maxRecorded, value <= Self.maxTrackableValue, times > 0,
        times <= .max - count,
        layout.lowerBound(at: bucketIndex(of: value)) == value
      else { throw .notCanonical("invalid histogram bucket", at: reader.offset - 16) }
      record(value, count: times)
    }
    sum = UInt128(try reader.take(UInt64.self)) << 64 | UInt128(try reader.take(UInt64.self))
    minRecorded = try reader.take()
    maxRecorded = try reader.take()
  }
}
