import NocturneDeterminism

/// The kinds of ID in a state.
enum StatePart {
  case local, monitor, environment
}

/// One worker's cache that maps a state's ID to its ID under each node permutation (its images).
struct PermutationCache: Sendable {
  /// The start of each state's entries in `ids` and `keys`; -1 if they are not cached.
  private var offsets: [Int] = []
  fileprivate var ids: [UInt32] = []
  fileprivate var keys: [UInt64] = []

  /// Returns the start of a state's entries in `ids` and `keys`; nil if they are not cached.
  @inline(__always)
  subscript(id: UInt32) -> Int? {
    let index = Int(id)
    return index < offsets.count && offsets[index] >= 0 ? offsets[index] : nil
  }

  /// Caches the IDs and fingerprints of a state's permutations, and returns their offset.
  mutating func storePermutedStates(_ images: [UInt32], of id: UInt32, _ all: [Fingerprint128])
    -> Int
  {
    let count = Int(id) + 1
    if offsets.count < count { offsets += repeatElement(-1, count: count - offsets.count) }
    offsets[Int(id)] = ids.count
    ids += images
    keys += images.map { all[Int($0)].low }
    return offsets[Int(id)]
  }
}

/// Finds a state's canonical permutation: the one with the smallest fingerprint sum.
struct SymmetryCanonicaliser: Sendable {
  let permutations: Permutations
  var locals = PermutationCache()
  var monitorStates = PermutationCache()
  var environments = PermutationCache()
  var foundAsymmetry = false
  /// The current state's fingerprint sum under each permutation.
  private(set) var sums: [UInt64]
  private var offsets: [Int]

  init(_ permutations: Permutations) {
    self.permutations = permutations
    sums = Array(repeating: 0, count: permutations.all.count)
    offsets = Array(repeating: 0, count: permutations.all[0].indices.count)
  }

  /// Starts each sum with the fingerprints of the permuted monitor state and environment.
  mutating func resetFingerprintSums(monitor: Int, environment: Int) {
    for permutation in sums.indices {
      sums[permutation] =
        monitorStates.keys[monitor &+ permutation] &+ environments.keys[environment &+ permutation]
    }
  }

  /// Adds the fingerprint of a node's permuted local state to each sum.
  mutating func addNodeToFingerprintSums(_ nodeIndex: Int, _ first: Int) {
    offsets[nodeIndex] = first
    for permutation in sums.indices { sums[permutation] &+= locals.keys[first &+ permutation] }
  }

  /// The index of the permutation that gives the smallest state fingerprint.
  var minimalPermutation: Int {
    var minimal = 0
    for permutation in sums.indices where sums[permutation] < sums[minimal] {
      minimal = permutation
    }
    return minimal
  }

  func permutedNode(_ nodeIndex: Int, by permutation: Int) -> (nodeIndex: Int, local: UInt32) {
    (permutations.all[permutation].indices[nodeIndex], locals.ids[offsets[nodeIndex] + permutation])
  }
}

extension ClusterSystem {
  /// Whether any nodes are declared interchangeable.
  package var hasSymmetry: Bool { canonicaliser.permutations.all.count > 1 }

  /// Two nodes that were declared interchangeable but behave differently. If this is not nil,
  /// results obtained with symmetry reduction are invalid.
  package var asymmetry: (String, String)? { shared { $0.symmetry.asymmetry } }

  /// Permutes interchangeable nodes to minimise the state's fingerprint sum.
  package mutating func canonicalise(_ row: inout MutableSpan<UInt32>) {
    let facts = row[monitorWord]
    let shared = hasEnvironment ? row[environmentWord] : 0
    guard
      let first = canonicaliser.monitorStates[facts] ?? cachePermutedStates(of: facts, .monitor),
      let environment = canonicaliser.environments[shared]
        ?? cachePermutedStates(of: shared, .environment)
    else { return }
    canonicaliser.resetFingerprintSums(monitor: first, environment: environment)
    for nodeIndex in 0..<nodeCount {
      let local = row[nodeIndex]
      guard let first = canonicaliser.locals[local] ?? cachePermutedStates(of: local, .local) else {
        return
      }
      canonicaliser.addNodeToFingerprintSums(nodeIndex, first)
    }
    let minimal = canonicaliser.minimalPermutation
    if minimal == 0 { return }
    for nodeIndex in 0..<nodeCount {
      let image = canonicaliser.permutedNode(nodeIndex, by: minimal)
      row[image.nodeIndex] = image.local
    }
    row[monitorWord] = canonicaliser.monitorStates.ids[first + minimal]
    if hasEnvironment {
      row[environmentWord] = canonicaliser.environments.ids[environment + minimal]
    }
    row[sumWord] = UInt32(truncatingIfNeeded: canonicaliser.sums[minimal])
    row[sumWord + 1] = UInt32(truncatingIfNeeded: canonicaliser.sums[minimal] >> 32)
  }

  /// Returns the offset of an ID's images in its cache; nil if the symmetry check failed.
  @inline(never)
  private mutating func cachePermutedStates(of id: UInt32, _ part: StatePart) -> Int? {
    let images = shared { $0.symmetry.permutedStates(of: id, part) }
    refreshCache()
    if images.isEmpty {
      canonicaliser.foundAsymmetry = true
      return nil
    }
    return switch part {
    case .local: canonicaliser.locals.storePermutedStates(images, of: id, cache.localKeys)
    case .monitor:
      canonicaliser.monitorStates.storePermutedStates(images, of: id, cache.monitorKeys)
    case .environment:
      canonicaliser.environments.storePermutedStates(images, of: id, cache.environmentKeys)
    }
  }
}
