"""The text of `results/pipeline.md`.

The tables are measured. The answers are written by hand: when a case gets other limits, compare
its answer with the output of `check --verbose`.
"""

import collections, re

from mutant_runs import table

# `found` is the JSON of `check`. `problem` is None, "inconclusive" or "FAILED".
Proof = collections.namedtuple("Proof", "scenario case found problem bugs")
Bug = collections.namedtuple("Bug", "mutant property steps narrowed problem", defaults=[None] * 4)

# Properties that many cases prove together. The first group that fits is used.
CORE = "Agreement Validity Integrity OutcomeUnique Durability MonotoneFinality S1 S2 S2f S4".split()
OBSERVED = ["S3", "I2", "ObservedDurable"]
GROUPS = {"*pipeline*": CORE + OBSERVED, "*core*": CORE}

INTRODUCTION = f"""# What is proved of the ledger

`check` has explored the code of [the ledger](../Sources/Guides/TheLedger.md) in the small cases below. Each proof covers every run within its bounds, and no other.
To show that a search can fail, we plant bugs, and replay each counterexample in the simulator. `.ci/long pipeline` makes this page.

## What is not proved?

No proof here covers:

- more than four replicas, or a running clock;
- progress against a replica that forges messages at will;
- forged state transfer or outcomes;
- a forged view change together with a third view, a checkpoint, a crash or a second slot.

Timers fire a few times at most, and in most cases nothing is resent. A forging replica relays nothing that it has overheard.
It forges only some types of message, for the slots in use, with at most two values in a field. Beyond these limits, we rely on [hunts](hunt.md).

A case with † would also miss a bug that needs a message during a disk write, or a forged vote that a replica stores and counts later.

## How do I read the tables?

A case has four replicas, one command and any order of messages, unless its bounds say otherwise. With `prefix`, the search begins after scripted steps.
The states are those of the search for safety. A planted bug comes with the property that it violates, and the steps that this takes.

*Core* stands for {", ".join(CORE)}. *Pipeline* adds {", ".join(OBSERVED)}.
You can look up a property, print all limits of a proof, and plant a bug:

```sh
nocturne explain S2
nocturne check noc-pipeline-large --case restart --verbose
nocturne check noc-pipeline-large --case restart --set mutant=skipWAL
```
"""

# A question, its scenario, a pattern for its cases, and the answer if all of them succeed.
QUESTIONS = [
    (
        "Can a Byzantine primary cause a fork during a view change?",
        "noc-pipeline-large",
        "view-change|second-primary",
        """Not in one view change, whether the old or the new primary is Byzantine. Messages may be lost, repeated or reordered.
The search begins when the replicas have the command. It leaves out state transfer, and needs 4 GB.""",
    ),
    (
        "What if forged votes come early, or during a write?",
        "noc-pipeline-prefixes",
        ".*(?<!-operators)",
        """There is still no fork, after these scripted first views: none to three replicas have prepared, or one has committed.
In the last case, two have prepared and the new primary is Byzantine. Other first views and state transfer are left out.""",
    ),
    (
        "Are all five operators safe during a view change?",
        "noc-pipeline-prefixes",
        ".*-operators",
        "Yes, after the same first views, and again without state transfer.",
    ),
    (
        "Can a restart help a Byzantine primary?",
        "noc-pipeline-large",
        "restart.*",
        "Not within one view. Any one backup may crash and restart at any moment. State transfer is left out.",
    ),
    (
        "Can a Byzantine replica do harm within one view?",
        "noc-pipeline-large",
        "forging-.*|byzantine-primary",
        """Not to safety, as primary or as backup. No timer fires, and no message is lost or repeated.
In `byzantine-primary`, each backup gets at most one forged proposal.""",
    ),
    (
        "Can two commands disturb each other?",
        "noc-pipeline-large",
        "two-.*",
        """Not within one view. The first case has a forging primary, and begins with one slot prepared. The second has a forging backup, and begins with both prepared.
They try one value in a forged field, and leave out state transfer. The third runs from the start, with a silent backup.""",
    ),
    (
        "Does a command complete if the primary is silent?",
        "noc-pipeline-large",
        "silent-primary",
        "Yes, if no message is lost. The backups replace the primary, and the client gets its outcome (L1).",
    ),
    (
        "Does a command complete after a lost message or a crash?",
        "noc-pipeline",
        ".*",
        """Yes, within one view. Of four replicas, one backup is silent. Crashes are explored with a single replica, and the crashed node restarts.
Once the network has stabilised, the search follows one schedule.""",
    ),
    (
        "Does each operator keep its own promises?",
        "noc-operators",
        ".*",
        """Yes, against weaker adversaries: a Byzantine node is silent, or follows one fixed attack. Here too, one schedule follows once the network has stabilised.
[The scenario](../scenarios/ledger/noc-operators.yaml) describes each case. The last two begin after two Byzantine replicas have forked the ledger at its second command.

Three cases have no counterpart with four replicas. We stopped those searches far from their end:
`teleport-crash` at 17 million states, `mode-votes` at 2 million, and `mode-change` at 0.6 million.""",
    ),
]


def holding(found):
    names = [p["name"] for p in found["properties"] if p["verdict"] == "holds"]
    for title, group in GROUPS.items():
        if set(group) <= set(names):
            return [title, *(name for name in names if name not in group)]
    return names


def bounds(found):
    stated = {"n": 4, "commands": 1}
    texts = [
        f"{name}={value}"
        for name, value in found["bounds"].items()
        if value and value != stated.get(name)
    ]
    return texts + ["FIFO"] * (found["network"] == "fifo") + ["prefix"] * bool(found.get("prefix"))


def row(proof):
    found = proof.found
    is_narrow = any(limit["field"].endswith(("slowWrites", "early")) for limit in found["withheld"])
    return [
        f"`{proof.case}`" + " †" * is_narrow,
        proof.problem or ", ".join(holding(found)),
        ", ".join(bounds(found)),
        f"{found['distinct']:,}",
        round(found["cpuUs"] / 1e6) or "<1",
        ", ".join(
            f"`{bug.mutant}` ({bug.problem or f'{bug.property}, {bug.steps}'})"
            for bug in proof.bugs
        ),
    ]


def section(question, proofs):
    title, scenario, _, answer = question
    bugs = [bug for proof in proofs for bug in proof.bugs]
    if any(search.problem for search in proofs + bugs):
        answer = "**NOT SHOWN:** a search below has failed, or did not finish."
    return (
        f"\n## {title}\n\n{answer}\n"
        + f"\n```sh\nnocturne check {scenario} --case {proofs[0].case}\n```\n"
        + table(["case", "holds", "bounds", "states", "CPU s", "catches"], map(row, proofs))
        + "".join(
            f"\nThe search for `{bug.mutant}` takes only the runs in which {bug.narrowed}.\n"
            for bug in bugs
            if bug.narrowed
        )
    )


def page(proofs):
    groups = {question: [] for question in QUESTIONS}
    for proof in proofs:
        # Each proof belongs to exactly one question.
        [question] = [
            q for q in groups if q[1] == proof.scenario and re.fullmatch(q[2], proof.case)
        ]
        groups[question].append(proof)
    return INTRODUCTION + "".join(section(*group) for group in groups.items() if group[1])
