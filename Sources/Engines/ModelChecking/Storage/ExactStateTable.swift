/// A hash set of full visited states, which fingerprint collisions cannot affect.
///
/// Like ``FingerprintTable``, it has 64 segments. Fingerprints are stored too, to avoid most
/// comparisons of rows.
final class ExactStateTable: VisitedStates, @unchecked Sendable {
  // Sendable is unchecked because each worker writes only to its own segments.
  private let segments: [Segment]

  private final class Segment {
    /// Each slot holds a row's index plus 1, or 0 if it is free.
    private var slots = [Int](repeating: 0, count: 64)
    private var keys: [UInt64] = []
    let rows: StateVectorList

    init(width: Int) { rows = StateVectorList(width: width, blockBytes: 1 << 13) }

    var bytes: Int { 8 * (slots.count + keys.count) + rows.bytes }

    func insert(_ key: UInt64, _ row: Span<UInt32>) -> Bool {
      var position = VisitedSetSegments.firstProbePosition(key, slots.count)
      // The loop ends, because some slot is free.
      while slots[position] != 0 {
        let index = slots[position] - 1
        if keys[index] == key, storedStateEquals(index, row) { return false }
        position = slot(after: position)
      }
      rows.append(row)
      keys.append(key)
      slots[position] = keys.count
      if keys.count * 4 > slots.count * 3 { grow() }
      return true
    }

    private func slot(after position: Int) -> Int { position + 1 == slots.count ? 0 : position + 1 }

    private func storedStateEquals(_ index: Int, _ row: Span<UInt32>) -> Bool {
      rows.withState(index) { known in row.indices.allSatisfy { row[$0] == known[$0] } }
    }

    private func grow() {
      slots = Array(repeating: 0, count: slots.count + slots.count * 2 / 5)
      for (index, key) in keys.enumerated() {
        var position = VisitedSetSegments.firstProbePosition(key, slots.count)
        while slots[position] != 0 { position = slot(after: position) }
        slots[position] = index + 1
      }
    }
  }

  init(width: Int) { segments = (0..<VisitedSetSegments.count).map { _ in Segment(width: width) } }

  static func key(of row: Span<UInt32>, in system: inout some TransitionSystem) -> UInt64 {
    system.fingerprint(of: row)
  }

  func isFoundByFirstProbe(_ key: UInt64) -> UInt64 { 0 }

  func isFoundBySecondProbe(_ key: UInt64) -> UInt64 { 0 }

  func insert(_ key: UInt64, _ row: Span<UInt32>) -> Bool {
    segments[VisitedSetSegments.segmentIndex(key)].insert(key, row)
  }

  var count: Int { segments.reduce(0) { $0 + $1.rows.count } }

  var bytes: Int { segments.reduce(0) { $0 + $1.bytes } }

  static var keyWords: Int { 0 }

  func keys(of segment: Int) -> [UInt64] { [] }

  func forEachState(of segment: Int, _ body: (Span<UInt32>) -> Void) {
    let rows = segments[segment].rows
    for index in 0..<rows.count { rows.withState(index, body) }
  }

  func insert(words: [UInt64], into segment: Int) -> Bool { false }
}
