import NocturneHost
import NocturneKit

/// A frame of a panic's signature, read by the rules of the Python adapter of 0.2.0.
///
/// That adapter depended on the version of Python. Before 3.11, a function lacked its class, and
/// equal statements were counted in the whole file. Before 3.12, a comprehension was a frame of its
/// own. A statement began at the line that Python had blamed.
struct OldPythonFrame: Equatable {
  private var function: [Substring]
  /// The statement, and its number among equal ones.
  private let statement: Substring
  private let number: Int
  /// The text up to the next function, such as the type of a cause.
  private let ending: Substring

  /// Whether that adapter could write `old` for the panic that has the signature `new` today.
  ///
  /// - Parameter log: The panic's traceback, which names the files of its frames.
  static func describe(_ old: String, as new: String, log: [String]) -> Bool {
    let oldFrames: [Self] = frames(of: old)
    let newFrames: [Self] = frames(of: new)
    // A comprehension has displaced the outermost frame.
    let isCut: Bool = old.contains(/<(list|set|dict)comp>/)
    return (isCut ? oldFrames.count <= newFrames.count : oldFrames.count == newFrames.count)
      && zip(oldFrames, newFrames).allSatisfy { $0 == $1 || $0.describes($1, log: log) }
  }

  private func describes(_ new: Self, log: [String]) -> Bool {
    guard let name = function.last, name == new.function.last, ending == new.ending else {
      return false
    }
    if new.statement == "generated" { return statement.hasPrefix("+") }
    let lines: [Substring] = new.statement.split(separator: " \\ ")
    let first: Int? = lines.indices.first { start in
      (start..<lines.count).contains { lines[start...$0].joined(separator: " ") == statement }
    }
    guard let first, function == new.function || new.function.starts(with: function.dropLast())
    else { return false }
    // Only the source shows which of several equal lines it has meant.
    return log.contains { entry in
      guard let place = entry.firstMatch(of: #/File "(.*)", line (\d+), in /#),
        let blamed = Int(place.2), let bytes = try? FileSystem.content(of: String(place.1))
      else { return false }
      let source = String(decoding: bytes, as: UTF8.self)
        .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      let near: Range<Int> = blamed - 1 - lines.count + first..<blamed + first
      return isNumber(of: lines[first], in: near, of: source, lacksClass: function != new.function)
    }
  }

  /// Whether a line in this range has the text, is in the function, and has ``number``.
  private func isNumber(
    of text: Substring, in range: Range<Int>, of source: [Substring], lacksClass: Bool
  ) -> Bool {
    let start: String = "def \(function.last ?? "")("
    let equal: [Int] = source.indices.filter {
      let line = source[$0].drop(while: \.isWhitespace)
      return line.hasPrefix(text)
        && line.dropFirst(text.count).first { !$0.isWhitespace } ?? "#" == "#"
    }
    guard let own = equal.last(where: range.contains),
      let definition = source[...own].lastIndex(where: { $0.contains(start) })
    else { return false }
    let isPlainFunction: Bool = source.contains { $0.trimmingPrefix("async ").hasPrefix(start) }
    if lacksClass, isPlainFunction { return false }
    return equal.count { $0 <= own && (lacksClass || $0 >= definition) } == number
  }

  /// Splits a signature before each function. The first part is the type, and has no function.
  private static func frames(of signature: String) -> [Self] {
    let starts = signature.matches(of: /( in | < )([\w.<>]+) (?=\()/)
    let ends: [String.Index] = starts.map(\.range.lowerBound) + [signature.endIndex]
    var frames: [Self] = [
      Self(function: [], statement: "", number: 1, ending: signature[..<ends[0]])
    ]
    var isComprehension: Bool = false
    for (start, end) in zip(starts, ends.dropFirst()) {
      let function: [Substring] = start.2.split(separator: ".")
      let rest: Substring = signature[start.range.upperBound..<end]
      let parts = rest.wholeMatch(of: #/\((.*?)(?: #(\d+))?\)(\]+(?: \[.*)?)?/#)
      if isComprehension {
        frames[frames.count - 1].function = function
      } else {
        frames.append(
          Self(
            function: function, statement: parts?.1 ?? rest,
            number: parts?.2.flatMap { Int($0) } ?? 1, ending: parts?.3 ?? ""))
      }
      isComprehension = function.last?.hasSuffix("comp>") == true
    }
    // A last comprehension has lost the frame that would name its function.
    return isComprehension && frames.count > 2 ? frames.dropLast() : frames
  }
}
