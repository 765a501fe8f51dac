import Testing

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// How much work the tests do. The engines are many times slower in a debug build, so there the
/// tests take small inputs. `.ci/long full` runs them in release, with their full inputs.
public enum TestScale {
  /// Whether this is a release build.
  #if DEBUG
    public static let isFull = false
  #else
    public static let isFull = true
  #endif

  /// Returns `full` in a release build, and `quick` in a debug build.
  public static func count<Count: BinaryInteger>(_ full: Count, quick: Count) -> Count {
    input(full, quick: quick)
  }

  /// The same for an input that is not a number.
  public static func input<Input>(_ full: Input, quick: Input) -> Input { isFull ? full : quick }

  /// Returns all cases in a release build. In a debug build, returns at most `quick` of them,
  /// evenly spaced from the first.
  public static func sample<Case>(_ cases: [Case], quick: Int) -> [Case] {
    isFull || cases.count <= quick ? cases : (0..<quick).map { cases[$0 * cases.count / quick] }
  }
}

extension Trait where Self == ConditionTrait {
  /// Skips a test in a debug build. Use it only if no small input shows the test's point.
  public static var needsFullScale: Self {
    .enabled(if: TestScale.isFull, "it is too large for debug; use 'swift test -c release'")
  }

  /// Skips a suite that takes minutes in release, and so hours in debug. Its name ends in `Slow`.
  public static var slow: Self {
    .enabled(
      if: ProcessInfo.processInfo.environment["NOCTURNE_SLOW"] != nil,
      "it is slow; use 'NOCTURNE_SLOW=1 swift test -c release --filter Slow/'")
  }
}
