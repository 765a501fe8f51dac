"""The failure page in Chromium. `.ci/checks/pages` runs these tests; NOCTURNE names the program."""

import ast
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from playwright.sync_api import expect, sync_playwright

ROOT = Path(__file__).resolve().parents[2]
HOSTILE = "</script><img src=x onerror='window.attacked=1'><script>window.attacked=1</script><!--"

# Replica 0 takes a wrong limit at its second tick, and reports it long afterwards.
SLOW = f"""
from nocturne import *
class Replica(Node):
    def on_start(self, ctx):
        self.ticks, self.limit, self.votes = 0, 5, {{}}
        ctx.set_timer("tick", 1000)
    @timer("tick")
    def tick(self, ctx, key):
        self.ticks += 1
        if self.ticks == 2 and ctx.me == 0: self.limit = 4711
        if self.ticks == 72 and ctx.me == 0: ctx.send(1, "LIMIT", {{"limit": self.limit, {HOSTILE!r}: {HOSTILE!r}}})
        elif self.ticks < 72: ctx.set_timer("tick", 1000)
    @message("LIMIT")
    def on_limit(self, ctx, sender, body):
        print({HOSTILE!r})
        self.votes[sender, "yes"] = {{{HOSTILE!r}, None}} - {{None}}
        if body["limit"] != self.limit: ctx.emit("wrong")
serve(Replica, "toy", fault_model="crash", facts=[Fact("wrong")])
"""

# Changes nested containers at random, and logs the true state after each step.
CHURN = """
import copy, random
from nocturne import *
def change(value, draw, depth=0):
    fresh = lambda: copy.deepcopy(draw.choice([0, 1, 2, None, True, "a", (1, "b"), [], [0, 1, 0], {}, {3: 4}, {5, 6}]))
    if not isinstance(value, (list, dict, set)) or depth > 3 or depth and draw.random() < 0.1: return fresh()
    if isinstance(value, set): return value ^ {draw.randrange(8)}
    keys = list(value) if isinstance(value, dict) else range(len(value))
    action = draw.randrange(5) if keys else 0
    if action < 2 and isinstance(value, dict): value[draw.choice([1, 2, "a", "b", (1, 2)])] = fresh()
    elif action < 2: value.insert(draw.randint(0, len(value)), fresh())
    elif action == 2: del value[draw.choice(keys)]
    else: key = draw.choice(keys); value[key] = change(value[key], draw, depth + 1)
    return value
class Replica(Node):
    def on_start(self, ctx):
        self.ticks, self.value = 0, []
        ctx.set_timer("tick", 1000)
    @timer("tick")
    def tick(self, ctx, key):
        self.ticks += 1
        draw = random.Random(self.ticks)
        for _ in range(draw.randrange(5)): self.value = change(self.value, draw)
        if self.ticks % 25 == 0: del self.value[:-2]
        for start in range(0, len(repr(self.value)), 50): print("|" + repr(self.value)[start:start + 50] + "|")
        if self.ticks == 400: ctx.emit("wrong")
        else: ctx.set_timer("tick", 1000)
serve(Replica, "toy", fault_model="crash", facts=[Fact("wrong")])
"""

# Changes values only where a short text would hide it.
SUBTLE = """
from nocturne import *
class Replica(Node):
    def on_start(self, ctx):
        class Local: pass
        self.local, self.wide = Local(), {name: name * 9 for name in "abcdefghijkl"}
        self.long, self.big, self.call, self.order = "x" * 500, 10**40, "A.Put(1)", {"a": 1, "b": 0}
        setattr(self, "odd-name", 1)
        ctx.send(ctx.me, "NOTHING", {})
    @message("NOTHING")
    def nothing(self, ctx, sender, body): ctx.send(ctx.me, "GO", {})
    @message("GO")
    def go(self, ctx, sender, body):
        self.long, self.big, self.call, self.order = "x" * 499 + "y", 10**40 + 1, "B.Put(1)", {"b": 2, "a": 1}
        ctx.emit("wrong")
serve(Replica, "toy", fault_model="crash", facts=[Fact("wrong")])
"""

