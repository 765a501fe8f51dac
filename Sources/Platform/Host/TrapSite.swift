/// The message and the source lines of a trap, as far as Swift has printed them.
package struct TrapSite: Equatable {
  private struct Frame {
    let number: Int
    let function: Substring
    /// Such as `Replica.swift:15`; nil in a library, and in code that the compiler has made.
    let place: String?

    init?(_ line: Substring) {
      guard let match = line.prefixMatch(of: /\s*(\d+) [\[\]a-z ]*0x[0-9a-f]+ (.*)/),
        let number = Int(match.1)
      else { return nil }
      self.number = number
      function = match.2.prefixMatch(of: /(?:specialized )?(.+?)(?: \+ \d+)? in\s/)?.1 ?? ""
      place = match.2.firstMatch(of: /([^\/]+\.swift:[1-9]\d*)(?::\d+)?$/).map { String($0.1) }
    }
  }

  private static let maxPlaces: Int = 3
  private static let maxMessageLength: Int = 200
  /// A stack with more frames than this has overflowed.
  private static let maxDepth: Int = 1_000
  /// The files from which the engine calls a node.
  private static let callers: [String] = ["SimulatedNodes", "ByzantineWrapper", "NodeDriver"]

  package let message: String?
  /// The innermost first.
  package let places: [String]

  /// - Parameters:
  ///   - printed: The lines of standard error before the trap.
  ///   - backtrace: The report of Swift's backtracer, which may be turned off.
  package init(printed: some Sequence<Substring>, backtrace: String) {
    let lines: [Substring] = backtrace.split(separator: "\n").drop { !$0.hasSuffix(" crashed:") }
      .dropFirst().prefix { $0.hasPrefix(" ") || $0.hasPrefix(".") || $0.first?.isNumber == true }
      .map(\.self)
    let frames: [Frame] = lines.compactMap(Frame.init)
    let own = printed.reversed().lazy.compactMap {
      $0.firstMatch(
        of: /(?:([^\/\s]+:\d+): )?((?:Fatal error|Precondition failed|Assertion failed)\b.*)/)
    }.first
    var found: [String] = []
    // A long stack has a gap, below which are the engine's frames.
    let inner: [Frame] = lines.prefix { !$0.hasPrefix(".") }.compactMap(Frame.init)
    for place in inner.compactMap(\.place) where found.count < Self.maxPlaces {
      if Self.callers.contains(where: place.hasPrefix) { break }
      if !found.contains(place) { found.append(place) }
    }
    places = found.isEmpty ? own?.1.map { [String($0)] } ?? [] : found
    let text: String? =
      own.map { String($0.2.trimmingPrefix("Fatal error: ")) }
      ?? backtrace.firstMatch(of: /\*\*\* Swift runtime failure: (.*) \*\*\*/).map { String($0.1) }
      ?? Self.describe(frames)
    message = text.map { String($0.prefix(Self.maxMessageLength)) }
  }

  /// An optimised build has no message for the checks of the standard library.
  private static func describe(_ frames: [Frame]) -> String? {
    if frames.contains(where: { $0.number > maxDepth }) { return "stack overflow" }
    let inner: Frame? = frames.prefix { $0.place == nil }.last { !$0.function.isEmpty }
    return inner.map { "a check has failed in \($0.function)" }
  }
}
