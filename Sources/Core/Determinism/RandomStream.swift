/// A named, deterministic stream of random numbers.
///
/// Each purpose, such as a link's delays, has its own stream. So adding a stream does not change
/// the others. A copy of a stream repeats the same numbers.
///
/// The state of the ``Xoshiro256PlusPlus`` generator is `SHA-256(u64 seed ‖ u32 name length ‖ UTF-8
/// name ‖ u64 index)`. All words are big-endian.
@frozen
public struct RandomStream: Hashable, Sendable {
  @usableFromInline var generator: Xoshiro256PlusPlus

  /// Derives a stream from the run's seed.
  ///
  /// - Parameters:
  ///   - seed: The seed of the run.
  ///   - name: The purpose, such as `link.delay`.
  ///   - index: Distinguishes streams with the same name, for example by node or link.
  public init(seed: UInt64, name: String, index: UInt64) {
    var writer = CanonicalWriter()
    writer.put(seed)
    writer.encode(name)
    writer.put(index)
    let digest = SHA256.hash(writer.bytes)
    func word(at start: Int) -> UInt64 {
      digest[start..<start + 8].reduce(0) { $0 << 8 | UInt64($1) }
    }
    generator = Xoshiro256PlusPlus(word(at: 0), word(at: 8), word(at: 16), word(at: 24))
  }

  /// Returns the next 64 random bits.
  @inlinable
  public mutating func next() -> UInt64 {
    generator.next()
  }

  /// Returns a uniform random number in `0..<bound`.
  ///
  /// Consumes one random word, and more with a probability below bound / 2^64.
  ///
  /// - Precondition: The bound is not 0.
  /// - Source: Lemire, *Fast random integer generation in an interval* (ACM TOMACS 29, 2019),
  ///   algorithm 5.
  @inlinable
  public mutating func randomBelow(_ bound: UInt64) -> UInt64 {
    precondition(bound != 0, "the bound must be positive")
    var product = next().multipliedFullWidth(by: bound)
    if product.low < bound {
      let uneven = (0 &- bound) % bound
      while product.low < uneven {
        product = next().multipliedFullWidth(by: bound)
      }
    }
    return product.high
  }

  /// Returns true with the given probability.
  ///
  /// Always consumes one random word, so changing the probability does not affect later draws.
  @inlinable
  public mutating func randomBool(_ probability: Probability) -> Bool {
    probability.occursGivenRandomBits(next())
  }

  /// Shuffles the array uniformly.
  ///
  /// - Source: Knuth, *The Art of Computer Programming*, volume 2, algorithm 3.4.2P (Fisher and
  ///   Yates).
  @inlinable
  public mutating func shuffle<Element>(_ array: inout [Element]) {
    var last = array.count - 1
    while last > 0 {
      array.swapAt(last, Int(randomBelow(UInt64(last + 1))))
      last -= 1
    }
  }
}
