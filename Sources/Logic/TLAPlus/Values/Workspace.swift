/// An evaluation has failed. The details are in ``Workspace/failure``, so that throwing is cheap.
struct Failed: Error {}

/// One thread's access to a ``ValueStore``: it builds, compares and takes apart values.
///
/// ``Evaluator`` is a subclass, because a stored reference would cost a retain on every call.
class Workspace {
  struct Failure {
    var code: SpecDiagnostic
    var message: String
    var hint: String?
    /// The innermost expression that was being evaluated.
    var span: SourceSpan?
  }

  final let store: ValueStore
  final let heap: ValueHeap
  final let limits: EvaluationLimits
  /// Strings and model values below this word were in the source text, and are ordered by word.
  final var rankedLimit: UInt32
  /// The items of the values under construction.
  final var scratch = RawStack<Value>()
  final var failure = Failure(code: .evaluation, message: "")
  /// The work that the current evaluation may still do.
  final var fuel: Int
  /// The latest pair in ``compare(_:_:)`` that TLC refuses to compare; `unset` if there is none.
  final var incomparable = (Value.unset, Value.unset)
  /// The sets `1..n` for small `n`; `unset` until used.
  final let ranges = RawArray(repeating: Value.unset, count: 256)
  /// The positions at which keys were recently found in domains.
  final let positions: RawArray<(domain: Value, key: Value, position: Int32)> = RawArray(
    repeating: (.unset, .unset, 0), count: 256)

  init(_ store: ValueStore, rankedLimit: UInt32, _ limits: EvaluationLimits) {
    self.store = store
    heap = store.heap
    self.rankedLimit = rankedLimit
    self.limits = limits
    fuel = limits.work
  }

  deinit {
    scratch.storage.free()
    ranges.free()
    positions.free()
  }
}

extension Workspace {
  // MARK: Failing

  @inline(never)
  func fail(_ message: String, _ code: SpecDiagnostic = .evaluation, hint: String? = nil) -> Failed
  {
    failure = Failure(code: code, message: message, hint: hint)
    return Failed()
  }

  @inline(never)
  func fail(expected what: StaticString, found value: Value) -> Failed {
    fail("expected \(what), but the value is \(shortText(value))")
  }

  @inline(__always)
  func spend(_ work: Int) throws(Failed) {
    fuel &-= work
    if fuel < 0 { throw fail("the evaluation takes too long", .tooLarge) }
  }

  /// Checks the size of a set or a sequence before it is built.
  @inline(__always)
  func checkSize(_ count: Int) throws(Failed) {
    if count > limits.elements { throw failForSize() }
  }

  @inline(never)
  private func failForSize() -> Failed {
    fail("this has more than \(limits.elements) elements, too many to enumerate", .tooLarge)
  }

  // MARK: Building

  /// Pops the items above `mark`, and returns the value that they form.
  func finish(_ kind: Value.Kind, from mark: Int) throws(Failed) -> Value {
    let items = scratch.elements(since: mark)
    try checkSize(items.count)
    try spend(items.count)
    let value = store.intern(kind, items)
    scratch.count = mark
    if value == .unset { throw fail("the values need too much memory", .tooLarge) }
    return value
  }

  @inline(__always)
  func makeInteger(_ number: Int) throws(Failed) -> Value {
    number >= -(1 << 30) && number < 1 << 30 ? Value(small: number) : try makeLarge(number)
  }

  @inline(never)
  private func makeLarge(_ number: Int) throws(Failed) -> Value {
    if Int32(exactly: number) == nil { throw fail("\(number) overflows an integer of 32 bits") }
    scratch.push(Value(small: number >> 16))
    scratch.push(Value(small: number & 0xFFFF))
    return try finish(.integer, from: scratch.count - 2)
  }

  func makeText(_ text: String, _ kind: Value.Kind = .string) throws(Failed) -> Value {
    let mark = scratch.count
    for unit in text.utf16 { scratch.push(Value(small: Int(unit))) }
    let units = scratch.elements(since: mark)
    let isTyped = kind == .model && units.count > 2 && units[1].small == UInt8(ascii: "_")
    return try finish(isTyped ? .typedModel : kind, from: mark)
  }

  func make(_ tree: TLAValue) throws(Failed) -> Value {
    let mark = scratch.count
    switch tree {
    case .bool(let isTrue): return Value(isTrue)
    case .int(let number): return try makeInteger(number)
    case .string(let text): return try makeText(text)
    case .model(let name): return try makeText(name, .model)
    case .set(let elements):
      for element in elements { scratch.push(try make(element)) }
      return try finishSet(from: mark)
    case .tuple(let elements):
      for element in elements { scratch.push(try make(element)) }
      return try finish(.tuple, from: mark)
    case .function(let pairs):
      for pair in pairs {
        scratch.push(try make(pair.key))
        scratch.push(try make(pair.value))
      }
      return try finishFunction(fromPairsAt: mark)
    }
  }

