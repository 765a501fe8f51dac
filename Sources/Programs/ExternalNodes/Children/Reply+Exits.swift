import NocturneKit
import NocturneOutcomes

extension Conversation.Reply {
  /// The reply that stands for an abort.
  init(abort report: PanicReport) {
    let json = JSON(report.signature)
    self.init(line: Array(json.bytes), panic: (json, report), readsClock: false)
  }

  /// Makes an exit either a panic, or the end of an ordinary step.
  func allowingExit(if isAllowed: (Int) -> Bool) -> Self {
    var reply = self
    if exitCode.map(isAllowed) == true { reply.panic = nil } else { reply.exitCode = nil }
    return reply
  }

  var effectBytes: [UInt8] {
    let parts: [JSON?] = [panic?.json, panic == nil || survivesPanic ? effects : nil, logged]
    return parts.flatMap { $0?.bytes ?? [] }
  }

  /// Returns a field that this kind of reply must have.
  func require(_ field: JSON?, _ name: String) throws(WireError) -> JSON {
    guard let field else {
      throw WireError(message: "the reply has no \"\(name)\"", range: line.indices)
    }
    return field
  }
}
