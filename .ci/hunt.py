#!/usr/bin/env python3
"""hunt.py PROGRAM mutants|correct SECONDS: `hunt` against every mutant, or against the correct systems.

`mutants` writes results/hunt.md. SECONDS is the CPU time of one hunt. Prints the outcome."""
import concurrent.futures
import json
import math
import os
import resource
import signal
import subprocess
import sys
import tempfile

from mutants import AFTER_A_FORK

# One scenario for each system. FLATNET's also has a case for the published design, which is known to fail.
SCENARIOS = {
    "hotstuff": ["hotstuff"], "tendermint": ["tendermint"], "nocturne": ["all-faults"],
    "flatnet": ["mtr-all-faults", "--case", "n6"], "compute-market": ["rta-all-faults"],
    "replicated-counter": ["replicated-counter", "--case", "byzantine-primary"],
    "intent-algebra": ["mtr-algebra", "--case", "min", "--set", "properties=[M11]", "--set", "expect={}"],
}
EXAMPLES = ["replicated-counter", "intent-algebra"]
HEAD = """# Hunting the mutants

Made by `.ci/long hunt`. Each figure is the CPU seconds until the first violation, without shrinking: the median of three starts.
The command for one start is `nocturne hunt SCENARIO --set mutant=NAME --seed START --fail-fast 1`; plain seeds add `--strategy seeds`.
`> 10` means that two starts found nothing within their limit of 10 s. The scenarios of HotStuff and Tendermint have no faults of their
own, and no `liveness:` section, so their stalls cannot be found. The ledger's mutants that act only after a fork count as not found: they need more than f faults, which a hunt never adds.
The ledger's resends and view changes hide `forgetEarlyPrepares` and `forgetEarlyCommits`. In `rta-all-faults`, every worker serves
every realm, every limit is above the market's ceiling, and a lease ends before R4's bound. That hides `ignoresRealm`, `ignoresLimit` and `keepsSilentWorkersLeases`.

| system | scenario | mutants | found by `hunt` | by plain seeds |
|---|---|---:|---:|---:|
"""


def hunt(program, folder, words, seconds):
    """The CPU seconds and the JSON document of a hunt. Without a violation in time, infinity and None."""
    def limit():
        resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
    # The OS's CPU limit ends the hunt, because `--time` counts wall-clock time.
    child = subprocess.Popen(
        [program, "hunt", *words, "--time", "10 h", "--fail-fast", "1", "--jobs", "1", "--budget", "1", "--json",
         "--out", folder], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, preexec_fn=limit)
    output = child.stdout.read()
    _, status, used = os.wait4(child.pid, 0)
    code, cpu = os.waitstatus_to_exitcode(status), used.ru_utime + used.ru_stime
    if code == 1:
        return cpu, json.loads(output)
    # The system counts CPU time a little differently when it enforces the limit.
    if code != 128 + signal.SIGKILL or cpu < seconds * 0.8:
        sys.exit(f"hunt {' '.join(words)}: exit code {code}")
    return math.inf, None


def median(program, folder, words, seconds):
    """The middle one of three starts. Two misses decide it."""
    starts = []
    for seed in "123":
        if sum(report is None for _, report in starts) < 2:
            starts.append(hunt(program, folder, [*words, "--seed", seed], seconds))
    return sorted(starts, key=lambda start: start[0])[1]


def measure(program, folder, mutant, seconds):
    """Whether each of the two searches finds a mutant, and its row."""
    if mutant["name"] in AFTER_A_FORK:
        return False, False, f"| {mutant['name']} | not tried | not tried | | |\n"
    words = [*SCENARIOS[mutant["system"]], "--set", f"mutant={mutant['name']}", "--set", "canary=[]"]
    short = max(seconds // 6, 2)
    # A miss uses its whole limit. So only the hunts for forks and for the ledger's mutants get all the time.
    limit = seconds if mutant["system"] == "nocturne" or mutant["breaks"] == "Agreement" else short
    cpu, report = median(program, folder, words, limit)
    plain, _ = median(program, folder, [*words, "--strategy", "seeds"], short)
    first = report["violations"] if report else []
    cells = [mutant["name"], *(f"{time:.2f}" if time < math.inf else f"> {most}" for time, most in [(cpu, limit), (plain, short)]),
             first[0]["strategy"] if first else "", ", ".join(each["property"] for each in first[:3])]
    row = "| " + " | ".join(cells) + " |\n"
    print(mutant["system"], row, end="", file=sys.stderr)
    return cpu < math.inf, plain < math.inf, row


def mutants(program, folder, seconds):
    listing = json.loads(subprocess.run([program, "list", "--json"], stdout=subprocess.PIPE).stdout)["mutants"]
    listing.sort(key=lambda mutant: list(SCENARIOS).index(mutant["system"]))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda mutant: measure(program, folder, mutant, seconds), listing))
    summary, tables = HEAD, ""
    for system, words in SCENARIOS.items():
        hunted, plain, rows = zip(*(r for mutant, r in zip(listing, results) if mutant["system"] == system))
        summary += f"| {system} | `{' '.join(words[:3])}` | {len(rows)} | {sum(hunted)} | {sum(plain)} |\n"
        tables += (f"\n## {system}\n\n| mutant | `hunt` | plain seeds | strategy | violated |\n|---|---:|---:|---|---|\n"
                   + "".join(rows))
        print(f"{system} {sum(hunted)} of {len(rows)}; ", end="")
    with open("results/hunt.md", "w") as page:
        page.write(summary + tables)
    return True


def correct(program, folder, seconds):
    systems = [system for system in SCENARIOS if system not in EXAMPLES]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        reports = list(pool.map(lambda system: hunt(program, folder, SCENARIOS[system], seconds)[1], systems))
    for system, report in zip(systems, reports):
        names = ", ".join(f"{v['property']} in run {v['firstRun']}" for v in report["violations"]) if report else ""
        print(f"{system}: {names or f'nothing in {seconds} CPU s'}; ", end="")
    return not any(reports)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        work = {"mutants": mutants, "correct": correct}[sys.argv[2]]
        sys.exit(0 if work(sys.argv[1], folder, int(sys.argv[3])) else 1)
