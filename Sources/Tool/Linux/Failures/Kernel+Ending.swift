import NocturneExternalNodes
import NocturneKit

/// The end of a node's program.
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
      ending = Ending(refusing: "a library that it cannot see; '--real' shows a folder (\(line))")
      return
    }
    engine.blame(lack: evidence.suspectedLack(errorLine: line))
    ending = failure(signal: signal, code: code, line: line)
    ending?.signal = signal
  }

  private func failure(signal: Int?, code: Int, line: String?) -> Ending {
    var frames: [StackFrame] =
      evidence.log.goFrames(at: clock.now)
      + [line.flatMap(RecentLog.placeOfRustPanic)].compactMap(\.self)
    var text: String =
      signal.map { "the program was killed by \(Signal.name(of: $0))" }
      ?? "the program exited with code \(code)"
    if frames.isEmpty, let child = evidence.crashedChild, clock.now - child.time <= RecentLog.maxAge
    {
      frames = child.frames
      text += ", after \(Signal.name(of: child.signal)) had killed its child\(Self.place(frames))"
    } else if frames.isEmpty {
      frames = inspector.frames(of: current)
      if signal != nil || line == nil { text += Self.place(frames) }
    }
    // Without its numbers and paths, such as its time, the line is the same in each run.
    let words: [Substring] = (line ?? "").split(separator: " ").filter { !$0.contains(/[\d\/]/) }
    let reason: String = words.isEmpty ? "" : ": " + words.joined(separator: " ").prefix(160)
    // Without a frame, the whole text would be the signature.
    if frames.isEmpty { frames = [StackFrame(function: memory.executable.lastName, place: "end")] }
    return Ending(
      text + (line.map { ": " + $0 } ?? ""),
      type: (signal.map(Signal.name) ?? "exit code \(code)") + reason, frames, exitCode: code)
  }

  /// Its parent decides whether that is a failure. A role's pattern can make a fact of the line.
  func noteCrash(ofChild child: GuestProcess, by signal: Int) {
    let frames: [StackFrame] = inspector.frames(of: current)
    evidence.crashedChild = (signal, frames, clock.now)
    let line: String =
      "the child \(child.id) was killed by \(Signal.name(of: signal))\(Self.place(frames))\n"
    engine.channel.log(Bytes(line.utf8))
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