HISTORY = """
{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value nil}
""".lstrip()

CLOCK = """---- MODULE Clock ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = IF x = 3 THEN 2 ELSE x + 1
Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
Returns == []<>(x = 0)
====
"""

PAIR = """---- MODULE Pair ----
EXTENDS Naturals
VARIABLES pair, other
Init == pair = <<0, 0>> /\\ other = 7
Next == pair' = [pair EXCEPT ![1] = @ + 1] /\\ UNCHANGED other
Small == pair[1] < 2
====
"""


class PageTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        playwright = sync_playwright().start()
        cls.addClassCleanup(playwright.stop)
        cls.browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        cls.addClassCleanup(cls.browser.close)

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def make(self, *words):
        """Runs the program, and returns the page that it names."""
        environment = {
            **os.environ,
            "NOCTURNE_RESULTS": "results",
            "PYTHONPATH": str(ROOT / "Sources/Adapters/python"),
        }
        result = subprocess.run(
            [os.environ["NOCTURNE"], *words],
            cwd=self.folder,
            env=environment,
            capture_output=True,
            text=True,
        )
        found = re.search("^page: (.*)", result.stderr, re.M)
        self.assertTrue(found, result.stdout + result.stderr)
        return self.folder / found[1]

    def make_toy(self, source, *words, replicas=3, formula="G !wrong"):
        (self.folder / "toy.py").write_text(source)
        scenario = f'name: toy\nabout: "{HOSTILE}"\nsystem: toy\nn: {replicas}\nduration: 1 s\nformulas: {{Right: "{formula}"}}\n'
        (self.folder / "toy.yaml").write_text(scenario)
        return self.make(
            "--node", shlex.join([sys.executable, "toy.py"]), *(words or ["replay"]), "toy.yaml"
        )

    def open(self, path, address="", **options):
        """The test fails after an error in the console, or a request for anything but the page."""
        page, faults = self.browser.new_page(**options), []
        page.on("console", lambda message: faults.append(message.text))
        page.on("pageerror", lambda error: faults.append(str(error)))
        page.on(
            "request",
            lambda request: request.url.startswith(path.as_uri()) or faults.append(request.url),
        )
        self.addCleanup(lambda: self.assertEqual(faults, []))
        self.addCleanup(page.close)
        page.goto(path.as_uri() + address)
        return page

    def selected(self, page):
        return int(page.locator(".row.selected .number").inner_text())

    def shown(self, page):
        return int(page.locator("#status").inner_text().split()[0])

    def test_a_stall_opens_where_progress_ended(self):
        source = SLOW.replace("self.limit = 4711", 'ctx.emit("wrong")')
        page = self.open(self.make_toy(source, formula="F crashed"))
        expect(page.locator(".row.selected")).to_contain_text("+wrong")
        expect(page.locator("#answer")).to_contain_text(f"ended at step {self.selected(page)}")

    def test_it_opens_on_the_violation_and_steps_by_keys_clicks_and_address(self):
        path = self.make_toy(SLOW)
        page = self.open(path)
        expect(page.locator(".unmet")).to_contain_text("Right is violated")
        expect(page.locator("#panel")).to_contain_text('limit": 4711')
        last = self.selected(page)
        page.keyboard.press("ArrowUp")
        self.assertEqual(self.selected(page), last - 1)
        self.assertTrue(page.url.endswith(f"#step={last - 1}"))
        page.locator(".row.violating").click()
        self.assertEqual(self.selected(page), last)
        self.assertEqual(self.selected(self.open(path, "#step=5")), 5)
        self.assertEqual(self.selected(self.open(path, "#step=99999")), last)

    def test_a_field_leads_to_the_step_that_last_changed_it(self):
        page = self.open(self.make_toy(SLOW))
        page.locator("#panel p a").click()
        expect(page.locator("#panel h2")).to_contain_text("replica 0")
        page.locator(".tree > div", has_text="limit: 4711").locator("a").click()
        expect(page.locator("#changes tr", has_text="limit").locator("td")).to_have_text(
            ["limit", "5", "4711"]
        )
        page.check("#all")
        expect(page.locator("#panel .tree > div", has_text="limit: 5")).to_have_count(2)

    def test_folds_filters_and_search(self):
        page = self.open(self.make_toy(SLOW))
        everything = self.shown(page)
        # The message arrives before the last ticks of replicas 1 and 2.
        self.assertEqual(everything, 73 + 72 + 72 + 1)
        self.assertLess(page.locator(".row").count(), 8)
        page.check("#past")
        self.assertEqual(self.shown(page), 73 + 72 + 1)
        page.uncheck("#past")
        page.select_option("#node", "replica 1")
        self.assertEqual(self.shown(page), 72 + 1)
        page.select_option("#type", "LIMIT")
        self.assertEqual(self.shown(page), 1)
        page.select_option("#node", "")
        page.select_option("#type", "")
        page.fill("#search", "4711")
        expect(page.locator("#status")).to_contain_text("2 found")
        page.press("#search", "Enter")
        expect(page.locator("#changes")).to_contain_text("4711")
        page.fill("#search", "")
        page.locator(".row.fold").last.click()
        self.assertGreater(page.locator(".row").count(), 15)

    def test_a_step_names_its_action_of_the_module(self):
        for words in (["replay", "--seed", "2"], ["check"], ["hunt", "--runs", "20"]):
            page = self.open(self.make(*words, "signed-vote", "--case", "broken", "--spec"))
            page.fill("#search", "VoteOnce!Vote")
            page.press("#search", "Enter")
            expect(page.locator("#panel")).to_contain_text(
                re.compile("TLA[+] actions.*VoteOnce!Vote")
            )

    def test_every_change_is_listed_as_it_is(self):
        page = self.open(self.make_toy(SUBTLE, replicas=1))
        rows = [
            row.locator("td").all_inner_texts() for row in page.locator("#changes tr").all()[1:]
        ]
        self.assertEqual([row[0] for row in rows], ["long", "big", "call", "order"])
        self.assertIn("changed where this line is cut", rows[0][2])
        self.assertEqual(
            [row[2] for row in rows[1:]], [str(10**40 + 1), '"B.Put(1)"', '{"b": 2, "a": 1}']
        )
        page.locator(".tree summary", has_text="wide").locator("a").click()
        expect(page.locator("#panel h2")).to_contain_text("Step 1")

    def test_both_facts_of_a_conflict_lead_to_their_steps(self):
        source = (
            SUBTLE.replace("Local()", "0")
            .replace("odd-name", "odd")
            .replace('Fact("wrong")', 'Fact("a", "x", "y"), Fact("b", "x")')
        )
        source = source.replace('ctx.emit("wrong")', 'ctx.emit("b", 7)').replace(
            "body): ctx.send", 'body): ctx.emit("a", 7, 1); ctx.send'
        )
        for words in (["replay"], ["check", "--bounds", "timers=0"]):
            page = self.open(
                self.make_toy(
                    source, *words, replicas=1, formula="forall x: G !(a(x: x) & b(x: x))"
                )
            )
            expect(page.locator(".unmet")).to_contain_text("a(x: 7) holds")
            expect(page.locator(".row.violating")).to_have_count(2)

    def test_a_search_links_a_message_to_the_start_that_sent_it(self):
        source = (
            SUBTLE.replace("Local()", "0")
            .replace("odd-name", "odd")
            .replace('ctx.me, "NOTHING"', '1 - ctx.me, "GO"')
        )
        page = self.open(self.make_toy(source, "check", "--bounds", "timers=0", replicas=2))
        sender = re.search("from (replica .)", page.locator("#panel p").first.inner_text())[1]
        page.locator("#panel p a").click()
        expect(page.locator("#panel h2")).to_contain_text(f"Step 0: {sender}")

    def test_hostile_text_runs_nothing(self):
        path = self.make_toy(SLOW)
        page = self.open(path)
        for part in ("ul", "#changes", ".tree"):
            expect(page.locator(f"#panel {part}", has_text="</script><img").first).to_be_visible()
        self.assertEqual(
            page.evaluate("[window.attacked, document.images.length, document.scripts.length]"),
            [None, 0, 2],
        )
        # The policy is the second defence.
        path.write_text(path.read_text().replace("<h1>", "<script>window.attacked=1</script><h1>"))
        changed = self.browser.new_page()
        changed.goto(path.as_uri())
        self.assertIsNone(changed.evaluate("window.attacked"))

    def test_the_states_equal_those_that_the_node_has_printed(self):
        page = self.open(self.make_toy(CHURN, replicas=1))
        pairs = page.evaluate("""steps.slice(1).map((step) => [
            step.log.map((line) => line.slice(1, -1)).join(""),
            oneLine(stateAt(step.node, step.index).value.parts[0].parts.find((part) => part.key === "value"), Infinity)])""")
        self.assertEqual(len(pairs), 400)
        for printed, shown in pairs:
            # An empty set and an empty dict look the same on the page.
            self.assertEqual(
                ast.literal_eval(re.sub(r"set\(\)", "{}", printed)), ast.literal_eval(shown)
            )

    def test_the_state_of_a_module_has_whole_variables(self):
        (self.folder / "Pair.tla").write_text(PAIR)
        (self.folder / "Pair.cfg").write_text("INIT Init\nNEXT Next\nINVARIANT Small\n")
        page = self.open(self.make("spec", "check", "Pair.tla"))
        expect(page.locator(".tree > div")).to_have_text(["#2pair: <<2, 0>>", "#0other: 7"])

    def test_without_scripts_the_verdict_and_a_diagram_remain(self):
        page = self.open(self.make_toy(SLOW), java_script_enabled=False)
        expect(page.locator(".unmet")).to_contain_text("Right is violated")
        expect(page.locator("svg.st")).to_contain_text("LIMIT")

    def test_every_command_has_a_page_that_fits_a_narrow_window(self):
        (self.folder / "history.edn").write_text(HISTORY)
        shutil.copytree(self.folder, self.folder / "other")
        self.assertNotEqual(
            *(self.make("history", "check", name + "history.edn") for name in ("", "other/"))
        )
        (self.folder / "Clock.tla").write_text(CLOCK)
        (self.folder / "Clock.cfg").write_text("SPECIFICATION Spec\nPROPERTY Returns\n")
        quick = SLOW.replace("72", "3")
        commands = [
            (lambda: self.make("replay", "noc-quorum-fork"), ".row.violating"),
            (lambda: self.make_toy(quick, "run"), ".row.violating"),
            (lambda: self.make_toy(quick, "run", formula="F G !wrong"), ".row.selected"),
            (lambda: self.make_toy(quick, "shrink", "--out", "small.yaml"), ".row.violating"),
            (lambda: self.make_toy(quick, "hunt", "--runs", "1"), ".row.violating"),
            (
                lambda: self.make_toy(quick, "check", "--bounds", "timers=3", replicas=2),
                ".row.violating",
            ),
            (lambda: self.make("spec", "check", "Clock.tla"), ".row.loop"),
            (lambda: self.make("history", "check", "history.edn"), ".row.violating"),
        ]
        for number, (make, marked) in enumerate(commands):
            with self.subTest(number):
                page = self.open(make(), viewport={"width": 400, "height": 800})
                expect(page.locator(marked).first).to_be_visible()
                self.assertLessEqual(page.evaluate("document.documentElement.scrollWidth"), 400)
                page.check("#all")
                page.check("#past")
