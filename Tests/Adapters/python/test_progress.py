"""The one rule for progress: a table, and random runs against a naive evaluator of the rule."""

import json
import random
import shlex
import sys

import test_saving
from support import count, run, slow
from test_end_to_end import PROGRAM

# Replica 0 follows a script of (milliseconds, statement). A heartbeat keeps the system from resting.
SCRIPTED = """
    def on_start(self, ctx):
        if ctx.me == 1: return ctx.emit("good")
        for key, (ms, _) in enumerate({script}): ctx.set_timer("act", ms * MILLISECOND, key)
        if {beats}: self.on_beat(ctx, 0)
    @timer("act")
    def on_act(self, ctx, key): eval("ctx." + {script}[key][1])
    @timer("beat")
    def on_beat(self, ctx, key): ctx.set_timer("beat", 700 * MILLISECOND)
"""
# Replica 0 polls for a message that is never sent again.
POLLING = """
    def on_start(self, ctx):
        self.has_heard = ctx.me == 1
        if self.has_heard: ctx.send(0, "ping", {})
        self.on_poll(ctx, 0)
    @message("ping")
    def on_ping(self, ctx, sender, body): self.has_heard = True; ctx.emit("leads")
    @timer("poll")
    def on_poll(self, ctx, key): self.has_heard or ctx.set_timer("poll", MILLISECOND)
"""
LEAD, RESIGN, BLINK, BAD = "emit('leads')", "retract('leads')", "emit('blink')", "emit('bad')"
ASK, SERVE, TURN = ([f"emit('{f}', {i})" for i in range(3)] for f in ("asked", "served", "turn"))
RESPONSE = "forall j: G (asked(j) -> F served(j))"
DEADLINE = "forall j: G (asked(j) -> F[<=1500ms] served(j))"
NESTED = "G (blink -> F (turn(0) & F turn(1)))"
# Two ways to pause replica 1 from time 0 until some time.
PAUSES = [
    "pauses: [{node: replica 1, at: 0 s, until: %d ms}]",
    "triggers: [{fact: good, fault: pause, for: %d ms}]",
]
LATE_DEATH = "triggers: [{fact: good, fault: crash, delay: 2 s}]"
HUNT = ("hunt", "n.yaml", "--runs", "1", "--budget", "1")

# The duration is 1 s. Each row has a formula, a script, more fields, an exit code and a text.
TABLE = [
    ("F leads", [(500, LEAD)], "", 0, "nothing was still pending at 1 s"),
    ("F leads", [(1500, LEAD)], "", 0, "done by 1.5 s; the time limit is 32 s (settle 32 × 1 s)"),
    ("F leads", [(32_000, LEAD)], "", 0, "done by 32 s"),
    ("F leads", [(32_001, LEAD)], "", 1, "until the bound of 32 s (settle 32 × 1 s)"),
    ("F leads", [(51_000, LEAD)], "", 1, "'act' of replica 0, at 51 s. If the system is only slow"),
    ("F leads", [(51_000, LEAD)], "settle: 128", 0, "the time limit is 128 s"),
    ("F leads", [(51_000, LEAD)], PAUSES[0] % 2000, 0, "64 s (settle 32 × 2 s)"),
    ("F leads", [(51_000, LEAD)], "crashes: [{node: replica 1, at: 2 s}]", 0, "32 × 2 s"),
    ("F leads", [(51_000, LEAD)], LATE_DEATH, 0, "32 × 2 s"),
    ("F leads", [(9000, LEAD)], "limits: {events: 8}", 2, "raise 'limits'"),
    ("F leads", [(9000, LEAD)], "limits: {virtualTime: 8 s}", 2, "raise 'limits'"),
    (RESPONSE, [(900, ASK[0]), (1100, ASK[1]), (2000, SERVE[0])], "", 0, "done by 2 s"),
    (DEADLINE, [(900, ASK[0]), (2401, SERVE[0])], "", 1, "the bound is 1500.000 ms"),
    (NESTED, [(900, BLINK), (2000, TURN[0]), (9000, TURN[1])], "", 0, "done by 9 s"),
    (NESTED, [(900, BLINK), (2000, TURN[1]), (9000, TURN[0])], "", 1, "--set settle=128"),
    ("G F blink", [(16_001, BLINK)], "", 0, "P held from 16 s to 32 s (settle 32 × 1 s)"),
    ("G F blink", [(15_999, BLINK), (16_001, LEAD)], "", 1, "fails from 16 s to 32 s"),
    ("F G leads", [(15_999, LEAD)], "", 0, "P held from 16 s to 32 s"),
    ("F G leads", [(16_001, LEAD)], "", 1, "fails from 16 s to 32 s"),
    ("forall k: F G !turn(k)", [(7999, TURN[2]), (20_000, TURN[2])], "", 1, "k = 2"),
    ("forall k: F G !turn(k)", [(8001, TURN[2]), (20_000, TURN[2])], "", 0, "P held"),
]


