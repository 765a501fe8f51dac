import NocturneHost
import NocturneKit
import NocturneOutcomes

/// The lines between the engines and one child, during one run or search. Not thread-safe.
///
/// A node's step cannot throw. So the first failure is kept, and all later inputs get no reply.
final class Conversation {
  /// An input line, the child's next line, and its standard error between them.
  typealias Exchange = (input: [UInt8], output: [UInt8], log: [UInt8])
  /// A failure, and the index of its exchange.
  typealias Difference = (index: Int, failure: ChildFailure)

  /// The fields of the child's lines after its hello.
  enum Key: String, CaseIterable {
    case seq, `do`, state, choose, panic, result, operation
    case readClock, undescribed, abstraction, file, after, sockets, refused, exit
    case loaded, read, spins, logged, survives, calls
  }

  /// The last line of a step. Its values point into `line`.
  struct Reply {
    let line: [UInt8]
    var effects: JSON?
    var state: JSON?
    /// The reason why the child cannot describe the state.
    var undescribed: JSON?
    var panic: (json: JSON, report: PanicReport)?
    var result: JSON?
    var operation: JSON?
    var abstraction: JSON?
    /// Whether the node may have read its clock. It is true unless the reply denies it.
    let readsClock: Bool
    /// Nil unless the program has ended itself.
    var exitCode: Int?
    /// Only the kernel of a binary has these; see ``BinaryWatch``.
    var loaded: JSON?
    var spins: JSON?
    var calls: JSON?
    /// A hash of what a binary has logged, so that the digest and a second process cover that.
    var logged: JSON?
    /// Whether the panic is that of a binary's child or thread, so that the node goes on.
    var survivesPanic: Bool = false
  }

  private static let maxQuestions = 100_000
  /// A run records its exchanges until they take this many bytes.
  static let maxTapeBytes = 128 << 20

  /// The recorded exchanges, for a second child to repeat. It may lack the later ones.
  private(set) var tape: [Exchange] = []
  private(set) var exchangeCount = 0
  private(set) var failure: ChildFailure?
  /// The child's standard error during the last step.
  var log: [UInt8] = []

  /// Once this is true, a slow step counts as timed out.
  var shouldStop: () -> Bool = { false }

  /// Whether the addressee of the latest input has a paused task.
  var isInPause = false

  /// The steps that are likely to hang if the latest one has. A hang in a pause says nothing about
  /// the others.
  var kindOfHang: String { lastInputKind + (isInPause ? " in a pause" : "") }

  /// Starts the successor of a child that has aborted. Without it, an abort ends the conversation.
  var startChild: (() -> Child?)?

  /// Nil if `script` gives the replies.
  private var child: Child?
  private var script: ArraySlice<Exchange>
  private var tapeBytesLeft: Int
  private var sequenceNumber: UInt64 = 0
  private var lastInput: [UInt8] = []
  /// The panic that the child has sent as it exited in the latest step.
  private var lastWords: PanicReport?
  private var liveInstances: Set<Int> = []
  private var instanceCount = 0
  /// The highest instance number on the tape.
  private var tapedInstanceCount = 0
  private var tapeBeforeStep = (length: 0, instanceCount: 0)

  init(with child: Child, maxTapeBytes: Int) {
    self.child = child
    script = []
    tapeBytesLeft = maxTapeBytes
  }

  /// A conversation without a child. It repeats the replies of a tape, and fails at its end.
  init(playing tape: ArraySlice<Exchange>) {
    child = nil
    script = tape
    tapeBytesLeft = 0
  }

  /// The kind of the latest input, such as `timer tick` or `message VOTE`.
  var lastInputKind: String {
    let members = (try? JSON(parsing: lastInput))?.members ?? []
    return members.filter {
      $0.key.isString("in") || $0.key.isString("type") || $0.key.isString("name")
    }
    .compactMap { try? $0.value.string("") }.joined(separator: " ")
  }

  /// Describes an exit or a hang in the latest step; nil after any other failure.
  var abort: PanicReport? {
    guard let failure, failure.isAbort else { return nil }
    if let lastWords { return lastWords }
    let hang = child?.isProgram == true ? "is in a busy loop" : "did not answer in time"
    let cause = failure.kind == .exited ? failure.summary : "your program \(hang)"
    return PanicReport(Panic("\(cause) (\(lastInputKind))"))
  }

