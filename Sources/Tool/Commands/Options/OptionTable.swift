import NocturneKit
import NocturneReporting
import NocturneRunner

/// The options of every program. Parsing, help and shell completion are derived from this table,
/// and from what a program's systems add.
///
/// A new option needs a static constant and an entry in ``all``. If it does not always apply, it
/// also needs a rule in `IneffectiveOptions`.
package enum OptionTable {
  /// All options, in the order of the help.
  package static let all: [Option] = [
    .seed, .seeds, .runs, .strategy, .bugs, .latency, .precision, .jobs, .failFast, .variant, .case,
    .set,
    .crypto,
    .spec,
    .node, .role, .binary, .real, .disks, .nodeTimeout, .verify, .each, .explain,
    .until, .only, .gdb, .files, .trace, .property, .budget, .out, .emit, .peers, .rounds,
    .bounds, .search, .reduce, .workers, .walks, .steps, .states, .memory, .time, .depth,
    .spill, .checkpoint, .resume, .checkpointEvery, .noExpect, .graph, .save, .explore,
    .config, .library, .simulate, .noDeadlock, .model, .initial, .limit,
    .scenarios, .systems, .models, .mutants, .propositions, .parameters,
    .dialect, .prefix, .cycle, .finite, .task,
    .shard, .report, .format, .compare, .threshold,
    .language, .from, .folder, .package, .run,
    .json, .quiet, .verbose,
    .help,
  ]
}

extension Option {
  // MARK: Selecting runs

  package static let seed = valueOption(
    "seed", "S", .seed, [.hunt, .run, .capacity, .replay, .shrink, .check, .spec],
    excludes: ["seeds"],
    "The seed, below 2^53 (default: the scenario's; for 'hunt' and for random walks, 1)")
  package static let seeds = valueOption(
    "seeds", "A..B", .seeds, [.run, .capacity], excludes: ["seed"],
    "One run for each seed from A to B, both included")
  package static let jobs = valueOption(
    "jobs", "N", .integer(1...1024), [.hunt, .run, .capacity, .audit],
    "Use N threads; the results do not depend on N (default: one for each processor)")
  package static let failFast = valueOption(
    "fail-fast", "N", .integer(1...(1 << 53)), [.hunt, .run],
    "Stop each case, or the hunt, after N failing runs, and report the runs so far")
  package static let variant = valueOption(
    "variant", "V", .text, [.hunt, .run, .capacity, .replay, .shrink, .check],
    "The variant of the system or model (default: the scenario's, or the first)")
  package static let `case` = valueOption(
    "case", "NAME", .text, [.hunt, .run, .capacity, .replay, .shrink, .check],
    "Use only the case with this name")
  package static let set = repeatableOption(
    "set", "KEY=VALUE", .setting, [.hunt, .run, .capacity, .replay, .shrink, .check],
    "Override a field of the scenario, such as 'links.default.loss=0.5 %'")
  package static let crypto = valueOption(
    "crypto", "MODE", .word(["ideal", "memo", "full"]), [.hunt, .run, .capacity, .replay, .shrink],
    "Use ideal signatures, real ones with a cache (memo), or real ones that are always verified (full)"
  )
  package static let spec = flag(
    "spec", [.hunt, .run, .replay, .shrink, .check],
    "Check that the system's TLA+ modules allow every step of the nodes")

