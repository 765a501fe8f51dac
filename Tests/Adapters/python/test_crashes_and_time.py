"""Tiny systems for the rules on crashes, timers, clocks and coins."""

import test_saving
from support import slow

LEADERS = """
    def on_start(self, ctx):
        if ctx.me < 2: ctx.emit("leads"); ctx.emit("keeps")
"""
TWO_TIMERS = """
    def on_start(self, ctx): ctx.set_timer("b", %d * MILLISECOND); ctx.set_timer("a", %d * MILLISECOND)
    @timer("b")
    def on_b(self, ctx, key): ctx.emit("good")
    @timer("a")
    def on_a(self, ctx, key): ctx.emit("bad")
"""
DETECTOR = """
    def on_start(self, ctx):
        if ctx.me == 0: self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key): ctx.send(1, "BEAT"); ctx.set_timer("beat", %d * MILLISECOND)
    @message("BEAT")
    def on_message(self, ctx, sender, body): ctx.emit("leads"); ctx.set_timer("suspect", SECOND)
    @timer("suspect")
    def on_suspect(self, ctx, key): ctx.retract("leads")
"""
RESTART = "check: {budgets: {crash: 1, restart: 1}}\n"


class RuleTests(test_saving.SmallSystemTest):
    def both(self, code, node, fields, formula):
        self.check(code, node, fields, formula)
        self.nocturne(code, "run", "n.yaml")

    def test_a_fact_ends_with_the_last_node_that_holds_it(self):
        crash = "check: {budgets: {crash: 1}}\ncrashes: [{node: replica 0, at: 1 ms}]\n"
        self.both(1, LEADERS, crash + "n: 1", "G F leads")
        self.both(0, LEADERS, crash + "n: 2", "G F leads")
        self.both(0, LEADERS, crash + "n: 1", "G F keeps")
        self.saved(LEADERS, "n: 3\ncheck: {budgets: {crash: 2}}", "G (keeps -> leads)")

    def test_crashed_is_true_while_a_node_is_down(self):
        fields = RESTART + "n: 1\ncrashes: [{node: replica 0, at: 1 ms, restart: 2 ms}]"
        self.both(0, LEADERS, fields, "G (keeps -> (leads xor crashed(node: 0)))")
        self.both(0, "    pass", fields, "G (crashed -> F !crashed)")
        self.both(1, "    pass", fields, "G !crashed")
        self.check(1, LEADERS, "n: 1\ncheck: {prefix: [crash: replica 0]}", "G (keeps -> leads)")

    def test_a_message_to_oneself_is_not_lost(self):
        node = """
    def on_start(self, ctx): ctx.send(0, "GO")
    @message("GO")
    def on_go(self, ctx, sender, body): ctx.emit("good")
"""
        self.check(0, node, "n: 1\ncheck: {budgets: {drop: 1}}", "F good")

    def test_a_request_comes_at_most_once(self):
        node = """
    def on_start(self, ctx): pass
    @operator("backup")
    def on_backup(self, ctx): ctx.emit("keeps"); ctx.emit("blink"); ctx.write("disk", 1)
    def on_stored(self, ctx, ticket): ctx.emit("good")
"""
        fields = RESTART + "n: 1\noperator: [{at: 100 ms, request: backup}]"
        self.saved(node, fields, "G (keeps -> F good)", "presumably-violated")
        self.saved(node, fields, "F keeps", "presumably-violated")
        self.saved(node, fields, "G (crashed -> G !blink)")
        self.check(0, node, fields, "G (good -> !blink)")

    def test_timers_keep_their_order_on_a_grid(self):
        fields = "n: 1\ncheck: {clock: {step: 100 ms, until: 1 s}}"
        for code, delays in [(0, (100, 500)), (0, (130, 170)), (1, (500, 100))]:
            self.both(code, TWO_TIMERS % delays, fields, "G (bad -> good)")

    def test_timers_keep_their_order_after_gst(self):
        for code, period in [(0, 50), (1, 1500)]:
            self.check(
                code, DETECTOR % period, "n: 2\ncheck: {timers: 1, heals: true}", "F G leads"
            )
        unlimited = "n: 1\ncheck: {timers: unlimited, heals: true}"
        alone = DETECTOR.replace('ctx.send(1, "BEAT")', "self.on_message(ctx, 0, None)")
        for code, period in [(0, 50), (1, 1500)]:
            self.check(code, alone % period, unlimited, "F G leads")

    def test_a_fast_timer_hides_no_slow_one_after_gst(self):
        node = TWO_TIMERS.replace('ctx.emit("good")', 'ctx.set_timer("b", MILLISECOND)')
        fields = "n: 1\ncheck: {timers: 0, heals: true}"
        self.check(1, node % (1, 200), fields, "G !bad")
        self.assertIn("still not due", self.check(2, node % (1, 60_000), fields, "G !bad"))

    def test_the_default_clock_refutes_nothing(self):
        for clock in ("now", "monotonic"):
            node = f"""
    def on_start(self, ctx): self.end = ctx.{clock} + SECOND; ctx.set_timer("t", SECOND)
    @timer("t")
    def on_timer(self, ctx, key): ctx.emit("good" if ctx.{clock} >= self.end else "bad")
"""
            for formula in ("F good", "G !bad"):
                self.assertIn(
                    "add 'clock:", self.check(2, node, "n: 1\ncheck: {timers: 1}", formula)
                )
                self.check(1, node.replace(">=", ">"), "n: 1\ncheck: {timers: 1}", formula)
            self.check(1, node, "n: 1\ncheck: {timers: 1, clock: frozen}", "F good")
            self.check(0, node, "n: 1\ncheck: {clock: {step: 1 s, until: 1 s}}", "F good")

    def test_the_monotonic_clock_drifts_and_never_jumps(self):
        (self.folder / "lib.py").write_text("from time import monotonic, perf_counter, time")
        node = """
    def on_start(self, ctx):
        self.begin = [lib.time(), lib.monotonic(), lib.perf_counter()]
        assert lib.time() - lib.monotonic() > 1e6 and ctx.now != ctx.monotonic
        ctx.set_timer("t", 20 * SECOND)
    @timer("t")
    def on_timer(self, ctx, key):
        end = [lib.time(), lib.monotonic(), lib.perf_counter()]
        if [round(b - a) for a, b in zip(self.begin, end)] == [20 + %d, 20, 20]: ctx.emit("good")
sandbox("lib")
import lib
"""
        for skew in (3600, -3600):
            clocks = f"clocks: {{step: {{nodes: replica 0, from: 1 s, skew: {skew} s, drift: 200000 ppm}}}}"
            self.write(node % skew, "n: 1\nduration: 30 s\n" + clocks, "F good")
            self.nocturne(0, "run", "n.yaml")

    def test_a_coin_shows_each_side_in_the_end(self):
        node = """
    def on_start(self, ctx): ctx.send(0, "FLIP")
    @message("FLIP")
    def on_flip(self, ctx, sender, body): ctx.emit("good") if ctx.choose(2) else ctx.send(0, "FLIP")
"""
        self.assertIn("probability 1", self.check(0, node, "n: 1", "F good"))
        self.check(1, node.replace('else ctx.send(0, "FLIP")', "else None"), "n: 1", "F good")

    def test_the_scheduler_can_react_to_a_coin(self):
        node = """
    def on_start(self, ctx):
        self.coin, self.first = ctx.choose(2), None
        for side in (0, 1): ctx.send(0, "GUESS", side)
    @message("GUESS")
    def on_guess(self, ctx, sender, side):
        if self.first is None: self.first = side
        elif self.first == self.coin: ctx.emit("good")
        else: self.on_start(ctx)
"""
        self.saved(node, "n: 1", "F good", "presumably-violated")
        self.check(0, node.replace("== self.coin", "== ctx.choose(2)"), "n: 1", "F good")

    def test_a_pattern_of_flips_refutes_nothing(self):
        node = """
    def on_start(self, ctx): ctx.send(0, "FLIP")
    @message("FLIP")
    def on_flip(self, ctx, sender, body):
        ctx.retract("leads"); ctx.retract("keeps"); ctx.send(0, "FLIP")
        for fact in [["leads"], ["keeps"], []][ctx.choose(3)]: ctx.emit(fact)
"""
        # With probability 1, "keeps", "leads" and "keeps" follow each other again and again.
        pattern = "G F (keeps & (keeps U (leads & (leads U keeps))))"
        self.assertIn("probability 0", self.check(2, node, "n: 1", pattern))
        self.check(1, node, "n: 1", "F G leads")

    def test_rounded_delays_refute_nothing(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("b", %d * MILLISECOND); ctx.set_timer("a", 30 * MILLISECOND)
    @timer("b")
    def on_b(self, ctx, key): ctx.emit("good")
    @timer("a")
    def on_a(self, ctx, key): ctx.emit("bad") if key else ctx.set_timer("a", 30 * MILLISECOND, 1)
"""
        fields = "n: 1\ncheck: {clock: {step: 100 ms, until: 300 ms}}"
        self.assertIn("their delays forbid", self.check(2, node % 50, fields, "G (bad -> O good)"))
        self.check(1, node % 70, fields, "G (bad -> O good)")

    @slow
    def test_the_end_of_a_run_does_not_decide_persistence(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.retract("leads") if key %% 2 and key < %d else ctx.emit("leads")
        if key == 5: ctx.emit("good")
        ctx.set_timer("beat", 10 * MILLISECOND, key + 1)
"""
        # The exit codes if "leads" flaps for ever, and if it stays from 160 ms on.
        for formula, codes in [
            ("F G leads", (1, 0)),
            ("G F !leads -> F bad", (1, 0)),
            ("G F leads -> G F !leads", (0, 1)),
            ("G (leads -> F (!leads & G !bad))", (0, 1)),
        ]:
            for last, code in zip((10**6, 16), codes):
                for duration in (205, 215):
                    with self.subTest(formula=formula, last=last, duration=duration):
                        self.write(node % last, f"n: 1\nduration: {duration} ms", formula)
                        self.nocturne(code, "run", "n.yaml")

    def test_repeated_crashes_go_on_after_the_duration(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("beat", 400 * MILLISECOND)
    @timer("beat")
    def on_beat(self, ctx, key): ctx.emit("blink"); ctx.set_timer("beat", 10 * MILLISECOND)
"""
        crashes = "crashes: [{node: replica 0, at: 100 ms, restart: 150 ms, every: 300 ms}]"
        for formula in ("G F blink", "F G !crashed(node: 0)"):
            self.write(node, f"n: 1\nduration: 1200 ms\n{crashes}", formula)
            self.nocturne(1, "run", "n.yaml")

    def test_an_endless_load_goes_on_when_a_hunt_continues_a_run(self):
        node = """
    def on_start(self, ctx): ctx.emit("leads")
    def on_request(self, ctx, client, request, operation):
        ctx.retract("leads"); ctx.set_timer("back", 5 * MILLISECOND); ctx.reply(client, request, 0)
    @timer("back")
    def on_back(self, ctx, key): ctx.emit("leads")
class Zero(Model):
    operations, initial = ("get",), 0
    def generate(self, client, number): return number
    def apply(self, state, operation): return state, 0
facts = [Fact("leads", lifetime="revocable")]
serve(N, "n", fault_model="crash", clients=Zero(), facts=facts); raise SystemExit
"""
        clients = "clients: {count: 1, load: {model: open, pattern: constant, rate: 4/s}}"
        self.write(node, f"n: 1\nduration: 1 s\n{clients}", "F G leads")
        self.nocturne(1, "hunt", "n.yaml", "--runs", "1", "--budget", "1", "--strategy", "seeds")
        self.write(node, f"n: 1\nduration: 1 s\n{clients}", "G F !leads")
        self.nocturne(0, "hunt", "n.yaml", "--runs", "12", "--strategy", "delays,leaders")

    def test_a_slow_obligation_does_not_pass_for_a_stuck_one(self):
        node = """
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, key):
        ctx.emit("asked", key)
        if key >= 45 and key - 45 != %d: ctx.emit("done", key - 45)
        ctx.set_timer("beat", 100 * MILLISECOND, key + 1)
serve(N, "n", facts=[Fact("asked", "job"), Fact("done", "job")]); raise SystemExit
"""
        formula = "forall j: G (asked(job: j) -> F done(job: j))"
        self.write(node % -1, "n: 1\nduration: 1 s", formula)
        self.nocturne(0, "run", "n.yaml")
        self.write(node % 8, "n: 1\nduration: 1 s", formula)
        self.assertIn("waits for done(job: 8)", self.nocturne(1, "run", "n.yaml"))
