#!/usr/bin/env python3
"""mutants.py PROGRAM SEEDS: writes results/mutants.md, how soon `all-faults` finds each mutant, with and
without `--spec`. Prints the outcome."""
import json
import resource
import subprocess
import sys
import tempfile

CASES = ["n4", "n7"]
# These need a fork, and so more faults than `all-faults` draws. `noc-mutants-operators` shows them.
AFTER_A_FORK = ["haltsOnOldProof", "haltsSilently", "accusesAllSigners", "resumesFromGenesis", "resumesOnOneSignature",
                "cutsWithoutReceipts", "waitsForAllReports"]
HEAD = """# Mutants

Made by `.ci/long mutants`: each mutant of the ledger under `all-faults`, seeds 1 to {most} of each case
in turn, until the first that fails. The mutants that act only after a fork are left out.

With `--spec`, the table names the module and the action that the wrong step came nearest to. *Step* is that
step's number in the run, and *fork* the step at which the same run violates Agreement, if it does.
Where no module is named, a property fails first: a module allows a node to do nothing, and does not cover every part.

| mutant | breaks | without `--spec`: seed | found by | with `--spec`: seed | module and action | step | fork |
|---|---|---:|---|---:|---|---:|---:|
"""


def first_failure(program, folder, mutant, most, *options, start=(CASES[0], 1)):
    """The first failing run from `start` on: its case and seed, and the case's report. None if all pass."""
    for case in CASES[CASES.index(start[0]):]:
        seeds = f"{start[1] if case == start[0] else 1}..{most}"
        run = subprocess.run(
            [program, "run", "all-faults", "--seeds", seeds, "--case", case, "--set", f"mutant={mutant}", "--set",
             "canary=[]", "--fail-fast", "1", "--json", "--out", folder, *options],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        if run.returncode not in (0, 1, 2):
            sys.exit(f"{mutant}, seeds {seeds} of {case}: exit code {run.returncode}")
        report = json.loads(run.stdout)["cases"][0]
        failing = [each["seed"] for each in report["each"] if not each["met"]]
        if failing:
            return (case, failing[0]), report
    return None


def broken(failure):
    """The properties that the failing run breaks, without those of the modules."""
    (_, seed), report = failure
    return [p for p in report["properties"]
            if not p["met"] and p["firstSeed"] == seed and not p["name"].startswith("Spec:")]


def seed_text(failure):
    case, seed = failure[0]
    return str(seed) if case == CASES[0] else f"{seed} of {case}"


def cells(program, folder, mutant, most):
    """A row of the table from its third column on, and whether any run has found the mutant."""
    checked = first_failure(program, folder, mutant, most, "--spec")
    if not checked:
        return ["NOT FOUND", "", "NOT FOUND", "", "", ""], False
    # `--spec` does not change a run, so the earlier seeds pass without it too.
    plain = checked if broken(checked) else first_failure(program, folder, mutant, most, start=checked[0])
    row = [seed_text(plain), ", ".join(p["name"] for p in broken(plain))] if plain else ["NOT FOUND", ""]
    mismatch = checked[1]["spec"]["firstMismatch"]
    if not mismatch:
        return row + [seed_text(checked), "", "", ""], True
    action = (mismatch["nearest"] or "").split("(")[0]
    fork = "".join(str(p["steps"]) for p in broken(checked) if p["name"] == "Agreement")
    return row + [seed_text(checked), f"{mismatch['module']} {action}".strip(), str(mismatch["step"]), fork], True


def mutants(program, folder, most):
    listing = json.loads(subprocess.run([program, "list", "--json"], stdout=subprocess.PIPE, text=True).stdout)
    rows, found = [], 0
    for mutant in (m for m in listing["mutants"] if m["system"] == "nocturne" and m["name"] not in AFTER_A_FORK):
        row, is_found = cells(program, folder, mutant["name"], most)
        rows.append("| " + " | ".join([mutant["name"], mutant["breaks"], *row]) + " |")
        found += is_found
        print(rows[-1], file=sys.stderr)
    with open("results/mutants.md", "w") as table:
        table.write(HEAD.format(most=most) + "\n".join(rows) + "\n")
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(f"{found} of {len(rows)} mutants found in {used.ru_utime + used.ru_stime:.0f} CPU s, see results/mutants.md")
    return found == len(rows)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        sys.exit(0 if mutants(sys.argv[1], folder, int(sys.argv[2])) else 1)
