"""`run`, `hunt`, `shrink` and `check` obey one fault model, and print it."""

import json
import os
import random
import shutil
import signal
import subprocess
import time

import support
import test_verdicts
from support import count, runs, slow
from test_verdicts import JOB

import fault_probe  # isort: skip

GOAL = 'n: 2\nduration: 1 s\nlinks: {default: {delay: 5 ms}}\nformulas: {P: "F good"}\n'
RELIABLE = 'assumes={"links": "reliable", "replicas": {"recovers": False}}'
HUNT = ("hunt", "n.yaml", "--runs", "200", "--fail-fast", "1", "--budget", "30")
SHORT_HUNT = ("hunt", "n.yaml", *runs(200, quick=40), "--fail-fast", "1", "--budget", "30")


class RandomModelTests(test_verdicts.NodeTest):
    def test_each_allowed_fault_occurs_and_no_other(self):
        shutil.copy(fault_probe.__file__, self.folder / "n.py")
        for seed in range(count(3, quick=2)):
            pick = random.Random(seed).choice
            model = {
                "links": ["reliable", "fair-lossy"][seed % 2],
                "timing": ["synchronous", "partially-synchronous", "asynchronous"][seed % 3],
                "fifo": pick([False, True]),
                "clockError": pick(["5 ms", "any"]),
                "replicas": {
                    "byzantine": pick([0, 1]),
                    "dead": pick([0, 1, 2]),
                    "recovers": pick([False, True]),
                },
                "storage": ["power-loss", *pick([[], ["io-errors"]])],
            }
            with self.subTest(model):
                self.compare(model)

    def compare(self, model):
        is_lossy, replicas = model["links"] == "fair-lossy", model["replicas"]
        can_fail = {
            "NoLoss": is_lossy,
            "NoDuplicate": is_lossy,
            "NoDelay": is_lossy or model["timing"] != "synchronous",
            "NoReordering": not model["fifo"],
            "NoJump": model["clockError"] == "any",
            "NoError": "io-errors" in model["storage"],
            "NoRestart": replicas["recovers"],
            **{f"Byzantine{k}": replicas["byzantine"] > k for k in range(3)},
            f"Down{max(replicas['byzantine'], replicas['dead'])}": False,
            **{f"Dead{k}": replicas["dead"] > k for k in range(3)},
        }
        (self.folder / "n.yaml").write_text(
            "name: n\nsystem: probe\nn: 4\nduration: 100 ms\nrequireCoverage: false\n"
            f"links: {{default: {{delay: {{uniform: [1 ms, 10 ms]}}}}}}\nassumes: {json.dumps(model)}\n"
        )
        kept = f"properties=[{', '.join(name for name in can_fail if not can_fail[name])}]"
        self.text(0, "hunt", "n.yaml", *runs(400, quick=60), "--budget", "1", "--set", kept)
        for name in filter(can_fail.get, can_fail):
            words = (
                "--runs",
                "2000",
                "--fail-fast",
                "1",
                "--budget",
                "150",
                "--set",
                f"properties=[{name}]",
            )
            found = self.json(1, "hunt", "n.yaml", *words)["violations"][0]
            self.assertNotEqual(found["saved"], found["original"])
            words = self.words("run", found["saved"], "--set", kept, "--set", "expect={}", "--json")
            words += ["--set", "requireCoverage=false"]
            case = json.loads(support.run(words, cwd=self.folder).stdout)["cases"][0]
            violated = [
                each["name"] for each in case["properties"] if each["verdict"] == "violated"
            ]
            self.assertEqual(
                violated + case["faultModel"]["beyond"],
                [],
                (self.folder / found["saved"]).read_text(),
            )