def follow_the_rule(formula, script, bound, rests):
    """Returns whether the formula passes, and the time at which the run stops."""

    def first(statement):
        return min((ms for ms, each in script if each == statement), default=10**9)

    def leads(time):
        return [each for ms, each in script if ms <= time and "leads" in each][-1:] == [LEAD]

    for_ever = [bound + 1] if rests else range(bound // 2, bound + 1)
    if formula == "G F blink":
        return any((time, BLINK) in script for time in for_ever), bound
    if formula in ("G F leads", "F G leads"):
        return (any if formula[0] == "G" else all)(map(leads, for_ever)), bound
    goals = [serve for ask, serve in zip(ASK, SERVE) if first(ask) <= 1000]
    needed = max([1000, *map(first, goals if formula == RESPONSE else [LEAD])])
    return needed <= bound, min(needed, bound)


class ProgressTests(test_saving.SmallSystemTest):
    def write_script(self, formula, script, fields, beats=True):
        fields = "n: 2\nduration: 1 s\nrequireCoverage: false\n" + fields
        self.write(SCRIPTED.format(script=script, beats=beats), fields, formula)

    def report(self, *words):
        node = shlex.join([sys.executable, "n.py"])
        return json.loads(run([PROGRAM, "--node", node, *words, "--json"], cwd=self.folder).stdout)

    def test_the_table(self):
        for formula, script, fields, code, text in TABLE:
            with self.subTest(formula=formula, script=script, fields=fields):
                self.write_script(formula, script, fields)
                self.assertIn(text, self.nocturne(code, "run", "n.yaml"))
                if fields:
                    self.assertIn(text, self.nocturne(code, *HUNT))

    def test_json_has_the_bound(self):
        self.write_script("F leads", [(1500, LEAD)], "")
        progress = {"settle": 32, "boundUs": 32_000_000, "neededUs": 1_500_000}
        self.assertEqual(self.report("run", "n.yaml")["cases"][0]["progress"], progress)
        self.assertEqual(self.report(*HUNT)["progress"], progress)

    def test_shrinking_does_not_shorten_the_wait(self):
        self.write_script("F leads", [(70_000, LEAD)], PAUSES[0] % 2000)
        self.nocturne(0, "shrink", "n.yaml", "--out", "small.yaml")
        self.assertIn("until the bound of 64 s", self.nocturne(0, "run", "small.yaml"))

    def test_a_pause_does_not_shrink_to_one_without_end(self):
        # Only a node that has been paused misses its moment.
        script = [(100, "now > 200_000 or ctx.emit('leads')")]
        self.write_script(
            "F leads", script, "pauses: [{node: replica 0, at: 50 ms, until: 500 ms}]"
        )
        self.nocturne(0, "shrink", "n.yaml", "--out", "small.yaml")
        self.write_script("F leads", [(100, LEAD)], "")
        self.nocturne(0, "run", "small.yaml", "--set", "expect.P=[holds, presumably-holds]")

    @slow
    def test_a_stuck_node_that_polls_is_a_stall(self):
        self.write(POLLING, "n: 2\nduration: 12 s\nsettle: 2", "F leads")
        hunt = ("hunt", "n.yaml", "--strategy", "swarm", "--runs", "60", "--budget", "1")
        self.assertIn("P presumably-violated", self.nocturne(1, *hunt, "--fail-fast", "1"))
        self.assertIn("raise 'limits'", self.nocturne(2, *hunt, "--set", "limits.events=200"))

    def test_a_hunt_gives_a_formula_about_healed_some_time(self):
        self.write_script("G !(healed & blink)", [(1500, BLINK)], "")
        self.assertIn("P violated", self.nocturne(1, *HUNT))

    def test_all_commands_agree_with_the_naive_rule(self):
        formulas, seen = ["F leads", RESPONSE, "G F blink", "G F leads", "F G leads"], set()
        for seed in range(count(60, quick=10)):
            dice, formula = random.Random(seed), formulas[seed % len(formulas)]
            settle, end, beats = dice.randint(2, 6), dice.choice([500, 2000]), dice.random() < 0.6
            bound = settle * max(1000, end)
            latest = int(bound * dice.choice([0.7, 1.4]))
            statements = [BAD, BLINK, BLINK, LEAD, LEAD, RESIGN, *SERVE]
            script = [*zip(dice.sample(range(1, latest, 2), len(statements)), statements)]
            script = sorted(script + [(dice.randrange(1, 1500, 2), ask) for ask in ASK])
            rests = not beats and script[-1][0] <= bound
            passes, stop = follow_the_rule(formula, script, bound, rests)
            is_safe = not any(each == BAD and ms <= stop for ms, each in script)
            seen.add((passes, is_safe))
            with self.subTest(seed=seed, formula=formula, script=script, bound=bound, beats=beats):
                fields = f"settle: {settle}\n" + dice.choice(PAUSES) % end
                self.write_script(formula + '", Safe: "G !bad', script, fields, beats)
                self.compare(
                    {name for name, holds in [("P", passes), ("Safe", is_safe)] if not holds}
                )
        self.assertGreaterEqual(len(seen), 3)

    def compare(self, failing):
        for command in ("run", "replay"):
            report = self.report(command, "n.yaml")
            found = {p["name"] for p in report["cases"][0]["properties"] if not p["met"]}
            self.assertEqual((found, report["exit"]), (failing, int(bool(failing))), command)
        alone = ("--set", "properties=[P]")
        self.assertEqual(self.report(*HUNT)["exit"], int(bool(failing)))
        self.assertEqual(self.report(*HUNT, *alone)["exit"], int("P" in failing))
        for name in ("P", "Safe"):
            words = ("--property", name, "--budget", count(6000, quick=30))
            shrunk = self.report("shrink", "n.yaml", *words, "--out", "small.yaml")
            self.assertEqual(shrunk["exit"] == 0, name in failing, name)
            (self.folder / "small.yaml").unlink(missing_ok=True)
