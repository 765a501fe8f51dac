import NocturneDeterminism
import NocturneFaults

/// The directed links of a cluster, with their profiles and random streams.
///
/// A link is added to a hash table on its first message, so memory grows with the links in use. If
/// the table has room for all pairs of nodes, there are no collisions.
@safe
struct Network: ~Copyable {
  /// The mutable state of a directed link.
  struct Link {
    var stream: RandomStream
    /// The latest arrival time so far, in microseconds. Only FIFO links use it.
    var lastArrival: UInt64 = 0
    /// The sender and receiver, 16 bits each; `UInt32.max` marks an empty bucket.
    var ends = UInt32.max
    /// The number of active partitions that block the link.
    var partitionCount: UInt16 = 0
    var profile: UInt16 = 0

    var from: NodeID { NodeID(Int(ends >> 16)) }
    var to: NodeID { NodeID(Int(ends & 0xFFFF)) }
  }

  /// A link profile with only delay, jitter and loss. Using it needs no reference counting.
  struct FastPathProfile {
    let loss: Probability
    let delay: Sampler.ParametricDistribution
    let jitter: Sampler.ParametricDistribution?

    /// Returns nil if the profile needs the slow path.
    init?(_ profile: LinkProfile) {
      guard profile.allowsFastPath, let delay = profile.delay.parametricDistribution else {
        return nil
      }
      if let jitter = profile.jitter, jitter.parametricDistribution == nil { return nil }
      loss = profile.loss
      self.delay = delay
      jitter = profile.jitter?.parametricDistribution
    }
  }

  let size: Int
  var links: UnsafeMutablePointer<Link>
  /// The number of buckets in `links` (a power of two) minus one.
  var mask: Int
  /// The hash multiplier: a link's first bucket is `(sender * stride + receiver) & mask`.
  var stride: Int
  let profiles: UnsafeMutablePointer<LinkProfile>
  let fastPaths: UnsafeMutablePointer<FastPathProfile?>
  private let profileCount: Int
  private let seed: UInt64
  private let profile: @Sendable (NodeID, NodeID) -> Int
  private var used = 0
  /// The active partitions.
  private(set) var partitions: [Partition] = []

  /// Creates a network of `size` nodes. Links are created on first use.
  init(
    size: Int, seed: UInt64, profiles list: [LinkProfile],
    profile: @escaping @Sendable (NodeID, NodeID) -> Int
  ) {
    precondition(list.count <= Int(UInt16.max) + 1, "\(list.count) kinds of links")
    self.size = size
    self.seed = seed
    self.profile = profile
    profileCount = list.count
    var bucketCount = 1
    while bucketCount < min(size * size, 4_096) { bucketCount *= 2 }
    mask = bucketCount - 1
    stride = Self.hashMultiplier(bucketCount: bucketCount, size: size)
    // Safe: the network owns the three allocations, and `deinit` frees them.
    unsafe links = Self.allocateEmptyTable(bucketCount)
    unsafe profiles = .allocate(capacity: list.count)
    unsafe fastPaths = .allocate(capacity: list.count)
    for (index, value) in list.enumerated() {
      unsafe (profiles + index).initialize(to: value)
      unsafe (fastPaths + index).initialize(to: FastPathProfile(value))
    }
  }

  deinit {
    // Safe: all three buffers are initialised, and links need no deinitialisation.
    unsafe profiles.deinitialize(count: profileCount)
    unsafe fastPaths.deinitialize(count: profileCount)
    unsafe links.deallocate()
    unsafe profiles.deallocate()
    unsafe fastPaths.deallocate()
  }

  /// The size of the link table in bytes.
  var bytes: Int { (mask + 1) * MemoryLayout<Link>.stride }

