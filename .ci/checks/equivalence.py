#!/usr/bin/env python3
"""equivalence.py NOCTURNE PAIRS: compares `nocturne ltl equivalent` with SPIN on random pairs of formulas.

A and B differ if SPIN's never claim for A && !B or for !A && B accepts a word. Half of the pairs are a formula and a
rewriting of it, sometimes by a wrong law. Each distinguishing word is also evaluated. Exits with 1 if any answer differs.
"""

import csv
import functools
import itertools
import json
import multiprocessing
import os
import random
import re
import subprocess
import sys
import tempfile

ATOMS = ["p", "q", "r"]
# SPIN's own translation of some formulas takes very long: those are left out, and counted.
TIMEOUT = 0.2
# The number of pairs for each seed.
PAIRS = 500


def draw(size, rng):
    """A random formula of bounded size, as a tuple in SPIN's syntax."""
    if size <= 0:
        return (rng.choice(ATOMS + ["true", "false"] if rng.random() < 0.1 else ATOMS),)
    form = rng.choice(["!", "[]", "<>", "&&", "||", "->", "<->", "U", "V"])
    if form in ("!", "[]", "<>"):
        return (form, draw(size - 1, rng))
    left = rng.randrange(size)
    return (form, draw(left, rng), draw(size - 1 - left, rng))


def text(formula):
    if len(formula) == 1:
        return formula[0]
    if len(formula) == 2:
        return f"{formula[0]} ({text(formula[1])})"
    return f"({text(formula[1])}) {formula[0]} ({text(formula[2])})"


def negated(formula):
    return ("!", formula)


def rewritten(formula, rng):
    """Rewrites a formula bottom-up. Some of the laws are wrong on purpose."""
    form, parts = formula[0], [rewritten(part, rng) for part in formula[1:]]
    choices = [tuple([form] + parts)]
    if form == "<>":
        choices += [
            ("U", ("true",), parts[0]),
            negated(("[]", negated(parts[0]))),
            ("<>", ("<>", parts[0])),
        ]
    if form == "[]":
        choices += [
            ("V", ("false",), parts[0]),
            negated(("<>", negated(parts[0]))),
            ("<>", ("[]", parts[0])),
        ]
    if form == "U":
        choices += [
            negated(("V", negated(parts[0]), negated(parts[1]))),
            ("&&", tuple([form] + parts), ("<>", parts[1])),
        ]
        choices += [("V", parts[1], ("||", parts[0], parts[1]))]
    if form == "V":
        choices += [
            negated(("U", negated(parts[0]), negated(parts[1]))),
            ("V", ("&&", parts[0], parts[1]), parts[1]),
        ]
    if form == "->":
        choices += [("||", negated(parts[0]), parts[1])]
    if form == "<->":
        choices += [("&&", ("->", parts[0], parts[1]), ("->", parts[1], parts[0]))]
    if form == "&&":
        choices += [negated(("||", negated(parts[0]), negated(parts[1])))]
    return rng.choice(choices)


@functools.cache
def is_possible(label):
    """Whether the guard of an edge is satisfiable."""
    expression = label.replace("&&", " and ").replace("||", " or ").replace("!", " not ")
    expression = re.sub(r"\btrue\b", "True", re.sub(r"\bfalse\b", "False", expression)).strip()
    letters = [
        dict(zip(ATOMS, values)) for values in itertools.product([False, True], repeat=len(ATOMS))
    ]
    return any(eval(expression, {}, letter) for letter in letters)


