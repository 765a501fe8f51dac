import Determinism

/// One worker's cache of the images of IDs under all node permutations.
struct KnownImages: Sendable {
  /// The offset of each ID's images; -1 if they are not cached.
  private var firsts: [Int] = []
  fileprivate var numbers: [UInt32] = []
  fileprivate var keys: [UInt64] = []

  /// The offset of an ID's images; nil if they are not cached.
  @inline(__always)
  subscript(number: UInt32) -> Int? {
    let place = Int(number)
    return place < firsts.count && firsts[place] >= 0 ? firsts[place] : nil
  }

  /// Caches an ID's images and their fingerprints, and returns their offset.
  mutating func add(_ images: [UInt32], of number: UInt32, _ all: [Fingerprint128]) -> Int {
    let count = Int(number) + 1
    if firsts.count < count { firsts += repeatElement(-1, count: count - firsts.count) }
    firsts[Int(number)] = numbers.count
    numbers += images
    keys += images.map { all[Int($0)].low }
    return firsts[Int(number)]
  }
}

/// Finds a state's canonical permutation: the one with the smallest fingerprint sum.
struct SymmetricView: Sendable {
  let permutations: Permutations
  var locals = KnownImages()
  var facts = KnownImages()
  /// Whether the symmetry check has failed.
  var isBroken = false
  /// The current state's fingerprint sum under each permutation.
  private(set) var sums: [UInt64]
  private var firsts: [Int]

  init(_ permutations: Permutations) {
    self.permutations = permutations
    sums = Array(repeating: 0, count: permutations.all.count)
    firsts = Array(repeating: 0, count: permutations.all[0].places.count)
  }

  /// Starts each sum with the fingerprint of the permuted monitor state.
  mutating func begin(facts first: Int) {
    for number in sums.indices { sums[number] = facts.keys[first &+ number] }
  }

  /// Adds the fingerprint of a node's permuted local state to each sum.
  mutating func add(_ place: Int, _ first: Int) {
    firsts[place] = first
    for number in sums.indices { sums[number] &+= locals.keys[first &+ number] }
  }

  /// The index of the permutation with the smallest sum.
  var least: Int {
    var least = 0
    for number in sums.indices where sums[number] < sums[least] { least = number }
    return least
  }

  /// Returns a node's index and local state under a permutation.
  func image(_ place: Int, by number: Int) -> (place: Int, local: UInt32) {
    (permutations.all[number].places[place], locals.numbers[firsts[place] + number])
  }
}

extension ClusterSystem {
  /// Whether any nodes are declared interchangeable.
  public var hasSymmetry: Bool { view.permutations.all.count > 1 }

  /// Two nodes that were declared interchangeable but behave differently. If this is not nil,
  /// results obtained with symmetry reduction are invalid.
  public var asymmetry: (String, String)? { source.asymmetry }

  /// Permutes interchangeable nodes to minimise the state's fingerprint sum.
  public mutating func canonicalise(_ row: inout MutableSpan<UInt32>) {
    let facts = row[factWord]
    guard let first = view.facts[facts] ?? find(imagesOfFacts: facts) else { return }
    view.begin(facts: first)
    for place in 0..<members {
      let local = row[place]
      guard let first = view.locals[local] ?? find(imagesOf: local) else { return }
      view.add(place, first)
    }
    let least = view.least
    if least == 0 { return }
    for place in 0..<members {
      let image = view.image(place, by: least)
      row[image.place] = image.local
    }
    row[factWord] = view.facts.numbers[first + least]
    row[sumWord] = UInt32(truncatingIfNeeded: view.sums[least])
    row[sumWord + 1] = UInt32(truncatingIfNeeded: view.sums[least] >> 32)
  }

  @inline(never)
  private mutating func find(imagesOf local: UInt32) -> Int? {
    let images = source.images(of: local)
    return areKnown(images) ? view.locals.add(images, of: local, known.localKeys) : nil
  }

  @inline(never)
  private mutating func find(imagesOfFacts state: UInt32) -> Int? {
    let images = source.images(ofFacts: state)
    return areKnown(images) ? view.facts.add(images, of: state, known.factKeys) : nil
  }

  /// Refreshes the worker's cache. Records an asymmetry and returns false if `images` is empty.
  private mutating func areKnown(_ images: [UInt32]) -> Bool {
    learn()
    view.isBroken = view.isBroken || images.isEmpty
    return !images.isEmpty
  }
}
