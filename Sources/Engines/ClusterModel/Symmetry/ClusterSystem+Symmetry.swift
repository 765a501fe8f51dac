import Determinism

/// What one worker knows of things by all permutations of members: of each its images, one after the other.
struct KnownImages: Sendable {
  /// Where the images of each number begin; -1 where nobody has asked.
  private var firsts: [Int] = []
  fileprivate var numbers: [UInt32] = []
  fileprivate var keys: [UInt64] = []

  /// Where the images of a number begin; nil where nobody has asked.
  @inline(__always)
  subscript(number: UInt32) -> Int? {
    let place = Int(number)
    return place < firsts.count && firsts[place] >= 0 ? firsts[place] : nil
  }

  /// Notes the images of a number, and the fingerprints of all that they are among.
  mutating func add(_ images: [UInt32], of number: UInt32, _ all: [Fingerprint128]) -> Int {
    let count = Int(number) + 1
    if firsts.count < count { firsts += repeatElement(-1, count: count - firsts.count) }
    firsts[Int(number)] = numbers.count
    numbers += images
    keys += images.map { all[Int($0)].low }
    return firsts[Int(number)]
  }
}

/// How states look once members have changed places.
struct SymmetricView: Sendable {
  let permutations: Permutations
  var locals = KnownImages()
  var facts = KnownImages()
  /// Whether members turned out not to be interchangeable.
  var isBroken = false
  /// Of the state at hand, the sum of fingerprints by each permutation, and where the images of its members begin.
  private(set) var sums: [UInt64]
  private var firsts: [Int]

  /// Nothing is known yet.
  init(_ permutations: Permutations) {
    self.permutations = permutations
    sums = Array(repeating: 0, count: permutations.all.count)
    firsts = Array(repeating: 0, count: permutations.all[0].places.count)
  }

  /// Begins with what properties know.
  mutating func begin(facts first: Int) {
    for number in sums.indices { sums[number] = facts.keys[first &+ number] }
  }

  /// Goes on with a member.
  mutating func add(_ place: Int, _ first: Int) {
    firsts[place] = first
    for number in sums.indices { sums[number] &+= locals.keys[first &+ number] }
  }

  /// The permutation by which the sum is the least.
  var least: Int {
    var least = 0
    for number in sums.indices where sums[number] < sums[least] { least = number }
    return least
  }

  /// Where a member stands by a permutation, and what it is there.
  func image(_ place: Int, by number: Int) -> (place: Int, local: UInt32) {
    (permutations.all[number].places[place], locals.numbers[firsts[place] + number])
  }
}

extension ClusterSystem {
  /// Whether some members are said to be interchangeable.
  public var hasSymmetry: Bool { view.permutations.all.count > 1 }

  /// Two members that were said to be interchangeable, and are not: what one of them does, the other one does not do in its
  /// place. What was found with symmetry says nothing then.
  public var asymmetry: (String, String)? { source.asymmetry }

  /// Lets interchangeable members change places until the sum of fingerprints is the least.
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

  /// Learns what images are, if there are any.
  private mutating func areKnown(_ images: [UInt32]) -> Bool {
    learn()
    view.isBroken = view.isBroken || images.isEmpty
    return !images.isEmpty
  }
}
