"""Formulas like `G F p` and `F G p`, in systems that reach their steady state after the duration."""

import json
import random
import re
import shlex
import sys

import test_saving
from support import count, run, slow
from test_end_to_end import PROGRAM

# Replica 0 repeats one cycle of values for "leads". A late message changes it to another.
SWITCH = """
    def on_start(self, ctx):
        self.cycle = {before}
        if ctx.me == 0: self.on_beat(ctx, 0)
        else: ctx.set_timer("begin", 10 * MILLISECOND)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("good")
        ctx.emit("leads") if self.cycle[key % len(self.cycle)] else ctx.retract("leads")
        ctx.set_timer("beat", 200 * MILLISECOND, key + 1)
    @timer("begin")
    def on_begin(self, ctx, key): {begin}
    @timer("wait")
    def on_wait(self, ctx, key): ctx.send(0, "GO", 0)
    @timer("job")
    def on_job(self, ctx, left):
        ctx.work(100 * MILLISECOND)
        if left == 1: ctx.send(0, "GO", 0)
    @message("GO")
    def on_go(self, ctx, sender, hops):
        if hops: ctx.send(sender, "GO", hops - 1)
        else: self.cycle = {after}
"""
SEND = 'ctx.send(0, "GO", 0)'
TIMER = 'ctx.set_timer("wait", LATE * MILLISECOND)'
LINK = "links: {default: {delay: LATE ms}}"
# The ways to make that message late: code for replica 1, and fields of the scenario.
DELAYS = [
    (SEND, LINK),
    ('ctx.send(0, "GO", 4)', LINK),
    (TIMER, ""),
    (TIMER, LINK),
    ("ctx.work(LATE * MILLISECOND); " + SEND, ""),
    ('[ctx.set_timer("job", 1, left) for left in range(LATE // 100, 0, -1)]', ""),
    (SEND, "pauses: [{node: replica 1, at: 5 ms, until: LATE ms}]"),
    (SEND, "crashes: [{node: replica 1, at: 5 ms, restart: LATE ms}]"),
    (SEND, "links: {slow: {from: replica 1, until: LATE ms, hold: true}}"),
    (SEND, "partitions: [{sides: [[replica 0], [replica 1]], from: 0 s, until: LATE ms}]"),
]
CYCLES = [[0], [1], [0, 1], [1, 1, 0]]
# The second implementation: the value of each formula on a cycle that repeats for ever.
FORMULAS = {
    "G F leads": any,
    "F G leads": all,
    "F G !leads": lambda cycle: not any(cycle),
    "G F !leads": lambda cycle: not all(cycle),
    "G (good -> F leads)": any,
    "G F leads -> G F !leads": lambda cycle: not all(cycle),
}
TURNS = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("turn", key %% %d)
        ctx.set_timer("beat", %d * MILLISECOND, key + 1)
"""
HUNT = ("hunt", "n.yaml", "--runs", "1", "--budget", "1")


class HorizonTests(test_saving.SmallSystemTest):
    def write_switch(self, before, after, delay, late, formula):
        begin, fields = (text.replace("LATE", str(late)) for text in delay)
        node = SWITCH.format(before=before, after=after, begin=begin)
        self.write(node, "n: 2\nduration: 1 s\nassumes: {links: reliable}\n" + fields, formula)

    def report(self, *words):
        node = shlex.join([sys.executable, "n.py"])
        return json.loads(run([PROGRAM, "--node", node, *words, "--json"], cwd=self.folder).stdout)

    def test_the_verdict_is_that_of_the_steady_state(self):
        for seed in range(count("NOCTURNE_STEADY_STATES", 30, quick=10)):
            dice = random.Random(seed)
            before, after = dice.sample(CYCLES, 2)
            delay, late = DELAYS[seed % len(DELAYS)], int(500 * 24 ** dice.random())
            formula = dice.choice(
                [f for f, value in FORMULAS.items() if value(before) != value(after)] or [*FORMULAS]
            )
            holds = FORMULAS[formula](after)
            with self.subTest(seed=seed, case=(before, after, delay, late, formula)):
                self.write_switch(before, after, delay, late, formula)
                # `run` may find the duration too short for a correct system. A hunt goes on.
                self.assertIn(self.report("run", "n.yaml")["exit"], [0, 2] if holds else [1])
                found = self.report(*HUNT)["violations"]
                self.assertEqual([v["property"] for v in found], [] if holds else ["P"])
                self.assertFalse([v for v in found if "replayFailure" in v])

    def test_a_pass_states_its_horizon(self):
        self.write_switch([1], [1], (SEND, LINK), 2_500, "F G leads")
        for command in [("run", "n.yaml"), ("run", "n.yaml", "--verbose"), HUNT]:
            self.assertIn("P was tested until at least 10 s", self.nocturne(0, *command))
        horizons = [{"property": "P", "untilUs": 10_000_000, "pending": None, "cutAt": []}]
        self.assertEqual(self.report("run", "n.yaml")["cases"][0]["horizons"], horizons)
        self.assertEqual(self.report(*HUNT)["horizons"], horizons)

    def test_no_failure_begins_before_the_horizon(self):
        node = """
    def on_start(self, ctx): ctx.emit("good"); self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("leads") if key %% 2 and key < %d else ctx.retract("leads")
        if key %% 5 == 4: ctx.emit("blink")
        ctx.set_timer("beat", 200 * MILLISECOND, key + 1)
