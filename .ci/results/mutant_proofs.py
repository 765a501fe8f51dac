"""The modes of `mutants.py` that use `check`."""

import sys, tempfile

import data_files
from mutant_runs import each, mutants, nocturne, options, write
from proof_page import Bug, Proof, records

# Reductions

# Each changes the case 'alone': one replica that crashes, and a client that asks again.
LATE = "parameters.window=8 parameters.checkpoint=8"
SETTINGS = [
    "",
    LATE,
    f"{LATE} clients.load.commands=1 clients.count=2",
    f"{LATE} check.budgets.drop=1",
    f"{LATE} check.budgets.duplicate=1",
    f"{LATE} check.network=set",
    "check.network=set check.budgets.store=1",
    f"{LATE} n=2 check.budgets.crash=0",
    f"{LATE} n=2 clients.load.commands=1 check.budgets.crash=0 check.views=2 check.timers.request=1 parameters.askAll=true",
    f"{LATE} n=2 clients.load.commands=1",
    f"{LATE} clients.load.commands=1 clients.count=2 check.symmetry=[clients]",
]
# Liveness with one Byzantine replica: the size of the cluster, and what the last replica can forge.
STABLE = (
    f"{LATE} unsafe=true clients.load.commands=1 check.budgets={{}} check.timers=0 check.heals=true"
)
ADVERSARIES = [(2, "PREPARE, COMMIT, ANCHOR"), (3, "ANCHOR, NACK"), (3, "SLOTS, OUTCOME")]


def reductions(size=None):
    def verdicts(sets, words):
        """The verdict and the length of the counterexample of each decided property; None if a limit was reached."""
        found = nocturne(
            "check",
            "noc-pipeline",
            "--case",
            "alone",
            "--no-expect",
            "--workers",
            1,
            "--memory",
            "8 GiB",
            *words,
            sets=sets,
        ).json
        # A violation ends the search, so the other properties are inconclusive.
        return (
            None
            if found["limit"]
            else {
                p["name"]: (p["verdict"], p["name"] != "L1" and p["steps"])
                for p in found["properties"]
                if p["verdict"] != "inconclusive"
            }
        )

    def compare(search):
        sets, words, way = search
        plain, reduced = (verdicts(sets, [*words, "--reduce", each]) for each in ("none", way))
        if plain is None or reduced is None:
            return None
        # The set search need not find a shortest run, so it may stop at another property.
        parts = 1 if way == "sets" else 2
        fails = [
            any(verdict == "violated" for verdict, _ in found.values())
            for found in (plain, reduced)
        ]
        differ = fails[0] != fails[1] or any(
            plain[name][:parts] != reduced[name][:parts] for name in plain if name in reduced
        )
        if differ:
            print(f"{' '.join(sets)}: {plain}, with '--reduce {way}' {reduced}", file=sys.stderr)
        return differ, fails[0]

    searches = [(setting.split(), ["--states", "100M"]) for setting in SETTINGS]
    for n, types in ADVERSARIES:
        # Without a reduction, Byzantine messages make the state space too large.
        adversary = f"check.byzantine={{nodes: replica {n - 1}, closure: {{types: [{types}], slots: 1, values: 2}}}}"
        searches.append(
            (
                [*STABLE.split(), f"n={n}", adversary],
                "--states 1M --property L1 --property Agreement --property Integrity --property S2".split(),
            )
        )
    changes = [
        [],
        *([f"mutant={mutant['name']}"] for mutant in mutants("nocturne")[:: 3 if size else 1]),
    ]
    pairs = each(
        compare,
        [
            (sets + change, words, way)
            for sets, words in searches[: size and min(size, 6)]
            for change in changes
            for way in (
                ["symmetry"] if any("check.symmetry" in each for each in sets) else ["por", "sets"]
            )
        ],
    )
    decided = list(filter(None, pairs))
    differing = sum(differ for differ, _ in decided)
    return decided and not differing, (
        f"{len(decided)} pairs of explorations, {sum(violated for _, violated in decided)} of them with a "
        f"violation, {differing} differ; {len(pairs) - len(decided)} reached a limit"
    )


# Proofs