  /// Goes on after an abort with a new child, which has no instances. Returns false if it cannot.
  ///
  /// The tape ends before the step that aborted.
  func replaceChild() -> Bool {
    guard failure?.isAbort == true, !shouldStop(), let next = startChild?() else { return false }
    child = next
    failure = nil
    liveInstances = []
    tapeBytesLeft = 0
    lastWords = nil
    tape.removeSubrange(tapeBeforeStep.length...)
    tapedInstanceCount = tapeBeforeStep.instanceCount
    return true
  }

  /// See `LineProcess.sharingProcessor`.
  func sharingProcessor<Value>(_ body: () -> Value) -> Value {
    if let child { child.process.sharingProcessor(body) } else { body() }
  }

  /// Gives an instance to gdb, unless the conversation has failed.
  func debug(_ instance: Int?) {
    guard failure == nil else { return }
    do { try child?.debug(instance) } catch { failure = error }
  }

  /// The places at which the tasks of an instance wait, if it is a program on the kernel.
  func waitingTasks(of instance: Int) -> [String] {
    failure == nil ? child?.waitingTasks(of: instance) ?? [] : []
  }

  func makeInstance() -> Int {
    instanceCount += 1
    liveInstances.insert(instanceCount)
    return instanceCount
  }

  func drop(_ instance: Int) {
    if liveInstances.remove(instance) != nil { child?.drop([instance]) }
  }

  /// Drops all instances, and returns the child if it can serve another conversation.
  func finish() -> Child? {
    for instance in liveInstances.sorted() { drop(instance) }
    return child
  }

  func fail(_ failure: ChildFailure) {
    if self.failure == nil { self.failure = child?.process.terminate(after: failure) ?? failure }
  }

  /// Fails because of a mistake in the last reply.
  func fail(_ error: WireError, in line: [UInt8]) {
    AdapterAge.noteSymptom()
    var failure = ChildFailure(error, in: line, called: "reply")
    failure.details.insert("input: " + excerpt(lastInput), at: 0)
    fail(failure)
  }

  /// Sends an input, answers the child's questions, and returns its reply; nil after a failure.
  ///
  /// - Parameter fields: The input's JSON fields after `seq` and `id`, each with a comma before it.
  /// - Parameter isCounted: If false, the input leaves no trace in the `seq` of later ones.
  func call(
    _ instance: Int?, _ fields: [UInt8], describes: Bool = false, isCounted: Bool = true,
    answer: Question.Responder = { question throws(WireError) in throw question.refusal }
  ) -> Reply? {
    if isCounted { sequenceNumber += 1 }
    lastInput = []
    lastInput.reserveCapacity(fields.count + 48)
    lastInput.add("{\"seq\":", sequenceNumber)
    if let instance { lastInput.add(",\"id\":", instance) }
    lastInput += fields
    lastInput.add(describes ? ",\"describe\":true}" : "}")
    log = []
    tapeBeforeStep = (tape.count, tapedInstanceCount)
    // The tape must not end inside a step, or the second child would still wait for a choice.
    let isTaped = tapeBytesLeft > 0
    var input = lastInput
    var questions = 0
    while let line = exchange(input, isTaped: isTaped) {
      do throws(WireError) {
        let json = try JSON(parsing: line)
        let field = try json.fields("a reply", Key.self)
        guard field[.seq]?.number == sequenceNumber else {
          throw (field[.seq] ?? json).error(
            "the reply must have \"seq\":\(sequenceNumber)", hint: "write one reply for each input")
        }
        if let refusal = try field[.refused]?.string("\"refused\"") {
          let summary: String = "your program uses what Nocturne cannot simulate: \(refusal)"
          fail(ChildFailure(.invalid, summary, details: child?.hintAfterRefusal ?? []))
          return nil
        }
        for path in try field[.read]?.list("\"read\"") ?? [] {
          LoadedFiles.note(try path.string("a path"))
        }
        guard let question = try Question(field) else { return try reply(field, in: line) }
        questions += 1
        guard questions <= Self.maxQuestions else {
          if field[.sockets] != nil {
            return Reply(
              abort: PanicReport(Panic("your program is in a busy loop of socket calls")))
          }
          throw json.error("the step makes more than \(Self.maxQuestions) choices or file calls")
        }
        input = try answer(question)
      } catch {
        fail(error, in: line)
      }
    }
    return nil
  }