"""
        for formula in ("F G good & G F leads", "G F leads & G F blink"):
            codes = set()
            for last in (4, 8, 12, 16, 24):
                self.write(node % last, "n: 1\nduration: 1 s", formula)
                report = self.report("run", "n.yaml")
                codes.add(report["exit"])
                if report["exit"] == 0:
                    self.assertLess(report["cases"][0]["horizons"][0]["untilUs"], last * 200_000)
            self.assertEqual(codes, {0, 1})

    def test_the_timer_that_ends_a_late_outage_is_awaited_too(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.retract("leads") if key == 1 else ctx.emit("leads")
        ctx.set_timer("beat", (600 if key == 1 else 5) * SECOND, key + 1)
"""
        for formula in ("G F leads", "F G leads"):
            self.write(node, "n: 1\nduration: 1 s", formula)
            self.nocturne(0, "run", "n.yaml")

    def test_a_timer_beyond_the_horizon_is_named(self):
        self.write_switch([1], [0], (TIMER, ""), 7_199_990, "F G leads")
        for command in [("run", "n.yaml"), HUNT]:
            self.assertIn("Not awaited: 'timer wait of replica 1'", self.nocturne(0, *command))

    def test_a_limit_before_the_horizon_leaves_the_formula_undecided(self):
        for limit in ("events: 30", "virtualTime: 4 s"):
            for formula in ("F G leads", "G F leads"):
                self.write_switch([1], [0], (SEND, f"{LINK}\nlimits: {{{limit}}}"), 9_000, formula)
                self.assertIn("raise 'limits'", self.nocturne(2, "run", "n.yaml"))
                self.nocturne(2, *HUNT)

    def test_a_slow_timer_does_not_hide_flapping(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.retract("leads") if key %% 2 else ctx.emit("leads")
        ctx.set_timer("beat", %d * MILLISECOND, key + 1)
"""
        for period in (1_010, 5_000, 600_000):
            self.write(node % period, "n: 1\nduration: 1 s", "F G leads")
            self.nocturne(1, "run", "n.yaml")
            self.nocturne(1, *HUNT)
            self.write(node % period, "n: 1\nduration: 1 s", "G F leads")
            self.nocturne(0, *HUNT)

    def test_a_timer_that_backs_off_is_no_stall(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key): ctx.emit("blink"); ctx.set_timer("beat", %d << key, key + 1)
"""
        for first in (10_000, 13_000, 17_000):
            self.write(node % first, "n: 1\nduration: 1 s", "G F blink")
            self.assertIn(self.report("run", "n.yaml")["exit"], [0, 2])
            self.nocturne(0, *HUNT)

    def test_one_pulse_in_each_continuation_does_not_recur(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        if key in (2, 50, 200): ctx.emit("blink")
        ctx.set_timer("beat", 450 * MILLISECOND, key + 1)
"""
        self.write(node, "n: 1\nduration: 1 s", "G F blink")
        self.nocturne(1, *HUNT)

    def test_a_response_states_its_horizon_and_a_settled_formula_holds(self):
        self.write_switch([1], [1], (SEND, ""), 0, "G (leads -> F good)")
        self.assertIn("P was tested until at least 1 s", self.nocturne(0, "run", "n.yaml"))
        self.write_switch([0], [1], (SEND, LINK), 2_000, "F G leads")
        self.nocturne(0, "run", "n.yaml", "--set", "expect.P=holds")

    def test_every_stage_of_a_nested_eventuality_must_be_met(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        if key == 3: ctx.emit("good")
        for stage, beat in enumerate(%s):
            if key == beat: ctx.emit("served", stage)
        ctx.set_timer("beat", 300 * MILLISECOND, key + 1)
"""
        formula = "G (good -> F (served(0) & F (served(1) & F served(2))))"
        for beats in ([4], [8], [4, 5], [4, 25], [4, 6, 8]):
            with self.subTest(beats=beats):
                self.write(node % beats, "n: 1\nduration: 1 s", formula)
                self.nocturne(int(len(beats) < 3), "run", "n.yaml")
                self.nocturne(int(len(beats) < 3), *HUNT)

    def test_a_slow_timer_that_ends_a_stall_is_awaited(self):
        for formula in ("F leads", "G F leads"):
            for after, codes in [([1], (2, 0)), ([0], (1, 1))]:
                self.write_switch([0], after, (TIMER, ""), 150_000, formula)
                self.nocturne(codes[0], "run", "n.yaml")
                self.nocturne(codes[1], *HUNT)

    @slow
    def test_a_chain_of_slow_timers_is_awaited_to_its_end(self):
        node = """
    def on_start(self, ctx): self.on_wait(ctx, 0)
    @timer("wait")
    def on_wait(self, ctx, key):
        delays = %s
        if key < len(delays): ctx.set_timer("wait", delays[key] * SECOND, key + 1)
        elif %s: ctx.emit("leads")
"""
        chains = [[20, 200], [20, 50], [20] * 12, [1, 30, 900, 27_000, 80_000]]
        for seed in range(count("NOCTURNE_TIMER_CHAINS", 4, quick=1)):
            dice = random.Random(seed)
            chains.append([int(80_000 ** dice.random()) for _ in range(dice.randint(1, 8))])
        for index, chain in enumerate(chains):
            formula = ("F leads", "G F leads", "F G leads")[index % 3]
            for leads in (True, False):
                with self.subTest(chain=chain, formula=formula, leads=leads):
                    self.write(node % (chain, leads), "n: 1\nduration: 1 s", formula)
                    self.assertIn(self.report("run", "n.yaml")["exit"], [0, 2] if leads else [1])
                    self.assertNotIn("Not awaited", self.nocturne(int(not leads), *HUNT))

    def test_a_stall_names_the_timer_that_it_has_not_awaited(self):
        self.write_switch([0], [0], (TIMER, ""), 72_000_000, "F leads")
        for command in [("run", "n.yaml"), HUNT]:
            report = " ".join(self.nocturne(1, *command).split())
            self.assertIn("Not awaited: 'timer wait of replica 1'", report)

    def test_a_timer_that_backs_off_hides_no_failure(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0); ctx.set_timer("month", 2_592_000 * SECOND)
    @timer("month")
    def on_month(self, ctx, key): pass
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.retract("leads") if key %% 2 else ctx.emit("leads")
        ctx.set_timer("beat", 3 * SECOND * %d ** key, key + 1)
"""
        for factor in (2, 3, 10):
            for formula, codes in [("F good", [1]), ("F G leads", [1, 2] if factor > 2 else [1])]:
                self.write(node % factor, "n: 1\nduration: 1 s", formula)
                for command in [("run", "n.yaml"), HUNT]:
                    self.assertIn(self.report(*command)["exit"], codes, (factor, formula, command))

    def test_a_watchdog_that_never_fires_leaves_no_doubt(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        if key == 25: ctx.emit("leads")
        ctx.set_timer("beat", 200 * MILLISECOND, key + 1)
        ctx.set_timer("watchdog", 36_000 * SECOND)
    @timer("watchdog")
    def on_watchdog(self, ctx, key): ctx.retract("leads")
"""
        self.write(node, "n: 1\nduration: 1 s", "F G leads")
        self.nocturne(0, *HUNT)

    def test_retries_that_are_all_lost_by_chance_are_no_stall(self):
        node = """
    def on_start(self, ctx): self.on_retry(ctx, 0)
    @timer("retry")
    def on_retry(self, ctx, key):
        if ctx.me == 1 and key < %d: ctx.send(0, "GO", 0)
        ctx.set_timer("retry", 50 * MILLISECOND << key, key + 1)
    @message("GO")
    def on_go(self, ctx, sender, body): ctx.emit("good")
"""
        for tries, loss, code in [(99, 99.9, 2), (8, 99.9, 1), (99, 100, 1)]:
            fields = f"n: 2\nduration: 1 s\nlinks: {{default: {{loss: {loss} %}}}}"
            self.write(node % tries, fields, "F good")
            for command in [("run", "n.yaml"), HUNT]:
                self.assertEqual("random loss ends" in self.nocturne(code, *command), code == 2)

    @slow
    def test_a_leader_that_rotates_does_not_settle(self):
        for size, period, code in [(7, 3_000, 1), (20, 300, 1), (100, 100, 1), (10**9, 300, 0)]:
            self.write(TURNS % (size, period), "n: 1\nduration: 1 s", "forall k: F G !turn(k)")
            self.nocturne(code, "run", "n.yaml")
            self.nocturne(code, *HUNT)

    def test_a_rotation_that_is_too_long_names_the_limit(self):
        for period, limits, cut in [
            (100, "", "128 new values"),
            (3_600_000, "", "a day"),
            (100, "events: 400", "an eighth of 'limits.events'"),
            (100, "virtualTime: 40 s", "an eighth of 'limits.virtualTime'"),
        ]:
            fields = f"n: 1\nduration: {period * 10} ms\nlimits: {{{limits}}}"
            self.write(TURNS % (200, period), fields, "forall k: F G !turn(k)")
            for command in [("run", "n.yaml"), HUNT]:
                self.assertIn(f"stopped at {cut},", " ".join(self.nocturne(0, *command).split()))
            [horizon] = self.report("run", "n.yaml")["cases"][0]["horizons"]
            self.assertEqual(horizon["cutAt"], [cut])
        # The report's advice works.
        self.write(TURNS % (200, 100), "n: 1\nduration: 30 s", "forall k: F G !turn(k)")
        self.nocturne(1, "run", "n.yaml")

    def test_values_that_settle_within_the_duration_do_not_use_up_the_limit(self):
        early = '[ctx.emit("turn", k) for k in range(1000, 1130)]; self.on_beat(ctx, 0)'
        node = (TURNS % (7, 300)).replace("self.on_beat(ctx, 0)", early)
        self.write(node, "n: 1\nduration: 1 s", "forall k: F G !turn(k)")
        self.nocturne(1, "run", "n.yaml")
        self.nocturne(1, *HUNT)

    def test_the_report_names_the_value_that_flaps_and_not_the_newest(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 10)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.retract("owns", key - 1); ctx.emit("owns", key)
        ctx.retract("owns", 3) if (key - 10) %% %d else ctx.emit("owns", 3)
        ctx.emit("owns", 1) if key %% 2 and key < %d else ctx.retract("owns", 1)
        ctx.set_timer("beat", 100 * MILLISECOND, key + 1)
"""
        for period, end in [(3, 0), (25, 0), (3, 35), (4, 35)]:
            self.write(node % (period, end), "n: 1\nduration: 1 s", "forall k: F G !owns(k)")
            for command in [("run", "n.yaml"), HUNT]:
                self.assertEqual(set(re.findall(r"k = (\d+)", self.nocturne(1, *command))), {"3"})

    def test_a_rotation_that_slows_down_does_not_settle(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 1)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.retract("owns", (key - 1) %% %d); ctx.emit("owns", key %% %d)
        ctx.set_timer("beat", min(50 << key, 60_000) * MILLISECOND, key + 1)
"""
        formula = "forall k: (F G owns(k) | F G !owns(k))"
        for size in (4, 7, 10):
            self.write(node % (size, size), "n: 1\nduration: 1 s", formula)
            self.nocturne(1, "run", "n.yaml")
            self.nocturne(1, *HUNT)

    def test_a_repeat_outlasts_the_stall_that_it_would_excuse(self):
        node = """
    def on_start(self, ctx): ctx.emit("leads"); self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.set_timer("beat", 5 * SECOND, key + 1) if key < %d else ctx.retract("leads")
"""
        for count in (4, 5, 6):
            self.write(node % count, "n: 1\nduration: 1 s", "F G leads")
            self.nocturne(1, "run", "n.yaml")
            self.nocturne(1, *HUNT)

    def test_instances_that_settle_ever_later_are_no_stall(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("asked", key)
        if key // 3 != %d: ctx.emit("served", key // 3)
        ctx.set_timer("beat", 200 * MILLISECOND, key + 1)
"""
        fields = "n: 1\nduration: 1 s\nlimits: {events: 1000}"
        for lost, code in [(-1, 2), (2, 1)]:
            self.write(node % lost, fields, "forall k: F G (asked(k) -> served(k))")
            self.nocturne(code, "run", "n.yaml")
            self.nocturne(code, *HUNT)

    def test_a_look_at_the_verdicts_adds_no_step(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key): ctx.emit("blink"); ctx.set_timer("beat", 200 * MILLISECOND)
"""
        for duration in ("1 s", "1030 ms"):
            for formula, code in [("F G (blink -> F good)", 1), ("G F blink", 0)]:
                self.write(node, f"n: 1\nduration: {duration}", formula)
                self.nocturne(code, "run", "n.yaml")
