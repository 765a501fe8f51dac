#!/usr/bin/env python3
"""mutants.py PROGRAM MODE [--short N] [--only MUTANT] [--starts N] [--page]: tries the tools on the mutants, and prints the outcome in one line.

`.ci/long` describes the modes. N limits the seeds or the seconds of each part. A short or partial run writes no page,
unless --page is given. --starts is the number of hunts for each mutant.
"""

import argparse, collections, concurrent.futures, json, math, os, re, signal, statistics, subprocess, sys, tempfile

Answer = collections.namedtuple("Answer", "exit json cpu")


def nocturne(*words, sets=(), cpu_limit=None):
    """Runs a command. The system's limit ends it, because `--time` counts wall-clock time; its `json` is None then."""
    command = [
        options.program,
        *map(str, words),
        *(word for each in sets for word in ("--set", each)),
        "--json",
    ]
    if cpu_limit:
        command = ["prlimit", f"--cpu={cpu_limit}", *command]
    with tempfile.TemporaryDirectory() as folder, open(f"{folder}/errors", "w+") as errors:
        child = subprocess.Popen(
            command,
            stdout=subprocess.PIPE,
            stderr=errors,
            env={**os.environ, "NOCTURNE_RESULTS": folder},
        )
        output = child.stdout.read()
        _, status, used = os.wait4(child.pid, 0)
        code, cpu = os.waitstatus_to_exitcode(status), used.ru_utime + used.ru_stime
        # The system counts CPU time a little differently when it enforces the limit.
        if cpu_limit and code == 128 + signal.SIGKILL and cpu >= cpu_limit * 0.8:
            return Answer(code, None, math.inf)
        if code not in (0, 1, 2):
            sys.exit(f"{' '.join(command)}: exit code {code}\n{open(errors.name).read()}")
    return Answer(code, json.loads(output), cpu)


def each(work, items):
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(work, items))


def mutants(system):
    return [
        m for m in listing["mutants"] if m["system"] == system and options.only in (None, m["name"])
    ]


def table(titles, rows):
    return "\n" + "".join(
        "| " + " | ".join(map(str, row)) + " |\n" for row in [titles, ["---"] * len(titles), *rows]
    )


def write(page, text):
    print(
        text,
        end="",
        file=sys.stderr
        if (options.short or options.only) and not options.page
        else open(f"results/{page}.md", "w"),
        flush=True,
    )


# Plain seeds

# These need a fork, and so more faults than `all-faults` draws. `noc-mutants-operators` shows them.
AFTER_A_FORK = [
    "haltsOnOldProof",
    "haltsSilently",
    "accusesAllSigners",
    "resumesFromGenesis",
    "resumesOnOneSignature",
    "cutsWithoutReceipts",
    "waitsForAllReports",
]
Failure = collections.namedtuple("Failure", "case seed properties mismatch")


def first_failure(mutant, last, *words, start=("n4", 1), cases=("n4", "n7")):
    """The first failing run of `all-faults` from `start` on, with the properties that it breaks besides the modules."""
    for case in cases[cases.index(start[0]) :]:
        report = nocturne(
            "run",
            "all-faults",
            "--case",
            case,
            "--seeds",
            f"{start[1] if case == start[0] else 1}..{last}",
            "--fail-fast",
            1,
            "--jobs",
            1,
            *words,
            sets=[f"mutant={mutant['name']}", "canary=[]"],
        ).json["cases"][0]
        for seed in (run["seed"] for run in report["each"] if not run["met"]):
            broken = [
                p
                for p in report["properties"]
                if not p["met"] and p["firstSeed"] == seed and not p["name"].startswith("Spec:")
            ]
            return Failure(case, seed, broken, (report.get("spec") or {}).get("firstMismatch"))


