#!/usr/bin/env python3
"""reductions.py NOCTURNE SECONDS: checks small ledgers with every mutant, with and without a reduction.

Both searches must give the same verdicts, and safety counterexamples of the same length. If SECONDS is not 0, only every
third mutant and the first settings are checked. Prints one line for results/long.md.
"""
import json, subprocess, sys
from concurrent.futures import ThreadPoolExecutor

nocturne, limit = sys.argv[1], int(sys.argv[2])
# Each changes the case 'alone': one replica that crashes, and a client that asks again.
late = "parameters.window=8 parameters.checkpoint=8"
settings = [
    "",
    late,
    f"{late} clients.load.commands=1 clients.count=2",
    f"{late} check.budgets.drop=1",
    f"{late} check.budgets.duplicate=1",
    f"{late} check.network=set",
    "check.network=set check.budgets.store=1",
    f"{late} n=2 check.budgets.crash=0",
    f"{late} n=2 clients.load.commands=1 check.budgets.crash=0 check.views=2 check.timers.request=1 parameters.askAll=true",
    f"{late} n=2 clients.load.commands=1",
    f"{late} clients.load.commands=1 clients.count=2 check.symmetry=[clients]",
]
# Liveness with one Byzantine replica.
stable = f"{late} unsafe=true clients.load.commands=1 check.budgets={{}} check.timers=0 check.heals=true"
adversaries = [
    (f"{stable} n=2", "replica 1", "PREPARE, COMMIT, ANCHOR"),
    (f"{stable} n=3", "replica 2", "ANCHOR, NACK"),
    (f"{stable} n=3", "replica 2", "SLOTS, OUTCOME"),
]
settings += [
    (setting, f"check.byzantine={{nodes: {node}, closure: {{types: [{types}], slots: 1, values: 2}}}}") for setting, node, types in adversaries
]
listing = json.loads(subprocess.run([nocturne, "list", "--json"], capture_output=True, text=True).stdout)
mutants = [None] + [each["name"] for each in listing["mutants"] if each["system"] == "nocturne"]
if limit:
    settings, mutants = settings[:6], mutants[::3]


def verdicts(mutant, setting, *words):
    """The verdict and counterexample length of each decided property; None if a limit was reached."""
    command = [nocturne, "check", "noc-pipeline", "--case", "alone", "--no-expect", "--json", "--workers", "1", "--memory", "8 GiB", *words]
    # Without a reduction, Byzantine messages make the state space too large.
    command += ["--states", "1M" if isinstance(setting, tuple) else "100M"]
    if isinstance(setting, tuple):
        command += ["--set", setting[1], *(word for name in ["L1", "Agreement", "Integrity", "S2"] for word in ("--property", name))]
        setting = setting[0]
    for each in setting.split() + ([f"mutant={mutant}"] if mutant else []):
        command += ["--set", each]
    run = subprocess.run(command, capture_output=True, text=True)
    if run.returncode > 2:
        sys.exit(f"{' '.join(command)}\n{run.stderr}")
    found = json.loads(run.stdout)
    if found["limit"]:
        return None
    # A violation ends the search, so the other properties are inconclusive.
    return {
        each["name"]: (each["verdict"], None if each["name"] == "L1" else each["steps"])
        for each in found["properties"] if each["verdict"] != "inconclusive"
    }


def differences(pair):
    (mutant, setting), way = pair, "symmetry" if "check.symmetry" in pair[1] else "por"
    plain, reduced = verdicts(*pair), verdicts(*pair, "--reduce", way)
    if plain is None or reduced is None:
        return None
    names = [name for name in plain if name in reduced and plain[name] != reduced[name]]
    for name in names:
        print(f"{mutant} {setting}: {name} {plain[name]}, with '--reduce {way}' {reduced[name]}", file=sys.stderr)
    return len(names), any(verdict == "violated" for verdict, _ in plain.values())


with ThreadPoolExecutor(2) as pool:
    pairs = list(pool.map(differences, [(mutant, setting) for setting in settings for mutant in mutants]))
found = [each for each in pairs if each]
differing = sum(count > 0 for count, _ in found)
print(f"{len(found)} pairs of explorations, {sum(violated for _, violated in found)} of them with a violation, {differing} differ; "
      f"{len(pairs) - len(found)} reached a limit")
sys.exit(1 if differing else 0)
