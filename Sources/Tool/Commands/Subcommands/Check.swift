import Determinism
import Diagnostics
import Host
import ModelChecking
import Outcomes
import Registration
import Reporting
import TemporalLogic

extension Subcommand {
  static let check = Subcommand(
    summary: "Explore every run of a model or scenario within bounds, and check its properties",
    details: """
      MODEL is a name from 'nocturne list --models'. For a scenario, its 'check:' section bounds \
      the search; --bounds overrides it, as in 'timers=1,crash=1'. Safety is checked in every \
      state, and liveness on every fair run. A scenario's liveness properties are checked only if \
      'check: expect:' or --property names them. A model's search continues after a violation. Each \
      variant declares what it violates, and the exit code is 0 if exactly that is violated. With \
      --no-expect any violation gives 1. So does a model's deadlock (NoDeadlock), even if its runs \
      may end. The exit code is 2 if a limit or Ctrl-C came first. It is also 2 if \
      '--reduce hints' finds nothing, unless the scenario expects 'not-found'. --checkpoint saves a \
      breadth-first search periodically, at its end, and on a limit, Ctrl-C or SIGTERM. --resume \
      continues it and gives the same report; limits and workers may differ. The graph for \
      temporal formulas is not saved, nor is a scenario's search with '--reduce por'. If a \
      checkpoint cannot be written, the exit code is 74 and the previous one is kept. A damaged \
      checkpoint, or one from another search, gives 65. --spill continues a breadth-first search \
      on disk when --memory is full, and gives the same report. Its files are removed at the end, \
      and --checkpoint does not save them. It does not apply to '--reduce por' or to temporal \
      formulas.
      """,
    operands: Operands(
      "MODEL-OR-SCENARIO", count: 1...1, kind: .modelOrScenario),
    action: checkModel)
}

private func checkModel(
  _ arguments: ParsedArguments, _ console: any Console, _ program: Program
) -> ExitCode {
  Interrupt.catchFirst()
  do throws(CheckRefusal) {
    let name = arguments.operands[0]
    let entry = program.models.first { $0.name == name }
    let subject =
      if let entry {
        try CheckSubject(entry, arguments)
      } else {
        try CheckSubject(scenario: name, arguments, console, program)
      }
    for word in CheckChoice.reductions(arguments) where !subject.reductions.contains(word) {
      console.writeErrorLine(
        "warning: '--reduce \(word)' is left out: it cannot be combined with the other reduction here"
      )
    }
    return try CheckWork(subject, arguments, console).perform()
  } catch {
    if !error.isTold { console.writeError(error.diagnostics.rendered) }
    if arguments.has(.json) {
      console.writeLine(
        CheckDocument.refusal(exit: Int(error.exit.rawValue), diagnostics: error.diagnostics))
    }
    return error.exit
  }
}