def seeds(size=2000):
    def row(mutant):
        checked = first_failure(mutant, size, "--spec")
        # `--spec` does not change a run, so the earlier seeds pass without it too.
        plain = checked and (
            checked if checked.properties else first_failure(mutant, size, start=checked[:2])
        )
        where = [
            "NOT FOUND" if not f else f.seed if f.case == "n4" else f"{f.seed} of {f.case}"
            for f in (plain, checked)
        ]
        wrong = ["", "", ""]
        if step := checked and checked.mismatch:
            wrong = [
                f"{step['module']} {(step['nearest'] or '').split('(')[0]}".strip(),
                step["step"],
                "".join(str(p["steps"]) for p in checked.properties if p["name"] == "Agreement"),
            ]
        return [
            mutant["name"],
            mutant["breaks"],
            where[0],
            ", ".join(p["name"] for p in plain.properties) if plain else "",
            where[1],
            *wrong,
        ]

    rows = each(
        row, [mutant for mutant in mutants("nocturne") if mutant["name"] not in AFTER_A_FORK]
    )
    write(
        "mutants",
        f"""# Mutants

Made by `{COMMAND}`: each mutant of the ledger under `all-faults`, seeds 1 to {size} of each case
in turn, until the first that fails. The mutants that act only after a fork are left out.

With `--spec`, the table names the module and the action that the wrong step came nearest to. *Step* is that
step's number in the run, and *fork* the step at which the same run violates Agreement, if it does.
Where no module is named, a property fails first: a module allows a node to do nothing, and does not cover every part.
"""
        + table(
            [
                "mutant",
                "breaks",
                "without `--spec`: seed",
                "found by",
                "with `--spec`: seed",
                "module and action",
                "step",
                "fork",
            ],
            rows,
        ),
    )
    found = sum(row[4] != "NOT FOUND" for row in rows)
    return 0 < found == len(rows), f"{found} of {len(rows)} mutants found"


# Hunting

# One scenario for each system. FLATNET's also has a case for the published design, which is known to fail.
SCENARIOS = {
    "hotstuff": ["hotstuff"],
    "tendermint": ["tendermint"],
    "nocturne": ["all-faults"],
    "flatnet": ["mtr-all-faults", "--case", "n6"],
    "compute-market": ["rta-all-faults"],
    "replicated-counter": ["replicated-counter", "--case", "byzantine-primary"],
    "intent-algebra": [
        "mtr-algebra",
        "--case",
        "min",
        "--set",
        "properties=[M11]",
        "--set",
        "expect={}",
    ],
}
# Mutants that only make a system slow need a scenario with a deadline. It has no faults either.
OTHER_SCENARIOS = {
    ("tendermint", "sendsWholeHistory"): ["tendermint-slow-links", "--strategy", "operation"],
    ("flatnet", "pullsFromAll"): ["mtr-slow-links", "--strategy", "operation"],
    ("compute-market", "queuesWithoutLimit"): ["rta-one-router"],
    ("compute-market", "trustsClock"): ["rta-one-router"],
    **{("nocturne", name): ["noc-fork-faults"] for name in AFTER_A_FORK},
}


def one_hunt(system, seconds, *words, sets=(), scenario=None):
    answer = nocturne(
        "hunt",
        *(scenario or SCENARIOS[system]),
        "--time",
        "10 h",
        "--fail-fast",
        1,
        "--jobs",
        1,
        "--budget",
        1,
        *words,
        sets=sets,
        cpu_limit=seconds,
    )
    if answer.json and answer.exit != 1:
        sys.exit(f"a hunt of {system} {' '.join(sets)} ended early, with exit code {answer.exit}")
    return answer.cpu, answer.json["violations"] if answer.json else []


