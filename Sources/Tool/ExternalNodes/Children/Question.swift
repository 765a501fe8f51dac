import Scenarios

/// A line that a child writes during a step. The step goes on when the child has the answer.
enum Question {
  case choice(JSON, options: Int)
  /// `after` is the number of the step's effects so far.
  case fileCall(JSON, after: Int)

  /// Returns the line that answers a question, or throws to refuse it.
  typealias Responder = (Question) throws(WireError) -> [UInt8]

  /// Reads the fields `choose`, `file` and `after`; nil if the line is a step's reply.
  init?(choose: JSON?, file: JSON?, after: JSON?) throws(WireError) {
    if let file {
      guard let after, choose == nil else {
        throw file.error("a file call has the fields \"seq\", \"file\" and \"after\"")
      }
      self = .fileCall(file, after: Int(try after.integer("\"after\"")))
    } else if let choose {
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
    case .fileCall(let json, _): json.error("your program cannot use files on this input")
    }
  }

  /// Equal questions have equal bytes.
  var bytes: [UInt8] {
    switch self {
    case .choice(let json, _): Array(json.bytes)
    case .fileCall(let json, let after): Array(json.bytes) + "\(after)".utf8
    }
  }
}