# For each scenario and case with a proof: a property, and the mutants that violate it there.
STAGES = {
    "none-prepared": "commitWithoutPrepared",
    "one-prepared": "commitWithoutPrepared",
    "two-prepared": "noPreparedCarry newViewBelowQuorum",
    "three-prepared": "noPreparedCarry",
    "one-committed": "hidesPrepared",
    "second-primary": "newViewUnchecked",
}
PROOFS = {
    ("noc-pipeline-large", "view-change"): {"Agreement": "noPreparedCarry newViewBelowQuorum"},
    ("noc-pipeline-large", "second-primary"): {"Agreement": "newViewUnchecked"},
    **{
        ("noc-pipeline-prefixes", stage + part): {"Agreement": names}
        for part in ("", "-operators")
        for stage, names in STAGES.items()
    },
    ("noc-pipeline-large", "restart"): {"Agreement": "skipWAL"},
    ("noc-pipeline-large", "restart-operators"): {
        "Agreement": "skipWAL",
        "S2": "showBeforeDurable",
    },
    ("noc-pipeline-large", "two-forged-slots"): {"Integrity": "skipExecutedCheck"},
    ("noc-pipeline-large", "two-commands-operators"): {"S1": "frozenSequence"},
    ("noc-pipeline-large", "forging-primary"): {
        "Agreement": "quorumOffByOne skipVoteSignature acceptsTwoDigests"
    },
    ("noc-pipeline-large", "forging-backup"): {
        "S2": "showBeforeDurable",
        "S4": "appliesWhenProposing",
    },
    ("noc-pipeline-large", "two-commands"): {
        "S1": "frozenSequence",
        "S2": "showBeforeDurable",
        "L2": "rawBatchTime",
    },
    ("noc-pipeline-large", "byzantine-primary"): {"Agreement": "quorumOffByOne"},
    ("noc-pipeline-large", "silent-primary"): {"S2": "showBeforeDurable"},
    ("noc-pipeline", "one-view"): {"S2": "showBeforeDurable"},
    ("noc-pipeline", "lost-message"): {"S2": "showBeforeDurable"},
    ("noc-pipeline", "alone"): {
        "Integrity": "frozenFloors",
        "L2": "rawBatchTime",
        "S1": "frozenSequence",
        "S2": "showBeforeDurable forgetsLedger",
    },
    ("noc-pipeline", "alone-again"): {"Integrity": "skipExecutedCheck"},
    ("noc-pipeline", "crashed-client"): {"S1": "frozenSequence"},
    ("noc-operators", "five-operators"): {
        "S4": "appliesWhenProposing",
        "I2": "appliesWhenProposing",
    },
    ("noc-operators", "five-operators-live"): {"S4": "appliesWhenProposing"},
    ("noc-operators", "two-commands"): {
        "S1": "frozenSequence",
        "S2": "showBeforeDurable",
        "S3": "skipDeliveryOrder",
        "L2": "rawBatchTime",
    },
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

# These mutants multiply the local states. So their searches take only a part of the proof's runs.
NARROWED = {
    ("noc-pipeline-large", "forging-primary", "acceptsTwoDigests"): (
        "replica 3 and the observer take no step",
        ["--set", "check.prefix=[crash: replica 3, crash: observer 0]", "--reduce", "none"],
    ),
    ("noc-pipeline-large", "second-primary", "newViewUnchecked"): (
        "the replicas prepare before any times out",
        [
            "--set",
            "check.prefix=[timer: {node: client 0, name: retry}, run: {types: [REQUEST, PREPREPARE, PREPARE]}]",
        ],
    ),
}


def pipeline(size=1800):
    """Repeats each proof, and refutes mutants within the same bounds. Only in a short run may a search end inconclusive."""

    def check(place, *words):
        return nocturne("check", place[0], "--case", place[1], "--time", f"{size} s", *words).json

    def refute(place, name, mutant):
        narrowed, search = NARROWED.get((*place, mutant), ("", []))
        with tempfile.TemporaryDirectory() as folder:
            found = check(
                place,
                "--set",
                f"mutant={mutant}",
                "--property",
                name,
                "--no-expect",
                "--save",
                f"{folder}/run.yaml",
                *search,
            )
            if found["exit"] == 1 and nocturne("run", f"{folder}/run.yaml").exit == 0:
                return Bug(mutant, name, found["properties"][0]["steps"], narrowed)
        return Bug(mutant, problem="inconclusive" if options.short and found["limit"] else "FAILED")

    def prove(place):
        found, problem = check(place), None
        if found["exit"] != 0:
            is_excused = options.short and found["exit"] == 2 and found["limit"]
            problem = "inconclusive" if is_excused else "FAILED"
        return Proof(*place, found, problem, [refute(place, *pair) for pair in tried[place]])

    tried = {
        place: [
            (name, mutant)
            for name, names in own.items()
            for mutant in names.split()
            if options.only in (None, mutant)
        ]
        for place, own in PROOFS.items()
    }
    origin = data_files.origin()
    proofs = each(prove, [place for place, own in tried.items() if own])
    write("pipeline", records(proofs, origin))
    bugs = [bug.problem for proof in proofs for bug in proof.bugs]
    problems = bugs + [proof.problem for proof in proofs]
    return "FAILED" not in problems, (
        f"{len(proofs)} proofs, {bugs.count(None)} mutants refuted; "
        f"{problems.count('inconclusive')} inconclusive, {problems.count('FAILED')} failed"
    )