def hunt(size=60):
    def median(mutant, seconds, *words):
        """The middle one of the starts. A majority of misses decides it."""
        starts, middle = [], options.starts // 2
        scenario = OTHER_SCENARIOS.get((mutant["system"], mutant["name"]))
        if scenario and words:
            scenario = scenario[:1]
        for seed in range(1, options.starts + 1):
            if sum(not found for _, found in starts) <= middle:
                sets = [f"mutant={mutant['name']}", "canary=[]"]
                starts.append(
                    one_hunt(
                        mutant["system"],
                        seconds,
                        "--seed",
                        seed,
                        *words,
                        sets=sets,
                        scenario=scenario,
                    )
                )
        cpu, found = sorted(starts, key=lambda start: start[0])[middle]
        return f"{cpu:.2f}" if found else f"> {seconds}", found

    def row(mutant):
        short = max(size // 6, 2)
        time, found = median(mutant, size)
        return [
            mutant["name"],
            time,
            median(mutant, short, "--strategy", "seeds")[0],
            found[0]["strategy"] if found else "",
            ", ".join(violation["property"] for violation in found[:3]),
        ]

    rows = {system: each(row, mutants(system)) for system in SCENARIOS if mutants(system)}
    totals = [
        [
            system,
            f"`{' '.join(SCENARIOS[system][:3])}`",
            len(own),
            *(sum(row[column][0].isdigit() for row in own) for column in (1, 2)),
        ]
        for system, own in rows.items()
    ]
    starts = (
        ", from one start" if options.starts == 1 else f": the median of {options.starts} starts"
    )
    write(
        "hunt",
        f"""# Hunting the mutants

Made by `{COMMAND}`. Each figure is the CPU seconds until the first violation, without shrinking{starts}.
The command for one start is `nocturne hunt SCENARIO --set mutant=NAME --seed START --fail-fast 1`; plain seeds add `--strategy seeds`.
`> 10` means that nothing was found within a limit of 10 s. The scenarios of HotStuff and Tendermint have no faults of their
own. The ledger's mutants that act only after a fork are hunted in `noc-fork-faults`. Four mutants only make a system slow, so they
need a scenario with a deadline: `sendsWholeHistory` and `pullsFromAll` are hunted in `tendermint-slow-links` and `mtr-slow-links` with
`--strategy operation`, and the market's `queuesWithoutLimit` and `trustsClock` in `rta-one-router`. These three have no faults either.
"""
        + table(["system", "scenario", "mutants", "found by `hunt`", "by plain seeds"], totals)
        + "".join(
            f"\n## {system}\n"
            + table(["mutant", "`hunt`", "plain seeds", "strategy", "violated"], own)
            for system, own in rows.items()
        ),
    )
    return True, "; ".join(f"{system} {found} of {count}" for system, _, count, found, _ in totals)


def hunt_correct(size=600):
    systems = [
        system for system in SCENARIOS if system not in ("replicated-counter", "intent-algebra")
    ]
    found = each(
        lambda system: ", ".join(
            f"{v['property']} in run {v['firstRun']}" for v in one_hunt(system, size)[1]
        ),
        systems,
    )
    return not any(found), "; ".join(
        f"{system}: {text or f'nothing in {size} CPU s'}" for system, text in zip(systems, found)
    )


# Shrinking

NOISE = "links.default={delay: {uniform: [1 ms, 20 ms]}, loss: 1 %, duplicate: 3 %, reorder: {chance: 5 %, by: 30 ms}}"
# The fewest faults known to expose each mutant. The others need none.
MINIMUM = {
    "quorumOffByOne": 1,
    "skipWAL": 2,
    "skipSignatureCheck": 1,
    "skipExecutedCheck": 2,
    "frozenFloors": 1,
    "obeyRefusals": 1,
    "forgetsLedger": 2,
    "skipVoteSignature": 3,
    "countEveryCommit": 2,
    "skipBatchDigest": 1,
    "believeOneWord": 1,
    "countWordsTwice": 1,
    "skipWordSignature": 2,
    "skipProofSignatures": 1,
    "skipOutcomePath": 1,
    "skipHeaderChain": 1,
    "slotsUncertified": 1,
    "acceptsTwoDigests": 1,
    "newViewBelowQuorum": 1,
    "newViewUnchecked": 1,
    "viewChangeUnsigned": 1,
    "preparedUnproved": 1,
    "staleCheckpointAccepted": 1,
    "transferUnchecked": 1,
    "acceptsAnyPrimary": 1,
    "forgetsViewOnRestart": 4,
    "neverViewChange": 1,
    "noJoin": 1,
    "noViewTimer": 2,
    "neverResendsNewView": 1,
}
Shrunk = collections.namedtuple("Shrunk", "mutant share extra is_same")


def shrink_run(mutant, name, scenario, case, seed, *sets):
    """Shrinks a run that violates the property `name`, and runs the result. None if the run does not violate it."""
    with tempfile.TemporaryDirectory() as folder:
        path = f"{folder}/shrunk.yaml"
        answer = nocturne(
            "shrink",
            scenario,
            "--case",
            case,
            "--seed",
            seed,
            "--property",
            name,
            "--out",
            path,
            sets=sets,
        )
        if answer.exit == 1:
            return None
        again, text = nocturne("run", path), re.sub("(^| +)#.*", "", open(path).read(), flags=re.M)
    head, _, script = text.partition("\nschedule:\n")
    behaviours = "|".join(b["name"] for b in listing["behaviours"] if b["system"] == "nocturne")
    stores = "delay|unavailable|ackBeforeDurable|torn|truncateTail|rollback|bitRot"
    faults = len(
        re.findall(
            rf"\b({behaviours})\b|sides:|kind: ({stores})\b|(?<![a-z])\{{node: [^{{}}]*at:", head
        )
    ) + len(re.findall("^  - (crash|restart):|keep: true|flip:", script, re.M))
    verdicts = [
        (p["name"], p["verdict"].removeprefix("presumably-"))
        for p in again.json["cases"][0]["properties"]
    ]
    # The minimum is known only for the mutant's own property.
    shrunk = Shrunk(
        mutant["name"],
        answer.json["after"]["steps"] / max(1, answer.json["before"]["steps"]),
        faults - MINIMUM.get(mutant["name"], 0) if name == mutant["breaks"] else 0,
        again.exit == 0 and verdicts == [(name, "violated")],
    )
    print(scenario, f"seed {seed}", shrunk, file=sys.stderr)
    return shrunk


def shrink(size=40):
    def from_own_case(mutant):
        runs = (
            shrink_run(mutant, mutant["breaks"], "noc-mutants", mutant["name"], seed, NOISE)
            for seed in range(1, min(size, 12) + 1)
        )
        return next(filter(None, runs), None)

    def from_all_faults(mutant):
        seed = 1
        # The event limit skips runs that never end.
        while seed <= size and (
            failure := first_failure(
                mutant, size, "--set", "limits.events=40k", start=("n4", seed), cases=["n4"]
            )
        ):
            if names := [p["name"] for p in failure.properties if p["verdict"] == "violated"]:
                name = mutant["breaks"] if mutant["breaks"] in names else names[0]
                return shrink_run(
                    mutant, name, "all-faults", "n4", failure.seed, f"mutant={mutant['name']}"
                )
            seed = failure.seed + 1

    cases = next(
        scenario["cases"] for scenario in listing["scenarios"] if scenario["name"] == "noc-mutants"
    )
    large = list(filter(None, each(from_all_faults, mutants("nocturne"))))
    runs = large + list(
        filter(None, each(from_own_case, [m for m in mutants("nocturne") if m["name"] in cases]))
    )
    if not large:
        return False, "all-faults found no mutant to shrink"
    share, worst = (
        statistics.median(run.share for run in large),
        max(runs, key=lambda run: run.extra),
    )
    count, wrong = len({run.mutant for run in runs}), sum(not run.is_same for run in runs)
    return not wrong and share <= 0.2 and worst.extra <= 2 and (
        count >= 20 or options.short or options.only
    ), (
        f"{len(runs)} failing runs of {count} mutants shrunk, {len(large)} of them from all-faults, with a median of {share:.1%} of "
        f"their steps left; faults beyond the least: {worst.extra} at most ({worst.mutant}); {wrong} violate something else"
    )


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
# The page's first table: what is proved, against whom, what is left out, and a pattern for the cases that prove it.
OVERVIEW = [
    (
        "Agreement across a view change, from the start",
        "a forging first or second primary",
        "forgeries that come early; inputs during a write; state transfer",
        "large (view-change|second-primary)",
    ),
    (
        "Agreement across a view change, after none to three replicas have prepared, or one has committed",
        "a forging first primary; with two prepared, also a forging second one",
        "other runs of the first view; state transfer",
        r"prefixes \w+-\w+",
    ),
    (
        "The safety of all five operators, after the same prefixes",
        "the same",
        "the same, and forgeries that come early, and inputs during a write",
        "prefixes .*-operators",
    ),
    (
        "Agreement, and then all five operators, with a crash and restart of any backup",
        "a forging primary",
        "a view change; state transfer; for the operators, early forgeries and inputs during a write",
        "large restart.*",
    ),
    (
        "Two commands: Agreement and Integrity, and then all five operators",
        "a forging primary; for the operators, a forging backup",
        "a view change; early forgeries; inputs during a write; for the operators, reordering",
        "large two-(forged-slots|commands-operators)",
    ),
    (
        "The safety of all five operators in one view",
        "a forging primary or backup",
        "timers; reordering",
        "large forging-.*",
    ),
    (
        "A command completes (L1), also after a view change",
        "a silent primary",
        "any forgery; lost messages",
        "large silent-primary",
    ),
]


def pipeline(size=1800):
    """Repeats each proof, and refutes mutants within the same bounds. Only in a short run may a search end undecided."""

    def check(place, *words):
        return nocturne("check", place[0], "--case", place[1], "--time", f"{size} s", *words).json

    def refute(place, name, mutant):
        # This fork is deep, and the mutant multiplies the local states. So two nodes are left out.
        search = [
            "--set",
            "check.prefix=[crash: replica 3, crash: observer 0]",
            "--reduce",
            "none",
        ] * (mutant == "acceptsTwoDigests")
        narrowed = ", among the runs in which replica 3 and the observer take no step" * bool(
            search
        )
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
                return f"`{mutant}` ({name}, {found['properties'][0]['steps']} steps{narrowed})"
        return f"`{mutant}` ({'undecided' if options.short and found['limit'] else 'FAILED'})"

    def section(place, tried):
        found = check(place)
        proved = ", ".join(p["name"] for p in found["properties"] if p["verdict"] == "holds")
        if found["exit"] != 0:
            proved = (
                "undecided" if options.short and found["exit"] == 2 and found["limit"] else "FAILED"
            )
        bounds = [
            f"{name}={value}"
            for name, value in found["bounds"].items()
            if value or name == "timers"
        ]
        bounds += [
            f"network={found['network']}",
            *(f"Byzantine: {node}" for node in found["byzantine"]),
        ]
        bounds += ["any loss, duplication and order"] * found["coversAnyDelivery"]
        return f"""
## {place[0]}, case `{place[1]}`

- **Proved:** {proved}.
- **Bounds:** {", ".join(bounds)}{", after a scripted prefix" * bool(found.get("prefix"))}.
- **Withheld:** {"; ".join(limit["steps"] for limit in found["withheld"]) or "nothing"}.
- **Search:** {found["distinct"]:,} states{"".join(" with " + name for name in found["reductions"])}, {found["cpuUs"] / 1e6:.0f} s of CPU time.
- **Refuted within the same bounds:** {", ".join(refute(place, *pair) for pair in tried)}.
"""

    tried = {
        place: [
            (name, mutant)
            for name, names in own.items()
            for mutant in names.split()
            if options.only in (None, mutant)
        ]
        for place, own in PROOFS.items()
    }
    places = [place for place, own in tried.items() if own]
    sections = dict(zip(places, each(lambda place: section(place, tried[place]), places)))
    text = "".join(sections.values())

    def overview(*row):
        own = [place for place in places if re.fullmatch("noc-pipeline-" + row[3], " ".join(place))]
        marks = [
            " (NOT SHOWN)" * bool(re.search("FAILED|undecided", sections[place])) for place in own
        ]
        return [
            *row[:3],
            ", ".join(
                f"[{case}](#{name}-case-{case}){mark}" for (name, case), mark in zip(own, marks)
            ),
        ]

    rows = [overview(*row) for row in OVERVIEW] + [
        [
            "**Not proved at all**",
            "",
            "liveness against a forger; three views, a checkpoint, a crash or a second slot together with a forged view change; "
            "forged state transfer or outcomes; a running clock; more than four replicas",
            "",
        ]
    ]
    write(
        "pipeline",
        "# The pipeline: what is proved\n"
        + table(["proved, with four replicas", "against", "not covered", "cases"], rows)
        + """
Made by `.ci/long pipeline`. `nocturne check SCENARIO --case CASE` repeats a proof. It covers every run within its bounds, and no other.
"Withheld" lists each limit that really kept the search from a step. The states are those of the safety search.

A mutant is the ledger with one deliberate bug. `--set mutant=NAME` finds it within the bounds of the proof, and a simulation has
repeated that run. So the proof is not vacuous. For the other mutants, see [the hunt](hunt.md).

Three cases of `noc-operators` have no counterpart with four replicas. Even with a silent backup, FIFO links and only safety, those searches were far
from their end when they were stopped: `teleport-crash` at 17 million states, `mode-votes` at 2 million, and `mode-change` at 0.6 million.
"""
        + text,
    )
    return "FAILED" not in text, (
        f"{text.count('## ')} proofs, {len(re.findall(' steps[,)]', text))} mutants refuted; "
        f"{text.count('undecided')} undecided, {text.count('FAILED')} failed"
    )


MODES = {
    "mutants": seeds,
    "hunt": hunt,
    "hunt-correct": hunt_correct,
    "shrink": shrink,
    "reductions": reductions,
    "pipeline": pipeline,
}
parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("program")
parser.add_argument("mode", choices=MODES)
parser.add_argument("--short", type=int)
parser.add_argument("--only")
parser.add_argument("--starts", type=int, choices=[1, 3, 5], default=3)
parser.add_argument("--page", action="store_true")
options = parser.parse_args()
COMMAND = " ".join([".ci/mutants.py PROGRAM", *sys.argv[2:]])
listing = nocturne("list").json
if options.only and options.only not in (mutant["name"] for mutant in listing["mutants"]):
    sys.exit(f"there is no mutant '{options.only}'")
is_met, outcome = MODES[options.mode](*filter(None, [options.short]))
print(outcome)
sys.exit(0 if is_met else 1)