  // MARK: Taking apart

  @inline(__always)
  func boolean(_ value: Value) throws(Failed) -> Bool {
    if value != .true && value != .false { throw fail(expected: "TRUE or FALSE", found: value) }
    return value == .true
  }

  @inline(__always)
  func integer(_ value: Value) throws(Failed) -> Int {
    if value.isSmall { return value.small }
    if heap.kind(value) != .integer { throw fail(expected: "an integer", found: value) }
    return number(value)
  }

  /// - Precondition: The value is an integer.
  func number(_ value: Value) -> Int {
    value.isSmall ? value.small : heap.items(value)[0].small << 16 | heap.items(value)[1].small
  }

  @inline(__always)
  func elements(ofSet value: Value) throws(Failed) -> RawArray<Value> {
    if heap.kind(value) != .set { throw fail(expected: "a set", found: value) }
    return heap.items(value)
  }

  @inline(__always)
  func elements(ofSequence value: Value) throws(Failed) -> RawArray<Value> {
    if heap.kind(value) != .tuple { throw fail(expected: "a sequence", found: value) }
    return heap.items(value)
  }

  // MARK: Comparing

  /// Orders values as TLC does, which decides `CHOOSE`. Returns a negative number, 0 or a positive
  /// number. Values that TLC cannot compare are ordered by kind, and noted in ``incomparable``.
  func compare(_ left: Value, _ right: Value) -> Int {
    // A loop, because values can be nested as deeply as a behaviour is long.
    var left = left
    var right = right
    while left != right {
      if left.isSmall && right.isSmall { return left.small &- right.small }
      let kind = heap.kind(left)
      if kind != heap.kind(right) { return compareDifferentKinds(left, right) }
      switch kind {
      case .boolean: return left == .true ? 1 : -1
      case .integer: return number(left) - number(right)
      case .string, .model, .typedModel:
        if kind == .typedModel && heap.items(left)[0] != heap.items(right)[0] {
          incomparable = (left, right)
        }
        return compareNames(left, right)
      case .set, .tuple, .function:
        let first = heap.items(left)
        let second = heap.items(right)
        if first.count != second.count { return first.count &- second.count }
        // The domains of functions decide before their values.
        var index = first.count &- 1
        if kind != .function || first[index] == second[index] { index = 0 }
        while first[index] == second[index] { index &+= 1 }
        left = first[index]
        right = second[index]
      }
    }
    return 0
  }

  @inline(__always)
  private func compareNames(_ left: Value, _ right: Value) -> Int {
    if min(left.word, right.word) < rankedLimit { return left.word < right.word ? -1 : 1 }
    return heap.items(left).lexicographicallyPrecedes(heap.items(right)) { $0.word < $1.word }
      ? -1 : 1
  }

  @inline(never)
  private func compareDifferentKinds(_ left: Value, _ right: Value) -> Int {
    let kind = heap.kind(left)
    let other = heap.kind(right)
    if kind == .model || other == .model { return kind == .model ? -1 : 1 }
    guard isFunction(left), isFunction(right) else {
      incomparable = (left, right)
      return Int(kind.rawValue) - Int(other.rawValue)
    }
    // One is a tuple, and the other is a function whose domain is not `1..n`.
    let (tuple, function, sign) = kind == .tuple ? (left, right, 1) : (right, left, -1)
    let keys = heap.items(heap.items(function)[heap.items(function).count - 1])
    if heap.items(tuple).count != keys.count {
      return sign * (heap.items(tuple).count - keys.count)
    }
    let index = keys.indices.first { keys[$0] != Value(small: $0 + 1) } ?? 0
    return sign * compare(Value(small: index + 1), keys[index])
  }

  @inline(__always)
  func isFunction(_ value: Value) -> Bool { heap.kind(value).rawValue >= Value.Kind.tuple.rawValue }

  /// Fails if ``compare(_:_:)`` has met values that cannot be compared.
  @inline(__always)
  func checkComparable() throws(Failed) {
    if incomparable.0 != .unset { throw failForComparison() }
  }

  @inline(never)
  private func failForComparison() -> Failed {
    defer { incomparable.0 = .unset }
    return fail(
      "cannot compare \(shortText(incomparable.0)) with \(shortText(incomparable.1))",
      hint: "only a model value can be compared with a value of any type")
  }

  @inline(__always)
  func areEqual(_ left: Value, _ right: Value) throws(Failed) -> Bool {
    if left == right { return true }
    if left.isSmall && right.isSmall { return false }
    let kind: Value.Kind = heap.kind(left)
    if kind == heap.kind(right) && kind.rawValue <= Value.Kind.model.rawValue { return false }
    _ = compare(left, right)
    try checkComparable()
    return false
  }
}