  /// Returns the link between two nodes. The pointer is valid until the next call.
  @inline(__always)
  mutating func link(from: Int, to receiver: NodeID) -> UnsafeMutablePointer<Link> {
    let to = Int(receiver.index)
    let ends = UInt32(truncatingIfNeeded: from &<< 16 | to)
    // Safe: the mask keeps the index in bounds.
    let link = unsafe links + ((from &* stride &+ to) & mask)
    return unsafe link.pointee.ends == ends ? link : findOrCreateLink(ends)
  }

  @inline(never)
  mutating func findOrCreateLink(_ ends: UInt32) -> UnsafeMutablePointer<Link> {
    // Safe: probing returns only pointers into the table.
    let found = unsafe findBucket(of: ends)
    if unsafe found.pointee.ends == ends { return unsafe found }
    var link = Link(stream: RandomStream(seed: seed, name: "link", index: UInt64(ends)), ends: ends)
    let from = link.from
    let to = link.to
    precondition(to.index < size, "a message to node \(to), which does not exist")
    let kind = profile(from, to)
    precondition(kind < profileCount, "link \(from) to \(to) has no profile \(kind)")
    link.profile = UInt16(kind)
    link.partitionCount = UInt16(partitions.count { $0.blocks(from: from, to: to) })
    used += 1
    if mask + 1 < size * size, used * 2 > mask + 1 { grow() }
    let vacant = unsafe findBucket(of: ends)
    unsafe vacant.pointee = link
    return unsafe vacant
  }

  /// Returns the link's bucket, or the empty bucket for it. Uses double hashing, because the links
  /// of one sender fill consecutive buckets.
  private func findBucket(of ends: UInt32) -> UnsafeMutablePointer<Link> {
    var bucket = (Int(ends >> 16) &* stride &+ Int(ends & 0xFFFF)) & mask
    let step = Int((UInt64(ends) &* 0x9E37_79B9_7F4A_7C15) >> 32) | 1
    // Safe: the mask keeps the index in bounds.
    for _ in 0..<mask {
      if unsafe links[bucket].ends == ends || links[bucket].ends == .max { break }
      bucket = (bucket &+ step) & mask
    }
    return unsafe links + bucket
  }

  private mutating func grow() {
    // Safe: the links are copied to the new table before the old table is freed.
    let old = unsafe links
    let bucketCount = mask + 1
    unsafe links = Self.allocateEmptyTable(2 * bucketCount)
    mask = 2 * bucketCount - 1
    stride = Self.hashMultiplier(bucketCount: 2 * bucketCount, size: size)
    for index in 0..<bucketCount where unsafe old[index].ends != .max {
      unsafe findBucket(of: old[index].ends).pointee = old[index]
    }
    unsafe old.deallocate()
  }

  /// Uses a dense matrix if all pairs of nodes fit, and Fibonacci hashing otherwise.
  private static func hashMultiplier(bucketCount: Int, size: Int) -> Int {
    bucketCount >= size * size ? size : (bucketCount * 40_503) >> 16 | 1
  }

  private static func allocateEmptyTable(_ bucketCount: Int) -> UnsafeMutablePointer<Link> {
    let table = UnsafeMutablePointer<Link>.allocate(capacity: bucketCount)
    let link = Link(stream: RandomStream(seed: 0, name: "unused", index: 0))
    // Safe: the caller owns the memory.
    unsafe table.initialize(repeating: link, count: bucketCount)
    return unsafe table
  }

  /// Blocks or unblocks the links that cross a partition.
  mutating func setPartition(_ partition: Partition, isActive: Bool) {
    if isActive {
      partitions.append(partition)
    } else if let index = partitions.firstIndex(of: partition) {
      partitions.remove(at: index)
    }
    // Safe: all buckets are initialised.
    for index in 0...mask where unsafe links[index].ends != .max {
      let link = unsafe links[index]
      guard partition.blocks(from: link.from, to: link.to) else { continue }
      unsafe links[index].partitionCount =
        isActive ? link.partitionCount + 1 : link.partitionCount - 1
    }
  }
}
