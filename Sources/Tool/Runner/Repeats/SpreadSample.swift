/// A bounded sample that is spread evenly over a sequence of unknown length.
struct SpreadSample<Element> {
  private let capacity: Int
  private var kept: [Element] = []
  /// The last element, unless it is among the kept ones.
  private var last: Element?
  private var stride = 1
  private var count = 0

  init(capacity: Int) { self.capacity = capacity }

  mutating func add(_ element: Element) {
    if kept.count == capacity, count.isMultiple(of: stride) {
      kept = kept.indices.filter { $0.isMultiple(of: 2) }.map { kept[$0] }
      stride *= 2
    }
    let isKept = count.isMultiple(of: stride)
    if isKept { kept.append(element) }
    last = isKept ? nil : element
    count += 1
  }

  /// The last element, the first, and then ever finer ones between them.
  ///
  /// The last comes first, because state that leaks from run to run has then had the most effect.
  var elements: [Element] {
    let all = kept + (last.map { [$0] } ?? [])
    let order = all.indices.dropLast().sorted {
      ($1.trailingZeroBitCount, $0) < ($0.trailingZeroBitCount, $1)
    }
    return all.suffix(1) + order.map { all[$0] }
  }
}
