"""The clocks that a sandboxed library reads."""

import test_saving


class RuleTests(test_saving.SmallSystemTest):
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
            step = f"{{nodes: replica 0, from: 1 s, skew: {skew} s, drift: 200000 ppm}}"
            clocks = f"clocks: {{step: {step}}}"
            self.write(node % skew, "n: 1\nduration: 30 s\n" + clocks, "F good")
            self.nocturne(0, "run", "n.yaml")