  /// Reads the last line of a step. Returns nil if the child is about to exit.
  private func reply(_ field: JSON.Fields<Key>, in line: [UInt8]) throws(WireError) -> Reply? {
    if let flag = field[.readClock], flag.boolean == nil {
      throw flag.error("\"readClock\" must be true or false")
    }
    let panic = try field[.panic].map { json throws(WireError) in
      (json: json, report: PanicReport(ofNode: try Panic(wire: json)))
    }
    // The exit of a child that hosts all nodes is the end of them all.
    if let panic, let code = field[.exit]?.intValue, child?.isProgram == false {
      lastWords = panic.report
      fail(ChildFailure(.exited, "your program exited with code \(code)"))
      failure?.details.insert("input: " + excerpt(lastInput), at: 0)
      return nil
    }
    return Reply(
      line: line, effects: field[.do], state: field[.state], undescribed: field[.undescribed],
      panic: panic, result: field[.result], operation: field[.operation],
      abstraction: field[.abstraction], readsClock: field[.readClock]?.boolean ?? true,
      exitCode: field[.exit]?.intValue, loaded: field[.loaded], spins: field[.spins],
      calls: field[.calls], logged: field[.logged], survivesPanic: field[.survives]?.boolean == true
    )
  }

  private func exchange(_ input: [UInt8], isTaped: Bool) -> [UInt8]? {
    guard failure == nil else { return nil }
    exchangeCount += 1
    guard let child else {
      if script.isEmpty { failure = ChildFailure(.exited, "the tape has ended") }
      log += script.first?.log ?? []
      return script.popFirst()?.output
    }
    do {
      let output = try child.exchange(input, shouldStop: shouldStop)
      let errors = child.process.recentErrors
      log += errors
      tapeBytesLeft -= input.count + output.count + errors.count + 100
      if isTaped {
        tape.append((input, output, errors))
        tapedInstanceCount = instanceCount
      }
      return output
    } catch {
      if error.kind == .exited { AdapterAge.noteSymptom() }
      failure = error
      return nil
    }
  }

  /// Sends the tape's inputs to another child.
  ///
  /// - Parameter shouldStop: Ends the comparison early. That terminates the other child.
  /// - Returns: The first difference, and its index in the tape; nil if there is none.
  func findDifference(in other: Child, shouldStop: () -> Bool) -> Difference? {
    // Both processes may change a global variable alike. Only a second pass then differs.
    other.process.sharingProcessor {
      repeatTape(in: other, shouldStop) ?? repeatTape(in: other, shouldStop)
    }
  }

  /// The part of a state that a child can describe may depend on its earlier runs. Only traces
  /// show such a state, because a search refuses it. And a process reads a module only once.
  private static func differOnlyByEarlierRuns(_ first: [UInt8], _ second: [UInt8]) -> Bool {
    let replies = [first, second].map { (try? JSON(parsing: $0))?.members ?? [] }
    let names = replies.map { $0.map { (try? $0.key.string("a key")) ?? "" } }
    let ignored: [String] =
      ["read"] + (names.joined().contains("undescribed") ? ["state", "undescribed"] : [])
    let others = zip(names, replies).map { names, members in
      zip(names, members).filter { name, _ in !ignored.contains(name) }
        .map { _, member in [member.key.bytes, member.value.bytes] }
    }
    return names.joined().contains(where: ignored.contains) && others[0] == others[1]
  }

  private func repeatTape(in other: Child, _ shouldStop: () -> Bool) -> Difference? {
    for (index, (input, output, _)) in tape.enumerated() {
      if shouldStop() {
        other.process.terminate()
        return nil
      }
      do {
        let second = try other.exchange(input, shouldStop: shouldStop)
        if second == output || Self.differOnlyByEarlierRuns(output, second) { continue }
        let failure = ChildFailure(
          .nondeterministic,
          "your program is not deterministic: it replied differently when a second process repeated the run",
          input: input, output, second)
        return (index, other.process.terminate(after: failure))
      } catch {
        return error.kind == .timedOut && shouldStop() ? nil : (index, error)
      }
    }
    other.drop(Array(stride(from: 1, through: tapedInstanceCount, by: 1)))
    return nil
  }
}