  private static let nodeCommands: [Command] = [
    .hunt, .run, .capacity, .replay, .shrink, .check, .report, .merge, .list, .new, .audit, .ledger,
    .explain,
  ]
  package static let node = valueOption(
    "node", "COMMAND", .text, nodeCommands,
    "The command that starts your nodes or your ledger application, in any language; it is split into words and run without a shell"
  )
  package static let role = repeatableOption(
    "role", "NAME=COMMAND", .text, nodeCommands,
    "With --node: the command for one role of the scenario (default: the command of --node)")
  package static let binary = repeatableOption(
    "binary", "ROLE=PATH", .text, nodeCommands,
    "Run one role of the scenario from an unmodified Linux executable or script")
  package static let real = repeatableOption(
    "real", "PATH", .path, nodeCommands,
    "With --binary: let the programs read this real folder, besides /usr, /lib, /bin and /opt")
  package static let disks = valueOption(
    "disks", "DIR", .path, nodeCommands,
    "With --node or --binary: the nodes' initial files, in one folder for each host name, as '--files' writes them"
  )
  package static let nodeTimeout = valueOption(
    "node-timeout", "DURATION", .amount(.time), nodeCommands,
    "With --node or --binary: how long the program may take for one reply (default: 10 s)")
  /// The options that name a user's programs and their files.
  static let ofPrograms: [Option] = [.node, .role, .binary, .real, .disks]

  // MARK: Run output

  package static let verify = flag(
    "verify", [.run], excludes: ["emit", "shard"],
    "Run everything twice, in two processes, and compare byte for byte")
  package static let each = flag(
    "each", [.run, .merge], "Report every seed, not only those that fail")
  package static let explain = flag(
    "explain", [.run, .merge], "Print the causal history of expected violations too")
  package static let until = valueOption(
    "until", "STEP", .integer(0...(1 << 53)), [.replay], "Stop after this step and show the state")
  package static let only = repeatableOption(
    "only", "NODE", .text, [.replay],
    "With --until or --gdb: show or debug this node only, such as 'replica 1'")
  package static let gdb = flag(
    "gdb", [.replay], excludes: ["json", "trace", "files"],
    "With --binary: start gdb on a node at its failure, or after the step of --until")
  package static let files = valueOption(
    "files", "DIR", .path, [.replay], excludes: ["gdb"],
    "Write the nodes' files, at the end or after --until, to a new folder")
  package static let trace = valueOption(
    "trace", "FORM", .word(TraceFormat.allCases.map(\.rawValue)), [.run, .replay],
    excludes: ["gdb"],
    "Trace every event of one seed; 'run' saves the trace with the results, and 'replay' prints it")
  package static let emit = valueOption(
    "emit", "WHAT", .text, [.run], excludes: ["json", "verify", "shard"],
    "Check nothing, and print 'digests', 'marks', or the events A..B")
  package static let out = valueOption(
    "out", "PATH", .path,
    [
      .hunt, .run, .capacity, .replay, .check, .spec, .history, .shrink, .report, .merge, .results,
      .build, .audit,
    ],
    "The folder of results (default: $NOCTURNE_RESULTS, or results); for 'shrink', 'report' and 'build', the file to write"
  )
  package static let property = repeatableOption(
    "property", "P", .text, [.shrink, .check],
    "For 'shrink', the property that must stay violated; for 'check', one to check (default: all)")
  package static let budget = valueOption(
    "budget", "N", .integer(1...1_000_000), [.hunt, .shrink],
    "Try at most this many smaller runs when shrinking (default: 6000; in a hunt, 1500)")

  package static let shard = valueOption(
    "shard", "I/N", .text, [.hunt, .run], excludes: ["verify", "emit", "report"],
    "Split the runs into N shards, and run only shard I; 'merge' combines the shards")
  package static let report = flag(
    "report", [.hunt, .run, .capacity, .merge], excludes: ["shard"],
    "Also write a page in HTML, with plots")
  package static let format = valueOption(
    "format", "FORM", .word(["html"] + ExportFormat.allCases.map(\.rawValue)), [.report],
    excludes: ["json", "compare"],
    "The format of the report (default: from the extension of --out, or html)")
  package static let compare = valueOption(
    "compare", "BASELINE", .path, [.report], excludes: ["format"],
    "Compare verdicts and figures with those of another result, seed by seed")
  package static let threshold = valueOption(
    "threshold", "PERCENT", .integer(0...1_000), [.report],
    "With --compare: the smallest difference that counts, in percent (default: 2)")

  // MARK: Hunting

