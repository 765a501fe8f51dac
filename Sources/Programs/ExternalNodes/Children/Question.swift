import NocturneKit

/// A line that a child writes during a step. The step goes on when the child has the answer.
enum Question {
  enum SystemCall {
    /// `after` is the number of the step's effects so far.
    case file(JSON, after: Int)
    case sockets(JSON)
  }

  case choice(JSON, options: Int)
  case call(SystemCall)

  /// Returns the line that answers a question, or throws to refuse it.
  typealias Responder = (Question) throws(WireError) -> [UInt8]

  /// Returns nil if the line is a step's reply.
  init?(_ field: JSON.Fields<Conversation.Key>) throws(WireError) {
    if let calls = field[.sockets] {
      self = .call(.sockets(calls))
    } else if let file = field[.file] {
      guard let after = field[.after], field[.choose] == nil else {
        throw file.error("a file call has the fields \"seq\", \"file\" and \"after\"")
      }
      self = .call(.file(file, after: Int(try after.integer("\"after\""))))
    } else if let choose = field[.choose] {
      guard let options = choose.number, options > 0 else {
        throw choose.error("a choice needs a positive number of options")
      }
      self = .choice(choose, options: Int(options))
    } else {
      return nil
    }
  }

  static func answer(choosing option: Int) -> [UInt8] { Array("{\"chosen\":\(option)}".utf8) }

  /// The answer with which a step ends after it has left its recorded course.
  var anyAnswer: [UInt8] {
    if case .choice = self { return Self.answer(choosing: 0) }
    return Array(#"{"error":"EIO","tickets":0}"#.utf8)
  }

  var refusal: WireError {
    switch self {
    case .choice(let json, _): json.error("your program cannot choose on this input")
    case .call(.sockets(let json)): json.error("your program cannot use sockets on this input")
    case .call(.file(let json, _)): json.error("your program cannot use files on this input")
    }
  }

  /// Equal questions have equal bytes.
  var bytes: [UInt8] {
    switch self {
    case .choice(let json, _), .call(.sockets(let json)): Array(json.bytes)
    case .call(.file(let json, let after)): Array(json.bytes) + "\(after)".utf8
    }
  }
}

extension Question {
  /// The most options of a choice that a search tries.
  private static let maxExploredOptions = 1_024

  static func choose(
    _ json: JSON, _ count: Int, _ isExplored: Bool, _ context: inout Context<External>
  ) throws(WireError) -> Int {
    guard !isExplored || count <= Self.maxExploredOptions else {
      throw json.error(
        "'check' tries every option of a choice, and this one has more than \(Self.maxExploredOptions)",
        hint: "add a parameter that makes the choice smaller, and set it under 'check.with'")
    }
    guard !isExplored || context.nextScriptedAnswer ?? 0 < count else {
      throw json.error("the same step has had more options before, so it is not deterministic")
    }
    return context.choose(count)
  }
}
