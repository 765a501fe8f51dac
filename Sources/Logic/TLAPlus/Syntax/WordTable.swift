/// A map from words to values, sorted by word.
struct WordTable<Value: Sendable>: Sendable {
  private(set) var entries: [(word: String, value: Value)] = []

  subscript(word: String) -> Value? {
    get {
      let (index, isPresent) = place(of: word)
      return isPresent ? entries[index].value : nil
    }
    set {
      switch (place(of: word), newValue) {
      case ((let index, true), let value?): entries[index].value = value
      case ((let index, true), nil): entries.remove(at: index)
      case ((let index, false), let value?): entries.insert((word, value), at: index)
      case ((_, false), nil): break
      }
    }
  }

  private func place(of word: String) -> (index: Int, isPresent: Bool) {
    var (low, high) = (0, entries.count)
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].word < word { low = middle + 1 } else { high = middle }
    }
    return (low, low < entries.count && entries[low].word == word)
  }
}

extension StringProtocol {
  /// The parts between white space.
  var spaceSeparated: [String] { split(whereSeparator: \.isWhitespace).map { String($0) } }
}