  package static let runs = valueOption(
    "runs", "N", .integer(1...(1 << 32)), [.hunt], excludes: ["time"],
    "Make exactly N runs; the same command then always gives the same result")
  package static let strategy = valueOption(
    "strategy", "NAMES", .words(HuntStrategy.allCases.map(\.rawValue)), [.hunt],
    "Use only these strategies (default: all)")

  package static let bugs = valueOption(
    "bugs", "DIR", .path, [.hunt],
    "Run the saved failures in this folder first; those with 'known: true' do not fail the hunt")

  // MARK: Capacity

  package static let latency = repeatableOption(
    "latency", "FIGURE=TIME", .text, [.capacity],
    "An upper bound, such as final.p99=300ms; it replaces that figure's bound under 'expect:'")

  package static let precision = valueOption(
    "precision", "PERCENT", .integer(3...100), [.capacity],
    "Make the runs longer until the 95 % interval is within this percentage of the capacity")

  // MARK: Benchmarks

  package static let peers = valueOption(
    "peers", "DIR", .path, [.bench], "The folder of the programs to compare with")
  package static let rounds = valueOption(
    "rounds", "N", .integer(1...99), [.bench], "How many times to run each benchmark (default: 5)")

  // MARK: Model checking

  package static let bounds = valueOption(
    "bounds", "KEY=VALUE,…", .text, [.check], "The size of the model, such as 'managers=4'")
  package static let search = valueOption(
    "search", "HOW", .word(ModelCheckRequest.Search.allCases.map(\.rawValue)), [.check],
    "The search order (default: bfs, which gives shortest counterexamples)")
  package static let reduce = valueOption(
    "reduce", "WHAT", .words(["none", "sets", "por", "symmetry"]), [.check],
    "Use a reduction to explore fewer states (default: check.reduce, or sets for a large scenario)")
  package static let workers = valueOption(
    "workers", "N", .integer(1...256), [.check, .spec],
    "Search breadth first with N threads, unless reduced by por or sets; the result does not depend on N (default: one for each processor)"
  )
  package static let walks = valueOption(
    "walks", "N", .integer(1...1_000_000_000), [.check, .spec],
    "With '--search random' or '--simulate': how many walks (default: 1000)")
  package static let steps = valueOption(
    "steps", "N", .integer(1...1_000_000_000), [.check],
    "With '--search random': the maximum number of steps in a walk (default: 100)")
  package static let states = valueOption(
    "states", "N", .amount(.states), [.check, .spec], "Stop after this many states")
  package static let memory = valueOption(
    "memory", "SIZE", .amount(.memory), [.check, .spec],
    "Stop when the search needs this much memory (default: 4 GiB)"
  )
  package static let time = valueOption(
    "time", "DURATION", .amount(.time), [.hunt, .check, .spec], excludes: ["runs"],
    "Stop after this much time")
  package static let depth = valueOption(
    "depth", "N", .integer(1...1_000_000_000), [.check, .spec],
    "Limit each path to N states, counting the initial state")
  package static let spill = valueOption(
    "spill", "DIR", .path, [.check, .spec], excludes: ["checkpoint", "resume", "graph", "explore"],
    "Continue a breadth-first search in this folder when --memory is full; the files are temporary"
  )
  package static let checkpoint = valueOption(
    "checkpoint", "DIR", .path, [.check], excludes: ["resume", "spill", "graph", "explore"],
    "Save a breadth-first search in this folder, periodically and at its end"
  )
  package static let resume = valueOption(
    "resume", "DIR", .path, [.check], excludes: ["checkpoint", "spill", "graph", "explore"],
    "Resume the search saved in this folder, and keep saving it; give the same model and options"
  )
  package static let checkpointEvery = valueOption(
    "checkpoint-every", "DURATION", .amount(.time), [.check],
    "How long to search between two checkpoints (default: 10 min)")
  package static let noExpect = flag(
    "no-expect", [.check, .spec],
    "Ignore the expected results, and exit with 1 on any violation or deadlock")
  package static let graph = valueOption(
    "graph", "FILE.dot", .path, [.check],
    excludes: ["explore", "save", "spill", "checkpoint", "resume", "json"],
    "Write the state graph in DOT, up to --states states (default: 1000), and check nothing"
  )
  package static let save = valueOption(
    "save", "FILE.yaml", .path, [.check], excludes: ["graph", "explore"],
    "Save a counterexample as a scenario that 'run' replays")
  package static let explore = flag(
    "explore", [.check], excludes: ["graph", "save", "spill", "checkpoint", "resume", "json"],
    "Walk through the states by hand, and check nothing")

