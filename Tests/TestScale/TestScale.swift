/// How much work the tests do. The engines are many times slower in a debug build, so there the
/// tests draw fewer cases. CI runs both builds.
public enum TestScale {
  /// Whether this is a release build. A single search that cannot be made smaller requires it.
  #if DEBUG
    public static let isFull = false
  #else
    public static let isFull = true
  #endif

  /// Returns `full` in a release build, and `quick` in a debug build.
  public static func count<Count: BinaryInteger>(_ full: Count, quick: Count) -> Count {
    isFull ? full : quick
  }

  /// Returns all cases in a release build. In a debug build, returns at most `quick` of them,
  /// evenly spaced from the first.
  public static func sample<Case>(_ cases: [Case], quick: Int) -> [Case] {
    isFull || cases.count <= quick ? cases : (0..<quick).map { cases[$0 * cases.count / quick] }
  }
}
