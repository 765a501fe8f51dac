import NocturneKit
import NocturneHost
import NocturneModelChecking
import NocturneRunner

/// `check --explore`: lists the enabled steps of a state, and takes the step that the user chooses.
struct InteractiveExplorer {
  let walk: any SteppableModel
  /// Converts a path to the text of a scenario; nil when exploring a compiled model.
  let exporter: CounterexampleExporter?
  /// The command line, for the header of a saved scenario.
  let command: String
  let console: any Console
  /// The visited states, each with the menu number that chose it.
  private(set) var path: [(row: [UInt32], number: Int)] = []
  /// The redo stack.
  private(set) var undone: [(row: [UInt32], number: Int)] = []

  private static let help = """
      N       take step N
      b       go back, as often as you like
      f       go forward again
      p       show the numbers of the path so far
      w FILE  save those numbers, so that '--explore < FILE' repeats the path; if you explore a
              scenario and FILE ends in '.yaml', save the path as a scenario for 'run'
      q       quit

    """

  /// Reads commands until `q` or the end of the input.
  mutating func run() -> ExitCode {
    console.write("Walk through the states: a number takes a step, 'q' ends, '?' shows help.\n\n")
    let initial = walk.initial
    if initial.count == 1 {
      path = [(initial[0], 1)]
    } else {
      console.writeLine(
        "\(initial.count) initial states: choose one by number; each shows how it differs from the first"
      )
    }
    printState()
    var exit = ExitCode.met
    while let line = console.readLine(prompt: "> ") {
      let words = line.split(separator: " ").map(String.init)
      guard let word = words.first else { continue }
      switch word {
      case "q": return exit
      case "?": console.write(Self.help)
      case "b": goBack()
      case "f":
        guard let next = undone.popLast() else {
          console.writeLine("there is no step to redo")
          continue
        }
        path.append(next)
        printState()
      case "p": console.writeLine(numbers)
      case "w":
        guard words.count == 2 else {
          console.writeLine("'w' takes the name of a file")
          continue
        }
        // Continue after a failed write, so that the path is not lost.
        if let failure = savePath(to: words[1]) { exit = failure }
      default: takeStep(word)
      }
    }
    return exit
  }

  private var numbers: String { path.map { "\($0.number)" }.joined(separator: " ") }

  /// The menu: the initial states, or the steps that leave the last state.
  private var choices: [(text: String, row: [UInt32])] {
    guard let last = path.last else {
      let initial = walk.initial
      return initial.map {
        (Self.menuText("begins", walk.changedVariables(fromState: initial[0], to: $0)), $0)
      }
    }
    return walk.enabledSteps(inState: last.row).map { (Self.menuText($0.text, $0.changes), $0.row) }
  }

  private static func menuText(_ step: String, _ changes: [ModelVariable]) -> String {
    let changes = changes.map { "\($0.name) = \($0.value)" }.joined(separator: "; ")
    return changes.isEmpty ? step : "\(step): \(changes)"
  }

  private func printState() {
    if let last = path.last {
      console.writeLine("after \(path.count - 1) \(path.count == 2 ? "step" : "steps"):")
      for variable in walk.variableValues(inState: last.row) {
        console.writeLine("  \(variable.name) = \(variable.value)")
      }
      let holds = walk.truePropositions(inState: last.row)
      if !holds.isEmpty { console.writeLine("  true here: \(holds.joined(separator: ", "))") }
    }
    let choices = choices
    if choices.isEmpty { console.writeLine("no step leaves this state") }
    for (index, choice) in choices.enumerated() {
      // Many forged messages have the same text and effect. List only the first of them.
      func isDuplicate(_ other: (text: String, row: [UInt32])) -> Bool { other == choice }
      if choices[..<index].contains(where: isDuplicate) { continue }
      let others = choices[(index + 1)...].count(where: isDuplicate)
      console.writeLine(
        "  \(index + 1). \(choice.text)" + (others > 0 ? " (and \(others) steps like it)" : ""))
    }
  }

  private mutating func takeStep(_ word: String) {
    let choices = choices
    guard let number = Int(word), choices.indices.contains(number - 1) else {
      console.writeLine(
        choices.isEmpty
          ? "there is no step to take; 'b' goes back, 'q' ends"
          : "'\(word)' is not a step: enter a number from 1 to \(choices.count), or '?'")
      return
    }
    undone = []
    path.append((choices[number - 1].row, number))
    printState()
  }

  private mutating func goBack() {
    guard let last = path.popLast() else { return console.writeLine("this is the beginning") }
    undone.append(last)
    if path.isEmpty, walk.initial.count == 1 {
      path.append(undone.removeLast())
      return console.writeLine("this is the beginning")
    }
    printState()
  }

  private func savePath(to file: String) -> ExitCode? {
    // A single initial state needs no choice.
    let chosen = walk.initial.count == 1 ? path.dropFirst() : path[...]
    var text = chosen.map { "\($0.number)\n" }.joined()
    var written = "\(chosen.count) steps"
    let isScenario = file.hasSuffix(".yaml")
    // A file of numbers has no checksum line that marks it as ours, so it is never replaced.
    if isScenario ? ChecksummedFile.isUserCreatedOrEdited(file) : FileSystem.kind(of: file) != nil {
      console.writeLine(
        "'\(file)' exists, and 'check' has not written it, or somebody has changed it")
      return nil
    }
    if isScenario {
      do {
        guard let scenario = try scenarioText() else { return nil }
        text = scenario
        written = "\(file), for 'nocturne run' and 'nocturne replay'"
      } catch {
        return error.writeDiagnostics(console).exit
      }
    }
    do throws(FileError) {
      try isScenario ? ChecksummedFile.write(text, to: file) : AtomicFile.write(text, to: file)
    } catch {
      return Command.printFileError(error, console)
    }
    console.writeLine("written: \(written)")
    return nil
  }

  /// Converts the path to a scenario. If there is none, prints the reason and returns nil.
  private func scenarioText() throws(RunFailure) -> String? {
    guard let first = path.first, let last = path.last else {
      console.writeLine("choose an initial state first")
      return nil
    }
    let ordinals = path.dropFirst().map { $0.number - 1 }
    guard let exporter, let steps = walk.scheduleForPath(from: first.number - 1, ordinals) else {
      console.writeLine(
        "a model's run cannot be saved as a scenario: use another file name to save the step numbers"
      )
      return nil
    }
    let ending = "_violated"
    let violated = walk.truePropositions(inState: last.row).filter { $0.hasSuffix(ending) }
      .map { String($0.dropLast(ending.count)) }
    return try exporter.scenarioYAML(walked: steps, violating: violated, command: command)
  }
}
