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
    let line: String? = code == 0 ? nil : evidence.log.errorLine(at: clock.now)
    if code == Self.notFound, let line, line.contains("error while loading shared libraries") {
      ending = Ending(refusing: "a library that it cannot see; '--real' shows a folder (\(line))")
      return
    }
    var frames: [StackFrame] = code == 0 ? [] : evidence.log.goFrames
    if frames.isEmpty, code != 0 { frames = inspector.frames(of: current) }
    var text: String =
      signal.map { "the program was killed by \(Signal.name(of: $0))" }
      ?? "the program exited with code \(code)"
    if signal != nil, !frames.isEmpty { text += " in " + Self.describe(frames) }
    // Without its numbers, such as its time, the line is the same in each run.
    let reason: String =
      line?.replacing(/\S*\d\S*/, with: "").split(separator: " ").joined(separator: " ") ?? ""
    let type: String =
      signal.map(Signal.name) ?? "exit code \(code)"
      + (reason.isEmpty ? "" : ": " + reason.prefix(120))
    if let line { text += ": " + line }
    if code == 0, processes.dropFirst().contains(where: { !$0.hasEnded }) {
      text += " and left a child behind; a server must stay in the foreground"
    }
    engine.blame(lack: code == 0 ? nil : evidence.suspectedLack(errorLine: line))
    // Without a frame, the whole text would be the signature.
    if frames.isEmpty, code != 0 {
      frames = [StackFrame(function: memory.executable.lastName, place: "end")]
    }
    ending = Ending(text, type: type, frames, exitCode: code)
    ending?.signal = signal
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
