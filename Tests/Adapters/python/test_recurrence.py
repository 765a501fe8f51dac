"""Tiny systems that never rest, and formulas that never stop to demand."""

import re

import test_saving
from support import slow
from test_crashes_and_time import RESTART


class RecurrenceTests(test_saving.SmallSystemTest):
    @slow
    def test_a_lasting_premise_demands_its_goal_again(self):
        node = """
    def on_start(self, ctx): ctx.emit("good"); self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("leads") if %s else ctx.retract("leads")
        ctx.set_timer("beat", 50 * MILLISECOND, key + 1)
"""
        fields = "n: 1\nduration: 1 s\ncheck: {timers: 3}"
        for formula, condition, code in [
            ("G (good -> F leads)", "key <= 20", 1),
            ("G (!leads -> F leads)", "0 < key <= 20", 1),
            ("G (good -> F !leads)", "key > 20", 1),
            ("G (good -> F leads)", "key % 10 < 5", 0),
        ]:
            with self.subTest(formula=formula, condition=condition):
                self.write(node % condition, fields, formula)
                self.nocturne(code, "run", "n.yaml")
                self.nocturne(code, "hunt", "n.yaml", "--runs", "1", "--budget", "1")
                self.nocturne(2, "check", "n.yaml")
        for formula in ["G (leads -> F (good | crashed))", "G (leads -> X (leads | bad))"]:
            self.write(node % True, fields + "\nlimits: {events: 25}", formula)
            self.nocturne(0, "check", "n.yaml")
            self.nocturne(0, "run", "n.yaml")

    @slow
    def test_a_growing_queue_is_no_stall(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("asked", key)
        if key != %d: ctx.set_timer("serve", (50 + 500 * key) * MILLISECOND, key)
        ctx.set_timer("beat", 100 * MILLISECOND, key + 1)
    @timer("serve")
    def on_serve(self, ctx, key): ctx.emit("served", key)
"""
        formula = "forall k: G (asked(k) -> F served(k))"
        for lost, code in [(-1, 0), (7, 1)]:
            self.write(node % lost, "n: 1\nduration: 1 s", formula)
            self.nocturne(code, "hunt", "n.yaml", "--runs", "1", "--budget", "1")

    def test_a_burst_that_drains_slowly_is_no_stall(self):
        node = """
    def on_start(self, ctx):
        for job in range(60): ctx.emit("asked", job)
        ctx.set_timer("serve", SECOND, 0)
    @timer("serve")
    def on_serve(self, ctx, key):
        if key != %d: ctx.emit("served", key)
        ctx.set_timer("serve", SECOND, key + 1)
"""
        formula = "forall k: G (asked(k) -> F served(k))"
        # After 32 s the queue is not yet empty, so a job that it has skipped may still come last.
        for lost, run, hunt in [(-1, 2, 0), (5, 2, 1), (50, 2, 1)]:
            self.write(node % lost, "n: 1\nduration: 1 s", formula)
            self.nocturne(run, "run", "n.yaml")
            self.nocturne(hunt, "hunt", "n.yaml", "--runs", "1", "--budget", "1")

    @slow
    def test_a_queue_that_serves_the_newest_first_is_no_stall(self):
        node = """
    def on_start(self, ctx):
        self.queue = []
        for job in range(%d): ctx.set_timer("ask", job * %d * MILLISECOND + 1, job)
        ctx.set_timer("serve", 500 * MILLISECOND, 0)
    @timer("ask")
    def on_ask(self, ctx, job):
        ctx.emit("asked", job)
        if job != %d: self.queue.append(job)
    @timer("serve")
    def on_serve(self, ctx, key):
        if self.queue: ctx.emit("served", self.queue.pop())
        ctx.set_timer("serve", 500 * MILLISECOND, 0)
"""
        formula = "forall k: G (asked(k) -> F served(k))"
        for jobs, gap, lost, run, hunt in [
            (20, 0, -1, 2, 0),
            (100, 0, -1, 2, 0),
            (150, 100, -1, 2, 0),
            (12, 0, 0, 1, 1),
            (100, 0, 0, 2, 1),
            (150, 100, 100, 2, 1),
        ]:
            with self.subTest(jobs=jobs, gap=gap, lost=lost):
                self.write(node % (jobs, gap, lost), "n: 1\nduration: 1 s", formula)
                report = " ".join(self.nocturne(run, "run", "n.yaml").split())
                self.assertIn("in a repeat of 32000.000 ms" if run == 1 else "too short", report)
                self.nocturne(hunt, "hunt", "n.yaml", "--runs", "1", "--budget", "1")

    @slow
    def test_a_queue_in_random_order_is_no_stall(self):
        node = """
    def on_start(self, ctx):
        self.queue = list(range(100))
        for job in self.queue: ctx.emit("asked", job)
        self.on_beat(ctx, 100)
    @timer("beat")
    def on_beat(self, ctx, job):
        ctx.emit("asked", job)
        self.queue.append(job)
        served = self.queue.pop(ctx.choose(len(self.queue)))
        if served != %d: ctx.emit("served", served)
        ctx.set_timer("beat", 200 * MILLISECOND, job + 1)
"""
        formula = "forall k: G (asked(k) -> F served(k))"
        for lost, hunt in [(-1, 0), (3, 1)]:
            self.write(node % lost, "n: 1\nduration: 1 s", formula)
            self.nocturne(2, "run", "n.yaml")
            self.nocturne(hunt, "hunt", "n.yaml", "--runs", "1", "--budget", "1")

    def test_a_request_that_is_lost_under_endless_load_is_a_stall(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("asked", key)
        if key != 7: ctx.set_timer("serve", (1 + ctx.choose(800)) * MILLISECOND, key)
        ctx.set_timer("beat", (1 + ctx.choose(60)) * MILLISECOND, key + 1)
    @timer("serve")
    def on_serve(self, ctx, key): ctx.emit("served", key)
"""
        self.write(node, "n: 1\nduration: 1 s", "forall k: G (asked(k) -> F served(k))")
        for seed in "12345":
            self.nocturne(1, "run", "n.yaml", "--seed", seed)
        self.nocturne(1, "hunt", "n.yaml", "--runs", "1", "--budget", "1")

    @slow
    def test_a_saved_stall_keeps_the_fault_that_it_needs(self):
        node = """
    def on_start(self, ctx):
        self.queue = []
        for job in range(%d * ctx.me):
            ctx.emit("asked", job)
            ctx.send(0, "ASK", job)
    @message("ASK")
    def on_ask(self, ctx, sender, job):
        if not self.queue: ctx.set_timer("serve", %d * MILLISECOND, 0)
        self.queue.append(job)
    @timer("serve")
    def on_serve(self, ctx, key):
        ctx.emit("served", self.queue.pop(0))
        if self.queue: ctx.set_timer("serve", %d * MILLISECOND, 0)
"""
        formula = "forall k: G (asked(k) -> F served(k))"
        fields = "n: 2\nduration: 1 s\nlinks: {default: {delay: 5 ms}}\n"
        self.write(node % (80, 200, 200), fields, formula)
        report = self.nocturne(1, "hunt", "n.yaml", "--runs", "150", "--budget", "1")
        saved = re.findall(r"the unshrunk file: (.*?\.yaml)", report)
        self.assertTrue(saved)
        for file in saved:
            self.nocturne(1, "run", file)
        crash = "crashes: [{node: replica 0, at: 500 ms, restart: 700 ms}]"
        for jobs, service in [(6, 12_000), (1, 40_000)]:
            self.write(node % (jobs, service, service), fields + RESTART + crash, formula)
            self.nocturne(0, "shrink", "n.yaml", "--out", f"{jobs}.yaml")
            # The file expects a stall, which a run that is only slow would not have by then.
            self.nocturne(0, "run", f"{jobs}.yaml", "--set", "duration=100 s")
        self.write(node % (1, 12_000, 12_000), fields, formula)
        self.assertIn(
            "in a repeat of 24 times", " ".join(self.nocturne(2, "run", "n.yaml").split())
        )
        self.write(node % (1, 1, 1), fields.replace("5 ms", "40 s"), formula)
        self.nocturne(2, "run", "n.yaml")

    def test_one_goal_that_recurs_does_not_stand_for_another(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("blink")
        ctx.emit("leads") if key == 22 else ctx.retract("leads")
        ctx.set_timer("beat", 50 * MILLISECOND, key + 1)
"""
        self.write(node, "n: 1\nduration: 1 s", "G F leads & G F blink")
        self.nocturne(1, "run", "n.yaml")

    @slow
    def test_a_fact_that_is_true_at_the_end_must_recur(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("leads") if %s else ctx.retract("leads")
        ctx.set_timer("beat", 50 * MILLISECOND, key + 1)
"""
        for condition, code in [
            ("18 <= key < 22", 1),
            ("key < 38", 1),
            ("key % 10 in (9, 0, 1)", 0),
            ("key > 17", 0),
        ]:
            with self.subTest(condition=condition):
                self.write(node % condition, "n: 1\nduration: 1 s", "G F leads")
                self.nocturne(code, "run", "n.yaml")
                self.nocturne(code, "hunt", "n.yaml", "--runs", "1", "--budget", "1")
                schedule = "schedule: [{then: run}]"
                self.write(node % condition, f"n: 1\nduration: 1 s\n{schedule}", "G F leads")
                self.nocturne(code, "run", "n.yaml")
        self.write(node % "key > 20", "n: 1\nduration: 1 s", "G F !leads")
        self.nocturne(1, "run", "n.yaml")
        late = RESTART + "crashes: [{node: replica 0, at: 500 ms, restart: 20 s}]"
        self.write(node % True, f"n: 2\nduration: 1 s\n{late}", "G F !crashed(node: 0)")
        self.nocturne(0, "run", "n.yaml")
        self.write(node % "key > 100", "n: 1\nduration: 1 s", "G F leads")
        self.assertIn("too short", self.nocturne(2, "run", "n.yaml"))
        self.assertIn("too short", self.nocturne(1, "shrink", "n.yaml"))
        expected = "expect={P: presumably-violated}"
        self.nocturne(2, "run", "n.yaml", "--set", expected)
        self.write(node % "1 / (30 - key)", "n: 1\nduration: 1 s", "G F leads")
        self.nocturne(0, "shrink", "n.yaml", "--out", "small.yaml", "--budget", "9")
        self.write(node % "key < 30", "n: 1\nduration: 1 s\nlimits: {events: 25}", "G F leads")
        self.nocturne(2, "run", "n.yaml")
        self.nocturne(2, "hunt", "n.yaml", "--runs", "1")
