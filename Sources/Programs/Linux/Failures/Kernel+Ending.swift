import NocturneExternalNodes
import NocturneKit

/// The end of a node's program, or the failure of one of its children or threads.
struct Ending {
  /// Those of the last reply, besides its effects.
  let fields: [(String, JSON)]
  /// The signal that has killed the program.
  var signal: Int?

  init(refusing thing: String) { fields = [("refused", JSON(thing))] }

  fileprivate init(_ text: String, type: String, _ frames: [StackFrame], exitCode: Int?) {
    let list: [JSON] = frames.map { JSON(list: [JSON($0.function), JSON($0.place)]) }
    let panic = JSON(object: [
      ("text", JSON(text)), ("type", JSON(type)), ("frames", JSON(list: list)),
    ])
    fields = [("panic", panic)] + (exitCode.map { [("exit", JSON($0))] } ?? [])
  }
}

extension Kernel {
  private static let maxShownFrames: Int = 3
  /// The exit code of the dynamic linker, and of a shell, for something that is missing.
  private static let notFound: Int = 127

  /// Ends the node's first process. As in a container, all others end with it.
  ///
  /// - Parameter status: The result of `wait`.
  func endProgram(status: Int) {
    reportUncaughtError()
    sendMappedStores()
    let signal: Int? = status.has(0xFF) ? status : nil
    inspector.stop(current, signal: signal)
    let code: Int = signal.map { 128 + $0 } ?? status >> 8
    guard code != 0 else {
      let hasChildren: Bool = processes.dropFirst().contains { !$0.hasEnded }
      let remark: String =
        hasChildren ? " and left a child behind; a server must stay in the foreground" : ""
      engine.blame(lack: nil)
      ending = Ending("the program exited with code 0" + remark, type: "", [], exitCode: 0)
      return
    }
    let line: String? = evidence.log.errorLine(at: clock.now, isExit: signal == nil)
    if code == Self.notFound, let line, line.contains("error while loading shared libraries") {
      ending = Ending(
        refusing:
          "a library that it cannot see; '--real' shows the folders of a program and its libraries (\(line))"
      )
      return
    }
    if line?.contains(/[Ss]hadow memory|Sanitizer.*(memory mapping|shadow)/) == true {
      ending = Ending(refusing: "a sanitizer's shadow memory; build without it")
      return
    }
    ending = failure(of: "the program", signal: signal, code: code, line: line, exitCode: code)
  }

  /// Reports a child that ends by a signal for a crash, in the handler of one, or by a panic of Go.
  func reportAnyCrash(ofChild child: GuestProcess, status: Int) {
    let signal: Int? = Signal.crashes.contains(status) ? status : nil
    let isInHandler: Bool =
      current.lastFault.map { current.signals.mask.has(Signal.set(of: $0)) } == true
    let hasFailed: Bool =
      status >> 8 != 0 && (isInHandler || !evidence.log.goFrames(at: clock.now).isEmpty)
    guard signal != nil || hasFailed else { return }
    reportUncaughtError()
    let line: String? = evidence.log.errorLine(at: clock.now, isExit: false)
    let name: String = "its child \(child.memory.executable.lastName)"
    survive(failure(of: name, signal: signal, code: status >> 8, line: line, exitCode: nil))
    evidence.log.forgetCrashOfGo()
  }

  /// Reports the failure of a thread in Rust or Java, of which only the log tells.
  func reportUncaughtError() {
    guard let error = evidence.log.uncaught.take() else { return }
    engine.blame(lack: evidence.suspectedLack(errorLine: error.line))
    let callers: [StackFrame] = error.isOnStack ? inspector.frames(of: current) : []
    let text: String = "a thread has failed\(Self.place(callers)): \(error.line)"
    let type: String = "uncaught error" + Self.reason(in: error.message)
    let frames: [StackFrame] = Array((error.frames + callers).prefix(Self.maxShownFrames))
    survive(Ending(text, type: type, frames, exitCode: nil))
  }

  /// Ends the node with a panic that the program has sent.
  ///
  /// - Parameter stacks: Lists of return addresses. The first one with the user's code counts.
  func endInPanic(_ text: String, type: String, stacks: [[Int]]) {
    sendMappedStores()
    inspector.stop(current, signal: nil)
    engine.blame(lack: evidence.suspectedLack(errorLine: text))
    let frames: [StackFrame] =
      stacks.lazy.map { self.inspector.frames(returningTo: $0, in: self.memory) }.first {
        !$0.isEmpty
      }
      ?? inspector.frames(of: current)
    ending = Ending(
      text + Self.place(frames), type: type, frames.isEmpty ? [lastFrame] : frames, exitCode: nil)
  }

  /// Without a frame, a failure's whole text would be its signature.
  private var lastFrame: StackFrame {
    StackFrame(function: memory.executable.lastName, place: Panic.unknownPlace)
  }

  /// Ends the step with a panic. Then the node goes on, as it would on Linux.
  private func survive(_ failure: Ending) {
    sendMappedStores()
    inspector.stop(current, signal: failure.signal)
    endStep(wakingAt: [deadline(after: Nanoseconds.microsecond)], after: failure)
  }

  private func failure(of name: String, signal: Int?, code: Int, line: String?, exitCode: Int?)
    -> Ending
  {
    engine.blame(lack: evidence.suspectedLack(errorLine: line))
    var text: String =
      signal.map { "\(name) was killed by \(Signal.name(of: $0))" }
      ?? "\(name) exited with code \(code)"
    // A fault has no message of its own, so any line may have come just before it.
    let message: String = signal.map(Signal.faults.contains) == true ? "" : line ?? ""
    let type: String = (signal.map(Signal.name) ?? "exit code \(code)") + Self.reason(in: message)
    var frames: [StackFrame] = evidence.log.goFrames(at: clock.now)
    if frames.isEmpty {
      frames = inspector.frames(of: current)
      if signal != nil || line == nil { text += Self.place(frames) }
      // All failures of a script end in the same functions of its interpreter.
      if Traceback.isInterpreter(memory.executable.lastName) {
        frames = message.isEmpty ? [] : evidence.log.scriptFrames(at: clock.now)
      }
    }
    if frames.isEmpty { frames = [lastFrame] }
    var failure: Ending = Ending(
      text + (line.map { ": " + $0 } ?? ""), type: type, frames, exitCode: exitCode)
    failure.signal = signal
    return failure
  }

  /// Without its numbers and paths, such as its time, a message is the same in each run.
  private static func reason(in message: String) -> String {
    let words: [Substring] = message.split(separator: " ").filter { !$0.contains(/[\d\/]/) }
    return words.isEmpty ? "" : ": " + words.joined(separator: " ").prefix(160)
  }

  private static func place(_ frames: [StackFrame]) -> String {
    guard let first = frames.first else { return "" }
    return (first.place == StackFrame.overflow ? " after a stack overflow in " : " in ")
      + describe(frames)
  }

  /// The engine has stopped waiting, so only the log can still reach it.
  func endInBusyLoop() {
    engine.channel.log(Bytes("\n\(LinuxBinary.busyLoopPrefix)\(describeStack())\n".utf8))
    engine.channel.end()
  }

  func describeStack() -> String {
    let frames: [StackFrame] = inspector.frames(of: current)
    return frames.isEmpty ? memory.executable.lastName : Self.describe(frames)
  }

  private static func describe(_ frames: [StackFrame]) -> String {
    frames.prefix(maxShownFrames).map(\.function).joined(separator: " < ")
  }
}
