#!/usr/bin/env python3
"""pipeline.py NOCTURNE SECONDS: repeats each proof of the ledger's pipeline, and refutes mutants within the same bounds.

A simulation must repeat each mutant's run. SECONDS limits each search, and a proof may then end undecided. With 0 the
limit is ten minutes, and results/pipeline.md is written.
"""
import json, re, subprocess, sys, tempfile

nocturne, seconds = sys.argv[1], int(sys.argv[2])
# For each scenario and case with a proof: a property, and the mutants that violate it there.
PROOFS = {
    ("noc-pipeline-large", "forging-primary"): {"Agreement": "quorumOffByOne skipVoteSignature acceptsTwoDigests"},
    ("noc-pipeline-large", "forging-backup"): {"S2": "showBeforeDurable", "S4": "appliesWhenProposing"},
    ("noc-pipeline-large", "two-commands"): {"S1": "frozenSequence", "S2": "showBeforeDurable", "L2": "rawBatchTime"},
    ("noc-pipeline-large", "byzantine-primary"): {"Agreement": "quorumOffByOne"},
    ("noc-pipeline-large", "view-change"): {"S2": "showBeforeDurable"},
    ("noc-pipeline", "one-view"): {"S2": "showBeforeDurable"},
    ("noc-pipeline", "lost-message"): {"S2": "showBeforeDurable"},
    ("noc-pipeline", "alone"): {"Integrity": "frozenFloors", "L2": "rawBatchTime", "S1": "frozenSequence", "S2": "showBeforeDurable forgetsLedger"},
    ("noc-pipeline", "alone-again"): {"Integrity": "skipExecutedCheck"},
    ("noc-pipeline", "crashed-client"): {"S1": "frozenSequence"},
    ("noc-operators", "five-operators"): {"S4": "appliesWhenProposing", "I2": "appliesWhenProposing"},
    ("noc-operators", "five-operators-live"): {"S4": "appliesWhenProposing"},
    ("noc-operators", "two-commands"): {"S1": "frozenSequence", "S2": "showBeforeDurable", "S3": "skipDeliveryOrder", "L2": "rawBatchTime"},
    ("noc-operators", "lost-message"): {"L1": "neverRetry"},
    ("noc-operators", "meddler"): {"I5": "servesObservers"},
    ("noc-operators", "teleport"): {"I1": "movesBeforeCheck"},
    ("noc-operators", "teleport-crash"): {"I1": "movesBeforeCheck"},
    ("noc-operators", "two-candidates"): {"S5": "carriesLowestView", "I3": "prefersOwnBatch"},
    ("noc-operators", "mode-change"): {"NoFlap": "noHold"},
    ("noc-operators", "mode-votes"): {"NoFlap": "noHold"},
    ("noc-operators", "halt-and-resume"): {"I4": "resumesFromGenesis"},
    ("noc-operators", "three-governors"): {"I4": "resumesFromGenesis"},
}
# These options find a deep fork sooner. They only leave out the runs in which two nodes take a step.
NARROWED = {"acceptsTwoDigests": ["--set", "check.prefix=[crash: replica 3, crash: observer 0]", "--reduce", "none"]}


def check(scenario, case, *words):
    command = [nocturne, "check", scenario, "--case", case, "--json", "--time", f"{seconds or 600} s", *words]
    run = subprocess.run(command, capture_output=True, text=True)
    if run.returncode not in (0, 1, 2):
        sys.exit(f"{' '.join(run.args)}\n{run.stderr}")
    return json.loads(run.stdout)


def refute(scenario, case, name, mutant):
    """Returns the mutant with the length of its shortest counterexample."""
    with tempfile.TemporaryDirectory() as folder:
        saved = f"{folder}/run.yaml"
        found = check(scenario, case, "--set", f"mutant={mutant}", "--property", name, "--no-expect", "--save", saved, *NARROWED.get(mutant, []))
        if found["exit"] == 1 and subprocess.run([nocturne, "run", saved, "--out", folder], capture_output=True).returncode == 0:
            return f"`{mutant}` ({name}, {found['properties'][0]['steps']} steps{', among the runs in which replica 3 and the observer take no step' * (mutant in NARROWED)})"
    return f"`{mutant}` ({'undecided' if seconds and found['limit'] else 'FAILED'})"


def section(scenario, case, mutants):
    found = check(scenario, case)
    proved = ", ".join(each["name"] for each in found["properties"] if each["verdict"] == "holds")
    if found["exit"] != 0:
        proved = "undecided" if seconds and found["exit"] == 2 and found["limit"] else "FAILED"
    bounds = [f"{name}={value}" for name, value in found["bounds"].items() if value or name == "timers"]
    bounds += [f"network={found['network']}", *(f"Byzantine: {node}" for node in found["byzantine"])]
    bounds += ["after a scripted prefix"] if found.get("prefix") else []
    refuted = [refute(scenario, case, name, mutant) for name, names in mutants.items() for mutant in names.split()]
    return f"""
## {scenario}, case `{case}`

- **Proved:** {proved}.
- **Bounds:** {", ".join(bounds)}.
- **Withheld:** {"; ".join(limit["steps"] for limit in found["withheld"]) or "nothing"}.
- **Search:** {found["distinct"]:,} states{"".join(" with " + name for name in found["reductions"])}, {found["cpuUs"] / 1e6:.0f} s of CPU time.
- **Refuted within the same bounds:** {", ".join(refuted) or "no mutant is tried"}.
"""


sections = [section(scenario, case, mutants) for (scenario, case), mutants in PROOFS.items()]
text = f"""# The pipeline: what is proved

Made by `.ci/long pipeline`. `nocturne check SCENARIO --case CASE` repeats a proof. It covers every run within its bounds, and no other.
"Withheld" lists each limit that really kept the search from a step. The states are those of the safety search.

A mutant is the ledger with one deliberate bug. `--set mutant=NAME` finds it within the bounds of the proof, and a simulation has
repeated that run. So the proof is not vacuous. For the other mutants, see [mutants](mutants.md).

Three cases of `noc-operators` have no counterpart with four replicas. Even with a silent backup, FIFO links and only safety, those searches were far
from their end when they were stopped: `teleport-crash` at 17 million states, `mode-votes` at 2 million, and `mode-change` at 0.6 million.
{"".join(sections)}"""
print(text, end="", file=sys.stderr if seconds else open("results/pipeline.md", "w"), flush=True)
mutants = len(re.findall(r" steps[,)]", text))
print(f"{len(sections)} proofs, {mutants} mutants refuted; {text.count('undecided')} undecided, {text.count('FAILED')} failed")
sys.exit("FAILED" in text)
