extension Command {
  /// The examples with which its help opens: the arguments, and what they do.
  var examples: KeyValuePairs<String, String> { Self.allExamples[self] ?? [:] }

  private static let allExamples: [Command: KeyValuePairs<String, String>] = [
    .run: [
      "signed-vote": "a shipped scenario",
      "my.yaml --node 'python3 node.py' --seeds 1..100": "your own nodes, with 100 seeds",
      "noc-partition-heal --report": "a page with latency and throughput",
      "bugs --node 'python3 node.py'": "all failures that you have kept in a folder",
    ],
    .replay: [
      "signed-vote --case broken --seed 2": "a failure, with its page",
      "signed-vote --case broken --seed 2 --trace text": "every event of that run",
    ],
    .hunt: [
      "hotstuff --set mutant=noLock": "find a planted bug",
      "my.yaml --node 'python3 node.py' --time '10 min'": "hunt in your own nodes",
      "my.yaml --bugs bugs --time '8 h' --seed 20270102 --shard 1/8":
        "run one machine's share of a nightly hunt",
    ],
    .capacity: [
      "three-limits --case slow-cores": "use the latency bound in the scenario",
      "my.yaml --latency final.p99=200ms --precision 5":
        "use your own bound, and measure to within 5 %",
    ],
    .check: [
      "signed-vote --case correct": "a proof within bounds",
      "signed-vote --case broken --save fork.yaml": "save a shortest counterexample",
      "my.yaml --bounds crash=1,restart=1": "allow a crash and a restart",
    ],
    .spec: [
      "check Paxos.tla --config Small.cfg": "check a module, as TLC does",
      "check PhoenixStore": "check a shipped module, or your copy of it",
      "xref NOC-034": "the properties and scenarios of one claim",
    ],
    .ltl: [
      "check 'G (sent -> F final)'": "look for mistakes in a formula",
      "equivalent 'G F p' '!F G !p'": "compare two formulas",
    ],
    .history: ["check history.edn --model kv": "check a history of a key-value store"],
    .ledger: ["friday --node 'python3 rooms.py'": "print what 'run --ledger friday' has written"],
    .audit: ["friday --node 'python3 rooms.py'": "verify what 'run --ledger friday' has written"],
    .report: [
      "results/signed-vote --out vote.html": "make a page",
      "new/my --compare old/my": "is the new version slower?",
    ],
    .merge: ["shard-1 shard-2": "join two folders of 'run --shard' or 'hunt --shard'"],
    .results: ["list signed-vote": "the results of one scenario"],
    .shrink: [
      "signed-vote --case broken --seed 2 --out fork.yaml": "keep only the steps that matter"
    ],
    .claims: ["NOC-034 --run": "repeat the experiments for one claim"],
    .list: [
      "--scenarios": "what you can run",
      "--propositions hotstuff": "the facts that a formula can use",
    ],
    .new: [
      "system MyProtocol --language python": "start your own protocol",
      "scenario my-vote --from signed-vote": "copy a shipped scenario",
      "examples": "copy the examples in Python and Go",
    ],
    .build: [
      "./cmd/server --out server": "an unmodified server",
      ". --out server -- -tags netgo": "with flags for 'go build'",
    ],
    .explain: ["vacuous": "a word of the output", "Agreement": "a property, with its formula"],
    .completion: ["bash": "print the script for your ~/.bashrc to source"],
    .help: ["hunt": "the options of one command"],
    .bench: ["--rounds 3": "run all benchmarks"],
    .version: ["": "print the version for a bug report"],
  ]
}