class HealedTests(test_verdicts.NodeTest):
    @slow
    def test_an_invariant_sees_the_end_of_the_faults(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("late", 700 * MS)
    @timer("late")
    def late(self, ctx, key): ctx.emit("bad")
"""
        for formula, code in [("G (bad -> healed)", 0), ("G !(bad & healed)", 1)]:
            fields = GOAL.replace("F good", formula)
            self.write(node, fields + "gst: 500 ms")
            self.assertIn("add 'liveness: {after: 500 ms}'", self.text(65, *HUNT))
            self.write(node, fields + "liveness: {after: 500 ms}\ncheck: {timers: 1}")
            self.text(code, "run", "n.yaml")
            self.text(code, *SHORT_HUNT, "--strategy", "operation")
            self.assertIn("names 'healed'", self.text(2, "check", "n.yaml"))
        self.write(node, fields)
        self.text(1, *HUNT)

    @slow
    def test_only_a_hunt_decides_without_a_liveness_phase(self):
        node = '    def on_start(self, ctx): ctx.emit("good")\n'
        for formula, more, code in [
            ("G !(good & healed)", "", 1),
            ("F (good & healed)", "", 0),
            ("G F (good & healed)", "gst: 50 ms", 0),
            ("G (healed -> F[<= 50ms] bad)", "gst: 50 ms", 1),
            ("G (good -> F[<= 80ms] healed)", "gst: 50 ms", 0),
        ]:
            self.write(node, GOAL.replace("F good", formula) + "check: {timers: 1}\n" + more)
            self.unchecked("add 'liveness:'", "run", "n.yaml")
            self.text(2, "check", "n.yaml")
            self.text(code, *SHORT_HUNT)

    @slow
    def test_neither_a_death_nor_shrinking_moves_the_phase(self):
        self.write(JOB, 'n: 4\nduration: 1 s\ngst: 500 ms\nformulas: {P: "F[<= 600ms] healed"}')
        self.text(0, *SHORT_HUNT, "--strategy", "deaths")
        late = "crashes=[{node: replica 2, at: 550 ms}]"
        self.assertIn(
            "'healed' before 550 ms", self.text(0, *SHORT_HUNT, "--set", late, "--verbose")
        )
        broken = "formulas.P='G (healed -> F[<= 100ms] bad)'"
        self.text(1, "hunt", "n.yaml", "--runs", "1", "--set", broken, "--out", "found")
        saved = [file.read_text() for file in (self.folder / "found").rglob("P-*.yaml")]
        self.assertEqual(["after: 500 ms" in text for text in saved], [True, True])

    @slow
    def test_a_property_may_rely_on_a_permanent_partition(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("ping", 300 * MS)
    @timer("ping")
    def ping(self, ctx, key): ctx.send(ctx.others, "M"); self.on_start(ctx)
    @message("M")
    def got(self, ctx, sender, body): ctx.emit("bad")
"""
        for formula, kind in [("G !bad", "symmetric"), ("G (bad -> F good)", "permanent")]:
            fields = f'n: 2\nduration: 1 s\nformulas: {{P: "{formula}", Q: "F healed"}}\n'
            fields += f"partitions: [{{kind: {kind}, sides: [replica 0, replica 1]}}]"
            self.write(node, fields)
            self.assertIn("P fails after the hunt", self.text(2, "hunt", "n.yaml", "--runs", "2"))
            self.text(1, *HUNT, "--set", "liveness.after=500 ms")


class LinkTests(test_verdicts.NodeTest):
    def test_a_stall_that_needs_a_lost_message_says_so(self):
        fields = "partitions: [{sides: [[replica 0], [replica 1]], until: 50 ms}]\ncheck: {budgets: {drop: 1}}"
        for words in [("run", "n.yaml"), HUNT, ("check", "n.yaml")]:
            self.write(JOB, GOAL + fields)
            self.assertIn("'assumes: {links: reliable}'", " ".join(self.text(1, *words).split()))
            self.write(JOB, GOAL + fields, RELIABLE)
            self.assertRegex(self.text(0, *words), r"assumes +reliable links")

    def test_a_contradiction_is_refused_and_further_crashes_are_named(self):
        self.write(JOB, GOAL, RELIABLE)
        lossy = ("run", "n.yaml", "--set", "links.default.loss=1 %")
        self.assertIn("does not allow lost messages", self.text(65, *lossy))
        self.text(0, *lossy, "--set", "assumes.links=fair-lossy")
        case = self.json(0, "run", "n.yaml", "--set", "crashes=[{node: replica 0, at: 9 ms}]")[
            "cases"
        ][0]
        self.assertEqual(case["faultModel"]["beyond"], ["more dead replicas"])
        self.write(JOB, GOAL, 'assumes={"links": "relaible"}')
        self.assertIn("did you mean 'reliable'", self.text(65, "run", "n.yaml"))

    @slow
    def test_a_node_can_die_in_the_middle_of_a_broadcast(self):
        node = """
    def on_start(self, ctx):
        self.has = False
        if ctx.me == 0: ctx.send(ctx.others, "M")
    @message("M")
    def got(self, ctx, sender, body):
        if RELAYS and not self.has and ctx.me > 0: ctx.send(3 - ctx.me, "M")
        self.has = True
        ctx.emit("chose", ctx.me)
"""
        goal = "G (chose(value: 1) -> F (chose(value: 2) | crashed(node: 1) | crashed(node: 2)))"
        for relays, code in [("False", 1), ("True", 0)]:
            fields = GOAL.replace("n: 2", "n: 3").replace("F good", goal)
            self.write(node.replace("RELAYS", relays), fields, RELIABLE + ', fault_model="crash"')
            report = " ".join(self.text(code, *HUNT).split())
            self.assertEqual("death of replica 0" in report, code == 1)
            self.assertNotIn("a formula can excuse it", report)
            self.text(code, *HUNT, "--set", "gst=50 ms", "--strategy", "deaths")
            self.text(code, "check", "n.yaml", "--bounds", "crash=1,drop=2")
            self.text(2, "check", "n.yaml", "--bounds", "crash=1")
            self.assertIn("dead replicas", self.json(0, "check", "n.yaml")["faultModel"]["untried"])

    def test_a_timeout_is_safe_only_under_synchrony(self):
        node = JOB.replace('"JOB")\n', '"JOB")\n        else: ctx.set_timer("late", 20 * MS)\n', 1)
        node += '    @timer("late")\n    def late(self, ctx, key): ctx.emit("bad")\n'
        self.write(node, GOAL.replace("F good", "G (bad -> good)") + "check: {timers: 1}", RELIABLE)
        for timing, hunted, checked in [("partially-synchronous", 1, 1), ("synchronous", 0, 2)]:
            self.text(hunted, *HUNT, "--set", f"assumes.timing={timing}")
            self.text(checked, "check", "n.yaml", "--set", f"assumes.timing={timing}")

    @slow
    def test_a_fixed_timeout_makes_no_progress_under_asynchrony(self):
        node = """
    def on_start(self, ctx):
        self.round = 0
        self.ask(ctx)
    @timer("ask")
    def ask(self, ctx, key=0):
        self.round += 1
        ctx.send(ctx.others, "PING", self.round)
        ctx.set_timer("ask", 200 * MS)
    @message("PING")
    def ping(self, ctx, sender, round): ctx.send(sender, "PONG", round)
    @message("PONG")
    def pong(self, ctx, sender, round):
        if round == self.round: ctx.emit("good"); ctx.cancel_timer("ask")
"""
        self.write(node, GOAL)
        self.text(0, *HUNT)
        self.text(1, *HUNT, "--set", "assumes.timing=asynchronous")

    def test_a_message_before_its_connection_is_not_blamed_on_a_crash(self):
        self.write(JOB, "n: 2\nlinks: {default: {delay: 5 ms}}", "connections=True")
        dropped = self.json(0, "run", "n.yaml")["cases"][0]["messages"]["droppedBy"]
        self.assertEqual((dropped["crash"], dropped["connection"]), (0, 1))


class ProgressTests(test_verdicts.NodeTest):
    def test_the_last_obligation_of_a_restless_system_gets_time(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 0: self.go(ctx, 1)
    @timer("go")
    def go(self, ctx, job):
        ctx.emit("blink", job); ctx.send(1, "M", job); ctx.set_timer("go", 50 * MS, job + 1)
    @message("M")
    def got(self, ctx, sender, job):
        if job != SKIPPED: ctx.emit("chose", job)
"""
        fields = GOAL.replace("1 s", "302 ms").replace(
            "F good", "forall j: G (blink(at: j) -> F chose(value: j))"
        )
        for skipped, code in [("0", 0), ("2", 1), ("7", 1)]:
            self.write(node.replace("SKIPPED", skipped), fields)
            self.text(code, "run", "n.yaml")

    @slow
    def test_obligations_that_overlap_are_no_stall(self):
        node = """
    def on_start(self, ctx): self.go(ctx, 0)
    @timer("go")
    def go(self, ctx, key):
        ctx.emit("blink", key); ctx.set_timer("go", 20 * MS, (key + 1) % 3)
"""
        for formula in [
            "G F blink -> G F blink(at: {})",
            "G F blink(at: 0) & G F blink(at: {})",
            "G (blink(at: 0) -> F (blink(at: 2) & F blink(at: {})))",
        ]:
            for awaited, code in [(1, 0), (7, 1)]:
                self.write(
                    node, f'n: 1\nduration: 300 ms\nformulas: {{P: "{formula.format(awaited)}"}}'
                )
                self.text(code, "run", "n.yaml")
                self.text(code, *HUNT, "--strategy", "seeds,swarm")

    def test_only_a_formula_asks_for_a_liveness_phase(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("t", 1500 * MS)
    @timer("t")
    def t(self, ctx, key): ctx.emit("bad")
"""
        for formula, code in [("G (bad -> F good)", 2), ("G (bad & healed -> F good)", 1)]:
            self.write(node, GOAL.replace("F good", formula), 'about="healed"')
            self.text(code, "hunt", "n.yaml", "--strategy", "seeds", "--runs", "1")


class NothingIsLostTests(test_verdicts.NodeTest):
    def test_a_panic_in_an_added_phase_is_saved_and_shrunk(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("t", 1500 * MS)
    @timer("t")
    def t(self, ctx, key): raise KeyError("late")
"""
        self.write(node, "n: 2\nduration: 1 s", 'properties=[Property("P", "F good")]')
        found = self.json(1, *HUNT, "--strategy", "swarm")["violations"][0]
        self.assertIn("KeyError", self.text(1, "run", found["original"]))
        self.assertIn("KeyError", self.text(0, "run", found["saved"]))

    def test_ctrl_c_leaves_the_report_although_a_run_does_not_end(self):
        node = """
    def on_start(self, ctx):
        ctx.emit("bad")
        if ctx.choose(16) == 6: self.slow(ctx, 0)
    @timer("slow")
    def slow(self, ctx, key):
        open("stuck", "w").close(); time.sleep(1); ctx.set_timer("slow", MS)
"""
        self.write(node, 'n: 1\nformulas: {P: "G !bad"}')
        for words in [
            ("hunt", "n.yaml", "--strategy", "seeds"),
            ("run", "n.yaml", "--seeds", "1..999"),
        ]:
            environment = {
                **os.environ,
                "PYTHONPATH": str(support.ADAPTER),
                "NOCTURNE_RESULTS": "results",
            }
            command = self.words(*words, "--jobs", "1")
            with subprocess.Popen(
                command, cwd=self.folder, env=environment, stdout=subprocess.PIPE, text=True
            ) as process:
                while not (self.folder / "stuck").exists() and process.poll() is None:
                    time.sleep(0.02)
                process.send_signal(signal.SIGINT)
                self.assertIn("verdict: P violated", process.communicate()[0])
            self.assertEqual(process.returncode, 1)
            (self.folder / "stuck").unlink()
        self.assertTrue(list(self.folder.glob("results/n/hunt/P-*.original.yaml")))