def is_satisfiable(formula, folder):
    """Whether SPIN's claim of a formula accepts some word; None where it takes too long."""
    try:
        claim = subprocess.run(
            ["spin", "-f", formula], cwd=folder, capture_output=True, text=True, timeout=TIMEOUT
        ).stdout
    except subprocess.TimeoutExpired:
        return None
    edges, names, accepting, alias, state = {}, [], set(), {}, None
    for line in claim.splitlines()[1:]:
        line = line.strip()
        if line.endswith(":") and not line.startswith("::"):
            # A state may have two names, of which one says that it is accepting.
            if state is None or edges[state] is not None:
                state = line[:-1]
                names.append(state)
                edges[state] = None
            alias[line[:-1]] = state
            if line.startswith("accept"):
                accepting.add(state)
        elif line.startswith(":: atomic"):
            edges[state] = (edges[state] or []) + [
                (line[len(":: atomic {") : line.index("->")], "matched")
            ]
        elif line == ":: false":
            edges[state] = edges[state] or []
        elif line.startswith("::"):
            label, target = line[2:].rsplit("-> goto", 1)
            edges[state] = (edges[state] or []) + [(label, target.strip())]
        elif line == "skip":
            edges[state] = [("1", state)]
        elif line.startswith("false"):
            edges[state] = []
    assert names, f"no claim of {formula}: {claim}"
    edges["matched"], alias["matched"] = [("1", "matched")], "matched"
    accepting.add("matched")
    steps = {
        name: [alias[to] for label, to in leaving or [] if is_possible(label)]
        for name, leaving in edges.items()
    }

    def reached(starts):
        seen, pending = set(), list(starts)
        while pending:
            name = pending.pop()
            if name not in seen:
                seen.add(name)
                pending += steps[name]
        return seen

    return any(name in reached(steps[name]) for name in reached([names[0]]) & accepting)


def spin_differ(one, other, folder):
    """Whether some word distinguishes two formulas, by SPIN; None where it takes too long."""
    answers = []
    for formula in (f"({one}) && !({other})", f"!({one}) && ({other})"):
        answers.append(is_satisfiable(formula, folder))
        if answers[-1]:
            return True
    return None if None in answers else False


def ask(program, folder, task, rows):
    """The answers of `nocturne ltl batch`."""
    path = os.path.join(folder, "table.csv")
    with open(path, "w") as file:
        csv.writer(file).writerows(rows)
    run = subprocess.run(
        [program, "ltl", "batch", path, "--task", task, "--dialect", "spin"],
        capture_output=True,
        text=True,
    )
    answers = [json.loads(line) for line in run.stdout.splitlines()]
    assert len(answers) == len(rows) - 1, run.stderr
    return answers


def compare(job):
    """Compares the pairs of one seed. Returns the counts of equivalent and skipped pairs, and the mismatches."""
    program, seed, wanted = job
    rng, pairs, left_out = random.Random(seed), [], 0
    with tempfile.TemporaryDirectory() as folder:
        while len(pairs) < wanted:
            one = draw(rng.randrange(1, 4), rng)
            other = rewritten(one, rng) if rng.random() < 0.5 else draw(rng.randrange(1, 4), rng)
            theirs = spin_differ(text(one), text(other), folder)
            if theirs is None:
                left_out += 1
            else:
                pairs.append((text(one), text(other), theirs))
        wrong, shown = [], []
        answers = ask(
            program, folder, "equivalent", [("formula", "other")] + [pair[:2] for pair in pairs]
        )
        for (one, other, theirs), answer in zip(pairs, answers):
            if answer.get("equivalent") == theirs or "equivalent" not in answer:
                wrong.append(f"{one} and {other}")
            elif theirs:
                shown.append((one, other, answer["word"]))
        rows = [
            (formula, word["prefix"], word["cycle"])
            for one, other, word in shown
            for formula in (one, other)
        ]
        verdicts = [
            answer["verdict"]
            for answer in ask(program, folder, "eval", [("formula", "prefix", "cycle")] + rows)
        ]
        for place, (one, other, word) in enumerate(shown):
            if verdicts[2 * place : 2 * place + 2] != [
                word["holdsFor"] == "A",
                word["holdsFor"] == "B",
            ]:
                wrong.append(f"{one} and {other} on {word}")
    return sum(not theirs for _, _, theirs in pairs), left_out, wrong


def main():
    program, wanted = os.path.abspath(sys.argv[1]), int(sys.argv[2])
    jobs = [
        (program, seed, min(PAIRS, wanted - first))
        for seed, first in enumerate(range(0, wanted, PAIRS), 1)
    ]
    with multiprocessing.Pool() as pool:
        results = pool.map(compare, jobs, chunksize=1)
    wrong = [pair for result in results for pair in result[2]]
    for pair in wrong:
        print(f"differ: {pair}", file=sys.stderr)
    print(
        f"SPIN: {wanted} pairs, {sum(result[0] for result in results)} equivalent, {sum(result[1] for result in results)} "
        f"left out as SPIN took more than {TIMEOUT} s, {len(wrong)} differ"
    )
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
