"""The rows of `results/pipeline.csv`.

The figures are measured, but the answers are not generated: when a case gets other limits, compare
its answer with the output of `check --verbose`.
"""

import collections, re

# `found` is the JSON of `check`. `problem` is None, "inconclusive" or "FAILED".
Proof = collections.namedtuple("Proof", "scenario case found problem bugs")
Bug = collections.namedtuple("Bug", "mutant property steps narrowed problem", defaults=[None] * 4)

NOT_SHOWN = "NOT SHOWN: a search for this question has failed, or did not finish."
NARROW = "a bug that needs a message during a disk write, or a forged vote that a replica stores and counts later"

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
In `second-primary`, two have prepared and the new primary is Byzantine. Other first views and state transfer are left out.""",
    ),
    (
        "Are all five operators safe during a view change?",
        "noc-pipeline-prefixes",
        ".*-operators",
        "Yes, after the scripted first views of the cases without `-operators`. State transfer is left out.",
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
        """Not within one view. `two-forged-slots` has a forging primary, and begins with one slot prepared. `two-commands-operators` has a forging backup, and begins with both prepared.
They try one value in a forged field, and leave out state transfer. `two-commands` runs from the start, with a silent backup.""",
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
        """Yes, against weaker adversaries: a Byzantine node is silent, or follows one fixed attack. Once the network has stabilised, the search follows one schedule.
The scenario describes each case. `halt-and-resume` and `three-governors` begin after two Byzantine replicas have forked the ledger at its second command.

Three cases have no counterpart with four replicas. We stopped those searches far from their end:
`teleport-crash` at 17 million states, `mode-votes` at 2 million, and `mode-change` at 0.6 million.""",
    ),
]


def bounds(found):
    values = {"n": 4, "commands": 1, **found["bounds"]}
    texts = [f"{name}={value}" for name, value in values.items() if value]
    texts.append("FIFO links" if found["network"] == "fifo" else "any order of messages")
    return texts + ["after scripted steps"] * bool(found.get("prefix"))


def caught(bug):
    if bug.problem:
        return f"{bug.mutant}: {bug.problem}"
    text = f"{bug.mutant} violates {bug.property} in {bug.steps} steps"
    return text + (f", searching only the runs in which {bug.narrowed}" if bug.narrowed else "")


def question_of(proof):
    [question] = [q for q in QUESTIONS if q[1] == proof.scenario and re.fullmatch(q[2], proof.case)]
    return question


def record(proof, is_shown):
    title, _, _, answer = question_of(proof)
    found = proof.found
    is_narrow = any(limit["field"].endswith(("slowWrites", "early")) for limit in found["withheld"])
    holding = [p["name"] for p in found["properties"] if p["verdict"] == "holds"]
    return {
        "question": title,
        "answer": " ".join(answer.split()) if is_shown else NOT_SHOWN,
        "command": f"nocturne check {proof.scenario} --case {proof.case}",
        "result": proof.problem or "proved",
        "holds": "" if proof.problem else ", ".join(holding),
        "bounds": ", ".join(bounds(found)),
        "would also miss": NARROW if is_narrow else "",
        "states": found["distinct"],
        "CPU s": round(found["cpuUs"] / 1e6),
        "planted bugs": "; ".join(map(caught, proof.bugs)),
    }


def records(proofs, origin):
    """A question keeps its answer only if all of its searches have succeeded."""
    unanswered = {
        question_of(proof)
        for proof in proofs
        if any(search.problem for search in [proof, *proof.bugs])
    }
    return [
        {**record(proof, question_of(proof) not in unanswered), **origin}
        for proof in sorted(proofs, key=lambda proof: QUESTIONS.index(question_of(proof)))
    ]
