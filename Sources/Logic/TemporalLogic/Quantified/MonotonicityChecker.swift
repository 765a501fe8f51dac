import NocturneDeterminism

/// Checks `increasing x -> y`: with the other variables fixed, a greater x must have a greater y.
struct MonotonicityChecker: Sendable {
  /// An (x, y) pair, and the step that emitted it.
  struct ObservedPoint: Sendable {
    let first: UInt64
    let second: UInt64
    let step: UInt64
  }

  /// For one x: the lowest and highest y, and the highest log slot in which x occurred.
  private struct ValueRange: Sendable {
    var low: ObservedPoint
    var high: ObservedPoint
    var slot: UInt64
  }

  private struct PointSeries: Sendable {
    /// The hash of the values of the other variables.
    let key: UInt64
    var spans = OrderedMap<UInt64, ValueRange>()
    /// Whether older pairs have been garbage-collected.
    var hasCollectedPairs = false
    /// The first two pairs found out of order.
    var outOfOrderPairs: (existing: ObservedPoint, other: ObservedPoint)?
  }

  /// The columns of x, of y, and of the other arguments.
  private let first: Int
  private let second: Int
  private let others: [Int]
  private let arguments: [PatternArgument]
  private var numbers = LookupTable<UInt64, Int>()
  private var groups: [PointSeries] = []
  /// Whether a pair could not be checked, because its predecessors were garbage-collected.
  private(set) var dependsOnCollectedFacts = false

  /// For a signed x or y, its sign bit. With that bit flipped, its values sort as unsigned ones.
  private let flips: (first: UInt64, second: UInt64)

  init(_ pattern: WildcardFreePattern, _ first: Int, _ second: Int, kinds: [ValueKind]) {
    flips = (kinds[first].isSigned ? 1 << 63 : 0, kinds[second].isSigned ? 1 << 63 : 0)
    arguments = pattern.arguments
    self.first = arguments.firstIndex(of: .variable(first, plus: 0)) ?? 0
    self.second = arguments.firstIndex(of: .variable(second, plus: 0)) ?? 0
    let xColumn = self.first
    let yColumn = self.second
    others = arguments.indices.filter { $0 != xColumn && $0 != yColumn }
  }

  var bytes: Int {
    groups.reduce(numbers.bytes) {
      $0 + $1.spans.count * MemoryLayout<OrderedMap<UInt64, ValueRange>.Element>.stride + 64
    }
  }

  /// Records the tuple's (x, y) pair. Returns whether there was another x to compare it with.
  mutating func insertAndCheckOrder(_ tuple: FactValues, slot: UInt64, _ step: UInt64) -> Bool {
    let key = tuple.selectingColumns(others).hash
    let number = numbers.getOrInsert(key, groups.count)
    if number == groups.count { groups.append(PointSeries(key: key)) }
    let pair = flipped(ObservedPoint(first: tuple[first], second: tuple[second], step: step))
    var span = groups[number].spans[pair.first] ?? ValueRange(low: pair, high: pair, slot: slot)
    if span.low.second > pair.second { span.low = pair }
    if span.high.second < pair.second { span.high = pair }
    span.slot = max(span.slot, slot)
    groups[number].spans[pair.first] = span
    // By transitivity, comparing with the two neighbours suffices.
    let spans = groups[number].spans
    let column = spans.lowerBoundIndex(of: pair.first)
    let before = column > 0 ? spans.elements[column - 1].value.high : nil
    let after = column + 1 < spans.count ? spans.elements[column + 1].value.low : nil
    if groups[number].outOfOrderPairs == nil {
      if let before, before.second >= pair.second {
        groups[number].outOfOrderPairs = (before, pair)
      }
      if let after, after.second <= pair.second { groups[number].outOfOrderPairs = (after, pair) }
    }
    if column == 0, groups[number].hasCollectedPairs { dependsOnCollectedFacts = true }
    return spans.count > 1 || groups[number].hasCollectedPairs
  }

  /// Discards the pairs emitted up to log slot `slot`. Keeps the last one of each sequence, to
  /// compare with later pairs.
  mutating func collectGarbage(upTo slot: UInt64) {
    for number in groups.indices {
      let elements = groups[number].spans.elements
      var first = 0
      while first + 1 < elements.count, elements[first].value.slot <= slot,
        elements[first + 1].value.slot <= slot
      {
        first += 1
      }
      if first == 0 { continue }
      groups[number].spans.removeAll(below: elements[first].key)
      groups[number].hasCollectedPairs = true
    }
  }

  private func seriesForBindings(_ bindings: VariableBindings) -> PointSeries? {
    var key = FactValues(count: others.count)
    for (number, column) in others.enumerated() {
      key[number] = bindings.evaluateArgument(arguments[column])
    }
    return numbers[key.hash].map { groups[$0] }
  }

  /// Whether no pairs are out of order for this binding.
  func isIncreasing(_ bindings: VariableBindings) -> Bool {
    seriesForBindings(bindings)?.outOfOrderPairs == nil
  }

  /// Two pairs that are out of order for this binding, if any.
  func outOfOrderPairs(_ bindings: VariableBindings) -> (
    existing: ObservedPoint, other: ObservedPoint
  )? {
    seriesForBindings(bindings)?.outOfOrderPairs.map { (flipped($0), flipped($1)) }
  }

  private func flipped(_ point: ObservedPoint) -> ObservedPoint {
    ObservedPoint(
      first: point.first ^ flips.first, second: point.second ^ flips.second, step: point.step)
  }

  /// - Precondition: No pair has been garbage-collected.
  func encodeState(into writer: inout CanonicalWriter) {
    for group in groups.sorted(by: { $0.key < $1.key }) {
      writer.put(group.key)
      writer.put(UInt32(group.spans.count))
      for element in group.spans.elements {
        writer.put(element.key)
        writer.put(element.value.low.second)
        writer.put(element.value.high.second)
      }
    }
    writer.put(UInt32(groups.count))
  }
}
