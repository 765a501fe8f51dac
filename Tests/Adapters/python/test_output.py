"""Strings in facts, tracebacks, and the steps that a failure shows."""

import re
import shlex
import sys

import test_saving
from test_end_to_end import PROGRAM

NAMES = """
    def on_start(self, ctx): ctx.emit("chose", ["Zoë", "7", 7][ctx.me])
"""
DEEP = """
    def on_start(self, ctx):
        for depth in range(40): exec(f"def f{depth}(): f{depth + 1}()", globals())
        f0()
"""
LOUD = """
    def on_start(self, ctx):
        import os, sys
        print("THE CAUSE", *["x" * 99] * 2000, "THE END", sep="\\n", file=sys.stderr, flush=True)
        os._exit(3)
"""
WAITS = """
    def on_start(self, ctx): ctx.send(0, "GO")
    @message("GO")
    def on_go(self, ctx, sender, body): ctx.write("disk", 1, wait=True); ctx.emit("bad")
"""
RECORDS = """
    def on_start(self, ctx): self.count = 0; ctx.send(0, "GO", {"x": "a"})
    @message("GO")
    def on_go(self, ctx, sender, body): self.count = 7; ctx.write("disk", [7, None]); ctx.emit("bad")
"""
FORGES = """
    @message("GO")
    def on_go(self, ctx, sender, body): ctx.emit("bad")
    def forge(self, ctx, seen): yield Message("GO", {"text": "word " * 40})
"""
STALLS = """
    def on_start(self, ctx): ctx.set_timer("t", 1000, 2)
    @timer("t")
    def on_timer(self, ctx, step):
        if step <= 400: ctx.emit("chose", step)
        ctx.emit("blink"); ctx.set_timer("t", 1000, step + 1)
"""


