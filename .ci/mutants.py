#!/usr/bin/env python3
"""mutants.py PROGRAM SEEDS: writes results/mutants.md, how soon `all-faults` finds each mutant. Prints the outcome."""
import json
import resource
import subprocess
import sys
import tempfile

CASES = ["n4", "n7"]
# These need a fork, and so more faults than `all-faults` draws. `noc-mutants-operators` shows them.
AFTER_A_FORK = ["haltsOnOldProof", "haltsSilently", "accusesAllSigners", "resumesFromGenesis", "resumesOnOneSignature",
                "cutsWithoutReceipts", "waitsForAllReports"]


def sweep(program, folder, seeds, *options):
    """Runs seeds of the scenario: its cases, and the CPU seconds."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    run = subprocess.run(
        [program, "run", "all-faults", "--seeds", seeds, "--json", "--out", folder, *options],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if run.returncode not in (0, 1, 2):
        sys.exit(f"seeds {seeds} {' '.join(options)}: exit code {run.returncode}")
    cpu = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    return json.loads(run.stdout), cpu


def mutants(program, folder, most):
    listing = json.loads(subprocess.run([program, "list", "--json"], stdout=subprocess.PIPE, text=True).stdout)
    rows, found, total = [], 0, 0.0
    for mutant in (m for m in listing["mutants"] if m["system"] == "nocturne" and m["name"] not in AFTER_A_FORK):
        used, row = 0.0, None
        for case in CASES:
            report, cpu = sweep(
                program, folder, f"1..{most}", "--case", case, "--set", f"mutant={mutant['name']}", "--set",
                "canary=[]", "--fail-fast", "1")
            used += cpu
            result = report["cases"][0]
            failing = [each["seed"] for each in result["each"] if not each["met"]]
            if failing:
                by = [p["name"] for p in result["properties"] if not p["met"] and p["firstSeed"] == failing[0]]
                row = f"| {mutant['name']} | {mutant['breaks']} | {', '.join(by)} | {case} | {failing[0]} | {used:.1f} |"
                found += 1
                break
        rows.append(row or f"| {mutant['name']} | {mutant['breaks']} | NOT FOUND | | | {used:.1f} |")
        total += used
        print(rows[-1], file=sys.stderr)
    with open("results/mutants.md", "w") as table:
        table.write(
            "# Mutants\n\n"
            f"Made by `.ci/long mutants`: each mutant of the ledger under `all-faults`, seeds 1 to {most} of each case\n"
            "in turn, until the first that fails. The mutants that act only after a fork are left out.\n"
            "`check` finds `forgetEarlyPrepares` and `forgetEarlyCommits`, in the case `silent-backup` of `noc-pipeline-large`.\n\n"
            "| mutant | breaks | found by | case | seed | CPU s |\n|---|---|---|---|---:|---:|\n"
            + "\n".join(rows) + "\n")
    print(f"{found} of {len(rows)} mutants found in {total:.0f} CPU s, see results/mutants.md")
    return found == len(rows)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        sys.exit(0 if mutants(sys.argv[1], folder, int(sys.argv[2])) else 1)
