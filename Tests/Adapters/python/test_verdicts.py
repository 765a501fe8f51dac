"""Whatever a scenario asks for ends as met, unmet or unchecked, in text and in JSON alike."""

import json
import shlex
import sys
import textwrap

import test_end_to_end
from support import run, slow
from test_end_to_end import PROGRAM

HEAD = """
import os, threading, time
from nocturne import *
MS = MILLISECOND
class N(Node):
"""
FACTS = """facts=[Fact("good"), Fact("bad"), Fact("chose", "value"), Fact("blink", "at", lifetime="pulsed")]"""
JOB = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.send(1, "JOB")
    @message("JOB")
    def on_job(self, ctx, sender, body): ctx.emit("good")
"""
ONE_VALUE = 'formulas: {P: "G (count v: chose(value: v) <= 1)"}\n'


class NodeTest(test_end_to_end.ProgramTest):
    def write(self, node, fields, options="", after=""):
        serve = f'serve(N, "n", stores=["disk"], {FACTS}, {options})\n'
        (self.folder / "n.py").write_text(HEAD + node + serve + after)
        (self.folder / "n.yaml").write_text("name: n\nsystem: n\n" + textwrap.dedent(fields))

    def words(self, *words):
        return [PROGRAM, "--node", shlex.join([sys.executable, "n.py"]), *words]

    def text(self, code, *words):
        return self.expect(code, *self.words(*words))

    def json(self, code, *words):
        result = run(self.words(*words, "--json"), cwd=self.folder, NOCTURNE=None)
        document = json.loads(result.stdout)
        self.assertEqual((result.returncode, document["exit"]), (code, code), result.stderr)
        return document

    def unchecked(self, reason, *words):
        text = self.text(2, *words)
        self.assertIn(reason, text)
        reasons = [each["reason"] for each in self.json(2, *words)["notChecked"]]
        self.assertIn(reason, " ".join(reasons))
        return text


class UncheckedTests(NodeTest):
    def test_one_of_two_store_faults_never_comes(self):
        node = '    def on_start(self, ctx): ctx.write("disk", 1)\n'
        faults = "[{kind: delay, by: 1 ms}, {kind: delay, by: 1 ms, from: 500 ms}]"
        self.write(node, f"n: 1\nduration: 1 s\nstores: {{disk: {{faults: {faults}}}}}\n")
        self.unchecked("in item 2 of 'stores.disk.faults' was never injected", "run", "n.yaml")
        # A draw removes the first item from some runs.
        more = "seeds: 1..6\ndraw: {stores.disk.faults.0: {chance: 50 %}}\n"
        self.write(node, f"n: 1\nduration: 1 s\nstores: {{disk: {{faults: {faults}}}}}\n" + more)
        self.unchecked("in item 2 of 'stores.disk.faults' was never injected", "run", "n.yaml")

    def test_a_search_reports_only_the_requests_that_the_load_has(self):
        node = "    def on_request(self, ctx, client, request, operation): ctx.reply(client, request, None)\n"
        fields = "n: 1\nclients: {count: 1, mix: {read: 1}, load: {model: open, commands: 2}}\n"
        self.write(
            node, fields + "check: {commands: 3, timers: 0, clock: frozen}\n", "clients='register'"
        )
        text = self.text(0, "check", "n.yaml")
        self.assertIn("commands=2", text)
        self.assertIn("the load's own 'commands' is lower", text)

    def test_a_fault_that_never_comes(self):
        for field in [
            "byzantine: [{nodes: replica 0, behaviours: [equivocate]}]",
            "rounds: [{round: 5, sides: [replica 0, replica 1]}]",
            "triggers: [{fact: bad, fault: pause}]\npauses: [{node: replica 2, at: 1 ms, until: 2 ms}]",
            "crashes: [{node: replica 0, at: 2 h}]",
            "stores: {disk: {faults: [{kind: torn}]}}",
        ]:
            self.write(JOB, "n: 4\nseeds: 1..2\n" + field)
            self.unchecked("was never injected", "run", "n.yaml")
            self.text(0, "run", "n.yaml", "--seed", "1")
            self.text(0, "run", "n.yaml", "--set", "requireCoverage=false")
        self.text(0, "run", "n.yaml", "--set", "expect={faults.torn.injected: 0}")
        self.write(JOB, "n: 4\nbyzantine: [{nodes: replica 0, behaviours: [equivocate]}]")
        self.unchecked("'equivocate' was never injected", "hunt", "n.yaml", "--runs", "5")

    def test_each_item_of_byzantine_and_check_too(self):
        silent = "{nodes: replica %d, behaviours: [silent]}"
        self.write(JOB, f"n: 7\nbyzantine: [{silent % 0}, {silent % 2}]")
        self.unchecked("in item 2 of 'byzantine' was never injected", "run", "n.yaml")
        self.write(JOB, "n: 4\nbyzantine: [{nodes: replica 0, behaviours: [equivocate]}]")
        self.unchecked("'equivocate' was never injected", "check", "n.yaml")

    def test_agreement_without_a_decision(self):
        self.write(JOB, "n: 2\ncheck: {}\nexpect: {P: holds}\n" + ONE_VALUE)
        for words in [["run"], ["check"], ["hunt", "--runs", "5"]]:
            self.unchecked("P is vacuous", words[0], "n.yaml", *words[1:])

    @slow
    def test_a_child_that_does_not_end(self):
        self.write(JOB, "n: 2", after="time.sleep(600)")
        self.unchecked("did not end", "run", "n.yaml", "--node-timeout", "2 s")
        self.assertIn(
            "cannot be merged",
            self.text(2, "run", "n.yaml", "--shard", "1/1", "--node-timeout", "2 s"),
        )

    def test_a_formula_that_is_never_exercised(self):
        self.write(JOB, 'n: 2\nformulas: {P: "G (bad -> good)"}\ncheck: {}')
        for words in [["run"], ["check"], ["hunt", "--runs", "5"]]:
            self.unchecked("P is vacuous", words[0], "n.yaml", *words[1:])
        self.text(0, "run", "n.yaml", "--set", "expect={P: vacuous}")
        self.write(JOB, 'n: 2\nformulas: {P: "forall v: G !chose(value: v)"}')
        for command in ["run", "check"]:
            self.text(0, command, "n.yaml")

    def test_no_correct_node(self):
        nodes = 'n: 2\nunsafe: true\nformulas: {P: "G !good"}\n'
        self.write(JOB, nodes + "byzantine: [{nodes: replicas, behaviours: [silent]}]")
        for words in [["run"], ["check"], ["hunt", "--runs", "5"]]:
            self.unchecked("no node is correct", words[0], "n.yaml", *words[1:])

    def test_a_child_that_ends_with_an_error(self):
        self.write(JOB, "n: 2", after="time.sleep(0.7); raise SystemExit(3)")
        for words in [["run"], ["replay"], ["check"], ["hunt", "--runs", "2"]]:
            self.unchecked(
                "exited with code 3 after its last input", words[0], "n.yaml", *words[1:]
            )

    def test_a_loop_in_zero_time(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("again", 3 * MS)
    @timer("again")
    def again(self, ctx, key): ctx.set_timer("again", 0)
"""
        self.write(node, "n: 1\nlimits: {events: 6k}")
        text = self.unchecked("virtual time stood still", "run", "n.yaml")
        self.assertIn("timer again of replica 0", text)

    def test_a_count_holds_in_every_seed(self):
        node = """
    def on_start(self, ctx): self.dead = ctx.choose(10) == 0
    def on_request(self, ctx, client, request, operation):
        if not self.dead: ctx.reply(client, request, None)
"""
        load = "clients: {mix: {read: 1}, load: {model: closed, commands: 10}}\n"
        self.write(node, "n: 1\nduration: 1 s\nseeds: 1..30\n" + load, "clients='register'")
        for name in ["completed", "reply.count"]:
            output = self.text(1, "run", "n.yaml", "--set", f"expect={{{name}: at least 5}}")
            self.assertIn(f"{name} is 0 in seed", output)
        self.text(0, "run", "n.yaml", "--set", "expect={completed.mean: at least 5}")

    def test_a_faulty_disk_hides_no_fact_in_silence(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 1 and not ctx.durable("disk"): ctx.write("disk", 1)
    def on_stored(self, ctx, ticket): ctx.emit("chose", ctx.now)
"""
        fields = ONE_VALUE + textwrap.dedent(
            """
            unsafe: true
            stores: {disk: {delay: 1 ms, faults: [{kind: ackBeforeDurable, nodes: replica 1, by: 1 s}]}}
            crashes: [{node: replica 1, at: 50 ms, restart: 60 ms}]
            """
        )
        self.write(node, fields, "fault_model='crash'")
        self.text(1, "run", "n.yaml")
        self.write(node, fields)
        self.assertIn("the facts of replica 1 are not checked", self.text(2, "run", "n.yaml"))

    def test_a_disk_fault_for_all_leaves_out_the_clients(self):
        node = """
    def on_request(self, ctx, client, request, operation):
        ctx.write("disk", 1); ctx.reply(client, request, None)
"""
        fields = """
            unsafe: true
            clients: {mix: {read: 1}, load: {commands: 2}}
            stores: {disk: {faults: [{kind: ackBeforeDurable, by: 1 s}]}}
            """
        self.write(node, fields, "fault_model='crash', clients='register'")
        self.text(0, "run", "n.yaml")

    def test_shards_of_different_code_do_not_merge(self):
        self.write(JOB, "n: 2\nseeds: 1..4", after="")
        node = self.folder / "n.py"
        node.write_text("import helper\n" + node.read_text())
        for shard, text in [("1/2", "X = 1"), ("2/2", "X = 22")]:
            (self.folder / "helper.py").write_text(text)
            self.text(0, "run", "n.yaml", "--shard", shard, "--out", "shards")
        self.assertIn("other code has made this shard", self.text(65, "merge", "shards"))
        self.text(0, "run", "n.yaml", "--shard", "1/2", "--out", "shards")
        self.text(0, "merge", "shards")
        other = shlex.join([sys.executable, "n.py", "--fixed"])
        self.expect(65, PROGRAM, "--node", other, "merge", "shards")
        (self.folder / "--fixed").mkdir()
        self.expect(65, PROGRAM, "--node", other, "merge", "shards")

    def test_a_shard_fails_for_an_unexpected_stall(self):
        self.write(JOB, 'n: 2\nseeds: 1..4\nformulas: {P: "F bad"}')
        self.text(1, "run", "n.yaml", "--shard", "1/2")
        self.text(0, "run", "n.yaml", "--shard", "1/2", "--set", "expect.P=presumably-violated")

    def test_a_hunt_needs_no_messages(self):
        self.write("    def on_start(self, ctx): ctx.write('disk', 1)\n", "n: 4")
        self.text(0, "hunt", "n.yaml", "--runs", "200")


class MonitorTests(NodeTest):
    def test_facts_keep_the_order_of_their_steps(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.set_timer("a", 1 * MS); ctx.set_timer("b", 2 * MS)
    @timer("a")
    def a(self, ctx, key): ctx.work(5 * MS); ctx.emit("good")
    @timer("b")
    def b(self, ctx, key): ctx.work(COST); ctx.send(1, "GO")
    @message("GO")
    def on_go(self, ctx, sender, body): ctx.emit("bad")
"""
        for cost in ["0", "10"]:
            self.write(node.replace("COST", cost), 'cores: 2\nformulas: {P: "G (bad -> good)"}')
            self.text(0, "run", "n.yaml")

    def test_the_extension_of_a_run_is_checked(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("late", 1005 * MS)
    @timer("late")
    def late(self, ctx, key): ACT
    def on_request(self, ctx, client, request, operation): ctx.reply(client, request, None)
"""
        fields = """
            n: 2
            duration: 1 s
            clients: {lanes: 50, mix: {read: 1}, load: {rate: 100/s}}
            links: {default: {delay: 20 ms}}
            """
        for act, name in [('ctx.emit("chose", ctx.me)', "P"), ("1 / 0", "NoPanic")]:
            self.write(
                node.replace("ACT", act), ONE_VALUE + textwrap.dedent(fields), "clients='register'"
            )
            self.assertIn(f"{name} violated", self.text(1, "run", "n.yaml"))
            self.text(0, "shrink", "n.yaml", "--budget", "20")

    def test_time_bounds(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("go", (10 + 10 * ctx.me) * MS)
    @timer("go")
    def go(self, ctx, key): ctx.emit("blink", ctx.me)
"""
        for code, formula in [
            (0, "G (blink(at: 0) -> G[<=2ms] !blink(at: 1))"),
            (1, "forall r in 1..2: G (blink(at: 0) -> G[<=500ms] !blink(at: r))"),
            (65, "forall r: F[<=5ms] blink(at: r)"),
        ]:
            self.write(node, f'n: 2\nformulas: {{P: "{formula}"}}')
            self.text(code, "run", "n.yaml")

    def test_a_slow_clock_runs_and_stays_behind(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("go", 100 * MS)
    @timer("go")
    def go(self, ctx, key): ctx.emit("chose", ctx.now // MS)
"""
        clocks = "n: 2\nclocks: {late: {nodes: replica 0, skew: -5 s}}\n"
        self.write(node, clocks + 'formulas: {P: "F (chose(value: 100) & chose(value: 5100))"}')
        self.text(0, "run", "n.yaml")

    def test_a_partition_from_the_start_blocks_the_first_messages(self):
        partition = "partitions: [{from: 0 ms, kind: permanent, sides: [replica 0, replica 1]}]\n"
        self.write(JOB, partition + 'n: 2\nformulas: {P: "F good"}')
        self.text(1, "run", "n.yaml")

    def test_a_stall_does_not_shrink_to_a_slow_run(self):
        node = """
    def on_start(self, ctx):
        self.jobs = 0
        if ctx.me == 0: ctx.send(1, "JOB")
        else: ctx.set_timer("go", 1500 * MS)
    @message("JOB")
    def on_job(self, ctx, sender, body): self.jobs += 1
    @timer("go")
    def go(self, ctx, key):
        if self.jobs < 2: ctx.emit("good")
"""
        links = "links: {default: {delay: 5 ms, duplicate: 100 %}}\n"
        self.write(node, links + 'n: 2\nduration: 1 s\nformulas: {P: "F good"}')
        self.text(0, "shrink", "n.yaml", "--out", "small.yaml")
        later = self.text(0, "run", "small.yaml", "--set", "duration=40 s")
        self.assertIn("P presumably-violated", later)