  // MARK: TLA+

  package static let config = valueOption(
    "config", "FILE.cfg", .path, [.spec],
    "The model, in TLC's format (default: MODULE.cfg); for a shipped module, also a case's name")
  package static let library = repeatableOption(
    "library", "DIR", .path, [.spec], "A further folder in which to look for imported modules")
  package static let simulate = flag(
    "simulate", [.spec], "Check safety on random walks, in place of the whole search")
  package static let noDeadlock = flag(
    "no-deadlock", [.spec], "Allow states without a next step, as 'CHECK_DEADLOCK FALSE' does")

  // MARK: Lists

  package static let scenarios = flag("scenarios", [.list], "Only the scenarios")
  package static let systems = flag("systems", [.list], "Only the systems")
  package static let models = flag("models", [.list], "Only the models that 'check' explores")
  package static let mutants = flag("mutants", [.list], "Only the mutants and what each breaks")
  package static let propositions = valueOption(
    "propositions", "SYSTEM", .text, [.list], "The facts that the properties of a system may name")
  package static let parameters = valueOption(
    "parameters", "SYSTEM", .text, [.list],
    "The parameters, costs and Byzantine behaviours of a system, with their defaults")

  // MARK: Formulas

  package static let dialect = valueOption(
    "dialect", "D", .word(Dialect.allCases.map(\.rawValue)), [.ltl],
    "How formulas are spelled and grouped (default: nocturne)")
  package static let prefix = valueOption(
    "prefix", "W", .letters, [.ltl], excludes: ["finite"],
    "The part of an infinite word before its cycle"
  )
  package static let cycle = valueOption(
    "cycle", "W", .letters, [.ltl], excludes: ["finite"],
    "The part of an infinite word that repeats")
  package static let finite = valueOption(
    "finite", "W", .letters, [.ltl], excludes: ["prefix", "cycle"], "A finite word")
  package static let task = valueOption(
    "task", "T", .word(LTLBatchCommand.RowOperation.allCases.map(\.rawValue)), [.ltl],
    "What 'batch' does with every row (default: eval)")

  // MARK: Claims

  package static let run = flag(
    "run", [.claims], "Run the experiments, and compare its verdicts with the predictions")

  // MARK: Templates and output formats

  package static let language = valueOption(
    "language", "L", .word(TemplateLanguage.allCases.map(\.rawValue)), [.new],
    "The language of a new system (default: swift)")
  package static let from = valueOption(
    "from", "SCENARIO", .text, [.new], "Copy this scenario, under the new name")
  package static let folder = valueOption(
    "folder", "DIR", .path, [.new], "Create the files below this folder (default: the current one)")
  package static let package = valueOption(
    "package", "URL|DIR", .path, [.new], "Where a new system in Swift finds Nocturne")
  package static let json = flag(
    "json",
    [
      .hunt, .run, .capacity, .replay, .check, .spec, .shrink, .list, .ltl, .audit, .bench, .report,
      .merge,
      .results, .claims, .history, .ledger,
    ],
    excludes: ["gdb", "emit", "graph", "explore", "format"],
    "Print one JSON document on standard output")
  package static let quiet = flag(
    "quiet", [.run, .merge], excludes: ["verbose"], "Print only verdicts, digests and replay lines")
  package static let verbose = flag(
    "verbose", [.hunt, .capacity, .run, .replay, .merge, .check, .spec], excludes: ["quiet"],
    "Print the whole report instead of one screen")
  package static let help = flag("help", Command.allCases, "Show this text")
}
