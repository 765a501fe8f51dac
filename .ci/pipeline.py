#!/usr/bin/env python3
"""pipeline.py NOCTURNE SECONDS: checks every case of noc-pipeline and noc-pipeline-large, and the mutants that they can catch.

A case that expects 'holds' must be proved. The others are searched with hints, and must show no violation. Each mutant
must be found, and a simulation must repeat its run. SECONDS limits each search. With 0 the limit is a minute, and
results/pipeline.md is written.
"""
import json, re, subprocess, sys, tempfile
from concurrent.futures import ThreadPoolExecutor

nocturne, seconds = sys.argv[1], int(sys.argv[2])
# The case, the property, and the mutants that violate it there.
MUTANTS = [
    ("alone", "Integrity", "frozenFloors"),
    ("alone", "L2", "rawBatchTime"),
    ("alone", "S1", "frozenSequence"),
    ("alone", "S2", "showBeforeDurable forgetsLedger"),
    ("alone-again", "Integrity", "skipExecutedCheck"),
    ("checkpoints", "S4", "transferUnchecked"),
    ("crashed-backup-1", "ViewMonotone", "skipWAL forgetsViewOnRestart changeBeforeLog"),
    ("equivocation", "Agreement", "acceptsTwoDigests"),
    ("forged-outcomes", "S2", "skipHeaderChain"),
    ("forging-backup", "S4", "staleCheckpointAccepted"),
    ("forging-backup-1", "L1", "neverFetches"),
    ("forging-primary", "Agreement", "quorumOffByOne preparedUnproved slotsUncertified skipVoteSignature"),
    ("forging-primary", "S2", "believeOneWord countWordsTwice skipWordSignature skipProofSignatures skipOutcomePath"),
    ("forging-primary", "S2f", "finalAtOneAnchor"),
    ("forging-primary", "S4", "skipBatchDigest"),
    ("forging-primary", "SummaryRate", "summaryPerRequest"),
    ("forging-primary", "Validity", "skipSignatureCheck"),
    ("forging-primary-1", "Agreement", "noPreparedCarry hidesPrepared newViewBelowQuorum commitWithoutPrepared votesInOldView countEveryCommit"),
    ("forging-successor", "Agreement", "newViewUnchecked viewChangeUnsigned"),
    ("refusals", "L1", "neverViewChange obeyRefusals"),
    ("silent-backup", "L1", "noJoin forgetEarlyPrepares forgetEarlyCommits lateChangeStopsView"),
    ("silent-primary", "L1", "neverRetry"),
    ("two-at-once", "L2c", "skipLaneCheck"),
    ("two-at-once", "S3", "skipDeliveryOrder"),
    ("usurper", "L1", "acceptsAnyPrimary"),
]


def check(case, reduction, *words):
    command = [nocturne, "check", scenario_of[case], "--case", case, "--reduce", reduction, "--workers", "1", "--json"]
    run = subprocess.run([*command, "--time", f"{seconds or 60} s", *words], capture_output=True, text=True)
    if run.returncode not in (0, 1, 2):
        sys.exit(f"{' '.join(run.args)}\n{run.stderr}")
    return json.loads(run.stdout)


def case_row(case, expected):
    is_proof = expected != "not-found"
    found = check(case, "por" if is_proof else "hints")
    if found["exit"] == 0:
        result = {"holds": "**proved**", "violated": "violated, as expected", "not-found": "searched: not found"}[expected]
    else:
        result = "searched in part" if found["exit"] == 2 and found["limit"] and not is_proof else "FAILED"
    return f"| {scenario_of[case]} | {case} | {result} | {found['distinct']:,} | {found['cpuUs'] / 1e6:.1f} |\n"


def mutant_row(case, name, mutant):
    with tempfile.TemporaryDirectory() as folder:
        saved = f"{folder}/run.yaml"
        found = check(case, "hints", "--set", f"mutant={mutant}", "--property", name, "--states", "500k", "--save", saved)
        is_repeated = subprocess.run([nocturne, "run", saved, "--out", folder], capture_output=True).returncode == 0
    return f"| {mutant} | {name} | {case} | {found['properties'][0]['steps'] if is_repeated else 'FAILED'} |\n"


cases, scenario_of = [], {}
for scenario in ("noc-pipeline", "noc-pipeline-large"):
    with open(f"scenarios/ledger/{scenario}.yaml") as file:
        for case, expected in re.findall(r"- name: (\S+).*?check.expect: \{\w+: ([\w-]+)", file.read(), re.S):
            cases.append((case, expected))
            scenario_of[case] = scenario
with ThreadPoolExecutor(2) as pool:
    case_rows = [pool.submit(case_row, *case) for case in cases]
    mutant_rows = [pool.submit(mutant_row, case, name, mutant) for case, name, names in MUTANTS for mutant in names.split()]
text = f"""# The pipeline: what is proved, and what is only searched

Made by `.ci/long pipeline`, with one worker and a minute for each search.

- **Proved**: `nocturne check SCENARIO --case CASE --reduce por` covers every run within the case's bounds.
- Searched: `--reduce hints` found no violation. Hints can hide one, so this is no proof. "In part" means that a limit came first.

Liveness has a separate search. The states are those of the safety search.

| scenario | case | result | states | CPU s |
|---|---|---|---:|---:|
{"".join(row.result() for row in case_rows)}
## Mutants

`--reduce hints` finds these, and a simulation repeats each run. Shorter runs may exist. Most other mutants need a clock,
a third view or more replicas; see [mutants](mutants.md).

| mutant | property | case | steps |
|---|---|---|---:|
{"".join(row.result() for row in mutant_rows)}"""
print(text, end="", file=sys.stderr if seconds else open("results/pipeline.md", "w"), flush=True)
print(f"{text.count('**proved**')} cases proved, {text.count('| searched')} searched; {len(mutant_rows)} mutants; {text.count('FAILED')} failed")
sys.exit("FAILED" in text)
