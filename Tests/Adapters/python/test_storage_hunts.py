"""A plain hunt finds the bugs that need a write error or several crashes, and passes their fixes."""

import test_verdicts
from support import runs, slow

GOAL = 'n: 1\nduration: 1 s\nformulas: {P: "F good"}\n'
HUNT = ("hunt", "n.yaml", "--fail-fast", "1", "--budget", "10")
FIVE_WRITES = """
    def on_start(self, ctx):
        self.stored = self.failed = 0
        ctx.write("disk", 1)
    @timer("retry")
    def on_retry(self, ctx, key): ctx.write("disk", 1)
    def on_stored(self, ctx, token):
        self.stored += 1
        ctx.emit("good") if self.stored == 5 else ctx.write("disk", 1)
    def on_store_failed(self, ctx, token):
        self.failed += 1
        if not (BUG): ctx.set_timer("retry", 20 * MS)
"""


class StorageHuntTests(test_verdicts.NodeTest):
    def compare(self, node, bugs, fields, options=""):
        for bug in bugs:
            with self.subTest(bug):
                self.write(node.replace("BUG", bug), fields, options)
                self.assertRegex(self.text(1, *HUNT, "--runs", "2000"), "P (presumably-)?violated")
        self.write(node.replace("BUG", "False"), fields, options)
        self.text(0, *HUNT, *runs(200, quick=50), "--strategy", "storage")

    def test_a_node_gives_up_at_once_at_its_last_write_or_after_some_retries(self):
        self.compare(FIVE_WRITES, ["True", "self.stored == 4", "self.failed == 10"], GOAL)

    def test_time_goes_on_for_a_node_that_retries_at_once(self):
        node = FIVE_WRITES.replace('set_timer("retry", 20 * MS)', 'write("disk", 1)')
        for timing in ("synchronous", "partially-synchronous"):
            self.compare(node, ["self.failed == 10"], GOAL + f"assumes: {{timing: {timing}}}")

    def test_only_the_last_file_call_of_a_step_fails(self):
        node = """
    def on_start(self, ctx): self.save(ctx, 0)
    @timer("save")
    def save(self, ctx, key):
        is_written = False
        try:
            with ctx.files.open("new", "wb") as file: file.write(b"v")
            is_written = True
            ctx.files.rename("new", "state")
            ctx.emit("good")
        except OSError:
            if not (BUG): ctx.set_timer("save", 100 * MS)
"""
        fields = GOAL + "assumes: {storage: [power-loss, io-errors]}"
        self.compare(node, ["is_written"], fields, "files=True")

    @slow
    def test_a_power_loss_takes_what_a_process_crash_has_left(self):
        node = """
    def on_start(self, ctx):
        is_new = "state" not in ctx.files.listdir(".")
        if is_new:
            ctx.emit("blink", 0)
            ctx.files.open("state", "wb").close()
        if is_new or not BUG: ctx.files.fsync_folder(".")
        ctx.emit("good")
"""
        fields = GOAL.replace("F good", "G (blink(at: 0) -> !good)")
        self.compare(node, ["True"], fields, "files=True")
        self.compare(node, ["True"], fields + "gst: 500 ms", "files=True")

    def test_aimed_faults_end_at_gst(self):
        node = """
    def on_start(self, ctx):
        if ctx.now > 100 * MS: ctx.emit("bad")
        ctx.set_timer("write", 30 * MS)
    @timer("write")
    def write(self, ctx, key): ctx.write("disk", 1); ctx.set_timer("write", 30 * MS)
    def on_stored(self, ctx, token): pass
    def on_store_failed(self, ctx, token): pass
"""
        self.write(node, GOAL.replace("F good", "G !bad") + "assumes: {clockError: 0 ms}")
        words = (*HUNT, "--runs", "200", "--strategy", "triggers,leaders,storage")
        self.text(1, *words)
        report = self.text(0, *words, "--set", "gst=100 ms")
        self.assertIn("outages and store faults after 100 ms", report)

    def test_no_slow_write_outlasts_gst(self):
        node = """
    def on_start(self, ctx): self.begun = {}; self.write(ctx, 0)
    @timer("write")
    def write(self, ctx, key):
        self.begun[ctx.write("disk", 1)] = ctx.now
        ctx.set_timer("write", 20 * MS)
    def on_stored(self, ctx, token):
        if ctx.now > max(self.begun[token], 500 * MS) + MS: ctx.emit("bad")
    def on_store_failed(self, ctx, token): pass
"""
        fields = "gst: 500 ms\nassumes: {clockError: 0 ms}"
        self.write(node, GOAL.replace("F good", "G !bad") + fields)
        self.text(0, *HUNT, *runs(600, quick=150), "--strategy", "operation,storage")

    def test_hunt_and_check_agree_on_what_a_crash_keeps_of_pending_writes(self):
        node = """
    def on_start(self, ctx):
        kept = list(ctx.durable("disk"))
        if kept: return ctx.emit("blink", sum(kept))
        for record in (1, 2, 4): ctx.write("disk", record)
    def on_stored(self, ctx, token): ctx.emit("good")
"""
        fields = "assumes: {storage: [process-crash]}\ncheck: {budgets: {crash: 1, restart: 1}}"
        for kept in range(1, 8):
            with self.subTest(kept):
                self.write(node, GOAL.replace("F good", f"G !(blink({kept}) & !good)") + fields)
                is_prefix = kept in (1, 3, 7)
                self.text(int(is_prefix), "check", "n.yaml")
                length = ("--runs", "300") if is_prefix else runs(300, quick=60)
                self.text(int(is_prefix), *HUNT, *length, "--strategy", "storage")

    def test_check_names_the_write_errors_that_it_leaves_out(self):
        fields = GOAL + "check: {timers: 1, budgets: {store: 1}}"
        self.write(FIVE_WRITES.replace("BUG", "False"), fields)
        untried = self.json(0, "check", "n.yaml")["faultModel"]["untried"]
        self.assertIn("failed writes that persist", untried)

    def test_the_strategy_needs_a_restart_or_an_error(self):
        model = "assumes: {storage: [power-loss], replicas: {recovers: false}}"
        self.write(FIVE_WRITES.replace("BUG", "True"), GOAL + model)
        self.assertIn("forgeries, storage", self.text(0, *HUNT, *runs(200, quick=60)))