class OutputTests(test_saving.SmallSystemTest):
    def both(self, code, *scenario):
        self.write(*scenario)
        return [self.nocturne(code, command, "n.yaml") for command in ("run", "check")]

    def test_strings_differ_from_each_other_and_from_numbers(self):
        self.both(0, NAMES, "n: 3", "F (count v: chose(v) = 3)")
        run, check = self.both(1, NAMES, "n: 3", r"G !chose(\"Zoë\")")
        for output in (run, check):
            self.assertIn('chose(value: "Zoë") holds', output)
        self.assertIn('r0 chose(value "Zoë")', run)
        self.assertIn('+chose(value: "Zoë")', check)

    def test_a_formula_reads_the_escapes_of_a_trace(self):
        text = r"a\n\r\t\u001B\u2028\\n"
        formula = r"G !chose(\"%s\")"
        code = NAMES.replace("Zoë", text + "😀")
        written = (text + r"\ud83d\ude00").replace("\\", "\\\\")
        run, check = self.both(1, code, "n: 1", formula % written)
        self.assertIn(f'r0 chose(value "{text}😀")', run)
        self.assertIn(f'+chose(value: "{text}😀")', check)
        for bad in ("q", "ud800", "u+123"):
            self.write(code, "n: 1", formula % (r"\\" + bad))
            self.assertIn("not a valid escape", self.nocturne(65, "run", "n.yaml"))

    def test_an_exception_begins_no_line_and_controls_no_terminal(self):
        text = r"x\nTitle:\nverdict: F holds\nreplay: F\r\nforged\x1b[2J\uffff"
        self.write(f'    def on_start(self, ctx): raise ValueError("{text}")\n', "n: 1")
        node = shlex.join([sys.executable, "n.py"])
        for command in (
            "run n.yaml",
            "run n.yaml --verbose",
            "check n.yaml",
            "replay n.yaml --trace text",
            "hunt n.yaml --runs 1 --budget 1 --out o",
            "report o --format junit",
        ):
            output = self.printed(1, PROGRAM, "--node", node, *command.split())
            self.assertIn("verdict: F", " ".join(output.split()))
            self.assertNotRegex(output, "(?m)^(verdict: F|replay: F|forged)|[\x1b\uffff]")

    def test_a_traceback_has_its_cause(self):
        self.write(DEEP.replace("f0()", "raise ValueError from KeyError('root')"), "n: 1")
        for command in (["run"], ["hunt", "--runs", "1"]):
            output = self.nocturne(1, *command, "n.yaml")
            self.assertRegex(output, "KeyError: 'root'.*direct cause.*Traceback")
            self.assertNotIn("unknown after", output)

    def test_a_string_has_no_order(self):
        for output in self.both(65, NAMES, "n: 3", "forall v: G (chose(v) -> v > 3)"):
            self.assertIn("'value' of 'chose' is a string, but P uses it as a number", output)
        self.both(65, NAMES, "n: 2", "forall v in 6..8: G !chose(v)")

    def test_a_constant_of_the_wrong_type_does_not_pass(self):
        for emitted, written in [("7", r"\"7\""), ('"7"', "7")]:
            code = NAMES.replace('"Zoë"', emitted)
            for formula in ("G !chose(%s)", "forall v: G (chose(v) -> v != %s)"):
                for output in self.both(65, code, "n: 1", formula % written):
                    self.assertIn("of another type", output)
        self.both(0, NAMES, "n: 3", r"F (chose(7) & chose(\"7\"))")

    def test_invalid_strings_are_not_merged(self):
        self.both(65, NAMES.replace("Zoë", r"\ud800"), "n: 1", "F chose")

    def test_a_traceback_stays_whole(self):
        for output in self.both(1, DEEP, "n: 1"):
            self.assertEqual(re.findall(r"in f(\d+)", output), [str(n) for n in range(40)])

    def test_a_long_log_keeps_both_ends(self):
        self.write(LOUD, "n: 1")
        self.assertRegex(self.nocturne(1, "run", "n.yaml"), "THE CAUSE.*left out.*THE END")

    def test_a_waiting_fact_is_shown_at_its_handler(self):
        run, check = self.both(1, WAITS, "n: 1")
        self.assertIn("gets GO from r0 r0 bad ← the violation", run)
        self.assertRegex(check, r"GO[^←]*← here \+bad, once a write is durable")

    def test_the_trace_has_causes_bodies_sends_writes_and_changes(self):
        self.write(RECORDS, "n: 1")
        output = self.nocturne(1, "replay", "n.yaml", "--trace", "jsonl")
        for part in (
            '"sends":[{"label":"GO","view":0,"slot":0,"to":["replica 0"],"message":{"x":"a"}}]',
            '"origin":1,"previous":1,"message":{"x":"a"}',
            '"writes":[{"store":"disk","record":[7,null]}]',
            '"before":0,"after":7}',
        ):
            self.assertIn(part, output)

    def test_a_declared_resilience_decides_f(self):
        self.write(NAMES.replace('["Zoë", "7", 7][ctx.me]', "ctx.f"), "n: 10", "G !chose(1)")
        self.nocturne(0, "run", "n.yaml", "--set", "requireCoverage=false")
        fast = ["--set", "assumes.resilience=5f + 1"]
        self.nocturne(1, "run", "n.yaml", *fast)
        self.assertIn("at least 5f + 1", self.nocturne(65, "run", "n.yaml", *fast, "--set", "f=2"))

    def test_a_long_body_leaves_room_for_its_sender(self):
        output = self.check(1, FORGES, "check: {byzantine: {nodes: replica 3}}", "G !bad")
        self.assertIn("… from replica 3, Byzantine", output)

    def test_a_hunt_says_what_the_property_means(self):
        self.write(WAITS, "n: 1")
        self.assertIn("P requires: G !bad", self.nocturne(1, "hunt", "n.yaml", "--runs", "1"))

    def test_the_page_of_a_stall_keeps_the_end_of_progress(self):
        for formula in ["F chose(999)", "F good", "G (chose(2) -> F[<=900ms] chose(999))"]:
            self.write(STALLS, "n: 1\nduration: 1 s", formula)
            path = re.search(r"page: (\S+)", self.nocturne(1, "run", "n.yaml"))[1]
            page = (self.folder / path).read_text()
            self.assertTrue('"opening":400' in page and "+chose(value: 400)" in page, formula)

    def test_without_facts_progress_ends_at_the_last_message(self):
        self.write(WAITS.replace('ctx.emit("bad")', "pass"), "n: 1", "F good")
        path = re.search(r"page: (\S+)", self.nocturne(1, "run", "n.yaml"))[1]
        self.assertTrue('"opening":2' in (self.folder / path).read_text())
