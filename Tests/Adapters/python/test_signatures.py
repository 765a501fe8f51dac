"""A failure keeps its identity in sweeps, hunts and shrinking."""

import test_verdicts
from test_verdicts import ONE_VALUE

FATES = """
    def on_start(self, ctx):
        self.ticks, self.fate = 0, ctx.choose(6) if ctx.me == 0 else 5
        ctx.set_timer("tick", MS)
    @timer("tick")
    def tick(self, ctx, key):
        self.ticks += 1
        if self.ticks < 3: return ctx.set_timer("tick", MS)
        if self.fate == 0: raise KeyError(ctx.choose(1000))
        if self.fate == 1: raise KeyError("\\x1b[31manother\\u2028place")
        if self.fate == 2: os.abort()
        if self.fate == 3: time.sleep(600)
        if self.fate == 4: ctx.emit("bad")
"""
HELPER = """
    def need(self, why): FAIL
    def on_start(self, ctx):
        if ctx.choose(2): self.need("one")
        self.need("two")
"""
# Each pair of these failures differs in one respect, and the number is part of no signature.
LOOKALIKES = """
    def look_up(self, way, number):
        if way == 0: return {}[number]
        return {}[-number]
    def on_start(self, ctx):
        way, number = ctx.choose(6), ctx.choose(1000)
        try:
            if way < 2: self.look_up(way, number)
        except KeyError:
            raise RuntimeError(number)
        if way == 2:
            assert False
        if way == 3:
            assert False
        raise [ValueError, IndexError][way - 4](
            number)
"""
NEVER_BAD = 'formulas: {P: "G !bad"}\n'
TIMEOUT = ["--node-timeout", "2 s"]


class SignatureTests(test_verdicts.NodeTest):
    def signatures(self, document):
        [panic] = [each for each in document["cases"][0]["properties"] if each["name"] == "NoPanic"]
        return panic.get("signatures", [])

    def test_a_sweep_lists_each_failure(self):
        self.write(FATES, "n: 2\nseeds: 1..24\n" + NEVER_BAD)
        found = self.signatures(self.json(1, "run", "n.yaml", "--out", "o", *TIMEOUT))
        self.assertEqual(
            sorted(each["signature"] for each in found),
            [
                "KeyError in N.tick (if self.fate == 0: raise KeyError(ctx.choose(1000)))",
                (
                    "KeyError in N.tick (if self.fate == 1: raise KeyError("
                    r'"\x1b[31manother\u2028place"))'
                ),
                "your program did not answer in time (timer tick)",
                "your program was killed by signal 6 (timer tick)",
            ],
        )
        for each in found:
            [trace] = self.folder.glob(f"o/n/*/*/{each['firstSeed']}/trace.txt")
            self.assertIn("panicked", trace.read_text())

    def test_a_hunt_shrinks_each_failure_and_its_files_test_a_fix(self):
        self.write(FATES, "n: 2\n" + NEVER_BAD)
        found = self.json(1, "hunt", "n.yaml", "--runs", "30", *TIMEOUT)["violations"]
        self.assertEqual(len(found), 5)
        for each in found:
            self.assertEqual(each["steps"], 3)
            shrunk = self.signatures(self.json(0, "run", each["saved"], "--node-timeout", "500 ms"))
            self.assertEqual([one["signature"] for one in shrunk] or [None], [each["signature"]])
            self.text(1, "run", each["original"], "--node-timeout", "500 ms")
        self.write(FATES.replace("self.fate ==", "self.fate == 9 +"), "")
        for each in found:
            self.text(0, "run", each["original"])

    def test_the_caller_of_a_helper_and_of_exit_is_part_of_the_place(self):
        for statement in ["raise KeyError(why)", "raise SystemExit(why)", "os._exit(3)"]:
            self.write(HELPER.replace("FAIL", statement), "n: 1\nseeds: 1..10\n")
            self.assertEqual(len(self.signatures(self.json(1, "run", "n.yaml"))), 2)

    def test_signatures_differ_between_bugs_and_outlast_edits(self):
        def found(code):
            self.write(code, "n: 1\nseeds: 1..40\n")
            return {each["signature"] for each in self.signatures(self.json(1, "run", "n.yaml"))}

        before = found(LOOKALIKES)
        self.assertEqual(len(before), 6, before)
        self.assertEqual(found(LOOKALIKES.replace("\n", "  # (a comment\n\n")), before)

    def test_a_panic_explains_an_impossible_step(self):
        tick = "{timer: {node: replica 0, name: tick}}"
        steps = f"schedule: [{tick}, {tick}]"
        self.write(
            FATES.replace("self.ticks += 1", "assert False, 'my assertion'"), "n: 1\n" + steps
        )
        self.assertIn("my assertion", self.text(1, "replay", "n.yaml"))

    def test_only_a_search_needs_a_description(self):
        node = (
            '    def on_start(self, ctx): self.lock = threading.Lock(); ctx.emit("chose", ctx.me)\n'
        )
        self.write(node, "n: 3\ncheck: {}\n" + ONE_VALUE)
        for words in [["run"], ["replay", "--until", "3"], ["hunt", "--runs", "3"]]:
            self.assertIn("P violated", self.text(1, words[0], "n.yaml", *words[1:]))
        self.text(0, "shrink", "n.yaml")
        self.assertIn("cannot describe self.lock", self.text(65, "check", "n.yaml"))

    def test_a_search_shows_an_abort_or_a_hang_with_its_trace(self):
        for fate, cause in [(2, "killed by signal 6"), (3, "did not answer in time")]:
            node = FATES.replace("ctx.choose(6)", f"[5, {fate}][ctx.choose(2)]")
            self.write(node, "n: 1\ncheck: {timers: 3, clock: frozen}\n" + NEVER_BAD)
            timeout = ["--node-timeout", "1 s"]
            text = self.text(1, "check", "n.yaml", "--save", f"{fate}.yaml", *timeout)
            self.assertIn("NoPanic is violated", text)
            self.assertIn(cause, text)
            self.assertIn(cause, self.text(0, "run", f"{fate}.yaml", *timeout))

    def test_the_shorter_wait_after_a_hang_is_stated(self):
        self.write(FATES.replace("ctx.choose(6)", "3"), "n: 1\n")
        for code, words in [
            (1, ["hunt", "n.yaml", "--runs", "2"]),
            (0, ["shrink", "n.yaml", "--out", "s.yaml"]),
        ]:
            self.assertIn("only half a second", self.text(code, *words, "--node-timeout", "1 s"))

    def test_shrinking_takes_no_slow_step_for_a_hang(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.send(1, "A")
    @message("A")
    def a(self, ctx, sender, body):
        time.sleep(0.7 if ctx.me == 1 else 600)
        ctx.send(0, "A")
"""
        self.write(node, "n: 2\n")
        self.text(0, "shrink", "n.yaml", "--out", "s.yaml", "--budget", "12", *TIMEOUT)
        self.text(0, "run", "s.yaml", *TIMEOUT)
