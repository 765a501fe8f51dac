import Synchronization

/// The signature of a panic with its code in place of its line number, which every edit moves.
enum LastingSignature {
  /// Reading the stack needs a traced run, so it is done once for each signature.
  private static let cache = Mutex<[String: String]>([:])

  /// Returns the signature as it is if the log has no stack with that place.
  ///
  /// - Parameter log: Returns the lines that the panicking step has logged.
  static func of(_ signature: String, log: () -> [String]) -> String {
    guard let place = signature.firstMatch(of: /([^ (]+):(\d+)\)$/) else { return signature }
    if let known = cache.withLock({ $0[signature] }) { return known }
    let (lines, file, line) = (log(), place.1, place.2)
    // Python prints the statement below the place, and Go the function above it.
    let pairs = zip(lines, lines.dropFirst())
    let statement = pairs.first { above, _ in above.contains("\(file)\", line \(line),") }?.1
    let call = pairs.first { ($1 + " ").contains("/\(file):\(line) ") }?.0
    let code = statement ?? call?.replacing(/\([^()]*\)$/, with: "")
    let lasting =
      code.map { "\(signature[..<line.startIndex]) \($0.drop(while: \.isWhitespace).prefix(200)))" }
      ?? signature
    cache.withLock { $0[signature] = lasting }
    return lasting
  }
}
