"""What a release has stored opens in this version. Each release has a sample in Fixtures/Stored."""

import json
import random
import re
import shlex
import shutil
import sys

from support import IS_FULL, ROOT, count, marked, run
from test_end_to_end import PROGRAM, ProgramTest

SAMPLES = ROOT / "Tests/Fixtures/Stored"
CASE = "results-run/counter/main/default/1-4"
TWO_CALLERS = """
        if {}:
            self.put()
        else:
            self.put()

    def put(self):
        self.check()

    def check(self):
"""
ALWAYS_PANICS = f"""
from nocturne import Fact, Node, Property, serve

class Replica(Node):
    def on_start(self, ctx):{TWO_CALLERS.format("ctx.n == 2")}
        assert False

serve(Replica, "panic", fault_model="crash", assumes={{"replicas": {{"recovers": False}}}},
      facts=[Fact("bad")], properties=[Property("Safe", "G !bad")])
"""


def python(name):
    return "--node", shlex.join([sys.executable, f"{name}.py"]), "--jobs", "1"


def differences(old, new, path=""):
    """The places at which a document has lost or changed a value. It may have gained keys."""
    if isinstance(old, dict) and isinstance(new, dict):
        pairs = [(key, old[key], new.get(key, "missing")) for key in old]
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        pairs = [(index, *each) for index, each in enumerate(zip(old, new))]
    else:
        return [] if old == new else [path]
    return [place for key, *values in pairs for place in differences(*values, f"{path}/{key}")]


class Release:
    def setUp(self):
        super().setUp()
        shutil.unpack_archive(SAMPLES / f"{self.version}.tar.gz", self.folder)
        # The quick form tries fewer seeds.
        for path in [] if IS_FULL else self.folder.glob("known-*/*"):
            path.write_text(marked(path.read_text().replace("known: true", "known: false"), True))

    def nocturne(self, code, *words):
        return self.expect(code, PROGRAM, *words, NOCTURNE_RESULTS=None)

    @property
    def is_current(self):
        return run([PROGRAM, "version"]).stdout.split()[1] == self.version

    def report(self, *folders):
        return json.loads(run([PROGRAM, "report", *folders, "--json"], cwd=self.folder).stdout)

    def contents(self, folder):
        paths = (self.folder / folder).rglob("*")
        return {path: path.read_bytes() for path in paths if path.is_file()}

    def edit(self, folder, pattern, replacement):
        (path,) = (self.folder / folder).iterdir()
        text, changes = re.subn(pattern, replacement, path.read_text())
        self.assertEqual(changes, 1)
        path.write_text(text)

    def test_a_report_has_the_figures_that_the_release_printed(self):
        for folder in "results-run", "results-trace", "results-hunt", "stopped-hunt":
            (path,) = (self.folder / folder).rglob("result.json")
            old, new = json.loads(path.read_text()), self.report(folder)
            if "reducedRuns" in old:
                old["safetyRuns"] = old.pop("reducedRuns")
            if self.is_current:
                self.assertEqual(differences(old, new), ["/command"], folder)
                continue
            self.assertEqual(differences(old, new), ["/command", "/version"], folder)
            notes = [each for each in new.get("notes", []) if self.version in each]
            self.assertEqual(len(notes), 1, folder)

    def test_results_are_listed_shown_compared_and_replayed(self):
        self.assertRegex(self.nocturne(0, "results", "list", "--out", "results-run"), "1-4 yes")
        self.assertIn("PASSED", self.nocturne(0, "results", "show", CASE))
        self.assertIn(
            "Agreement", self.nocturne(0, "report", "results-check", "--format", "markdown")
        )
        self.assertIn("PASSED", self.nocturne(0, "replay", "results-trace/vote/main/default/1"))
        self.nocturne(0, "report", "results-run")
        self.assertIn(self.version, (self.folder / "report.html").read_text())
        self.nocturne(0, "run", "counter.yaml", "--out", "today")
        old, new = (self.report("today", "--compare", each) for each in ("results-run", "today"))
        self.assertEqual(old, new)
        ratios = {row["figure"]: row["ratioMilli"] for row in old["rows"]}
        self.assertEqual(ratios, {"p50": 1000, "p99": 1000, "throughput": 1000})
        self.nocturne(0, "run", "counter.yaml", "--out", "results-run")

    def test_saved_failures_still_fail(self):
        for name in "checked-fork.yaml", "shrunk-fork.yaml":
            self.assertIn("Agreement is violated", self.nocturne(0, "run", name))
        self.assertIn("Agreement is violated", self.nocturne(1, "run", "bugs-swift", "--out", "r"))
        (record,) = (self.folder / "r").rglob("record.bin")
        self.assertIn("Agreement is violated", self.nocturne(1, "replay", str(record.parent)))
        text = self.nocturne(1, "run", "bugs-python", *python("election"))
        self.assertIn("OneLeader is violated", text)

    def test_known_bugs_stay_known(self):
        for folder, name in ("", "election"), ("-panic", "panic"), ("-stall", "stall"):
            folder = "known-python" + folder
            self.assertIn("1 known", self.nocturne(0, "run", folder, *python(name)))
            hunt = "hunt", f"{name}.yaml", "--runs", "40", "--budget", "1", "--bugs", folder
            answer = json.loads(
                run([PROGRAM, *hunt, "--json", *python(name)], cwd=self.folder).stdout
            )
            self.assertEqual(answer["violations"][0]["status"], "known", folder)

    def test_a_known_panic_in_go_stays_known(self):
        self.expect(0, PROGRAM, "build", ".", "--out", "../node", cwd=self.folder / "go")
        self.assertIn("1 known", self.nocturne(0, "run", "known-go-panic", "--node", "./node"))
        self.edit("known-go-panic", "main.run", "main.other")
        self.nocturne(1, "run", "known-go-panic", "--node", "./node")

    def test_a_known_panic_does_not_excuse_another_statement(self):
        self.edit("known-python-panic", "assert not self.seen", "assert self.other")
        self.nocturne(1, "run", "known-python-panic", *python("panic"))

    def test_a_ledger_and_a_history_open(self):
        self.assertIn("PASS", self.nocturne(0, "audit", "ledger"))
        self.assertIn("NOT linearizable", self.nocturne(1, "history", "check", "history.edn"))

    def test_work_that_cannot_continue_names_its_version_and_stays(self):
        if self.is_current:
            # Only the very executable that made the shards can merge them.
            for folder in "shards-run", "shards-hunt", "stopped-hunt":
                self.assertEqual(self.report(folder)["exit"], 2)
            return
        hunt = "hunt", "vote.yaml", "--runs"
        for folder, *words in [
            ("shards-run", "merge", "shards-run", "--out", "shards-run"),
            ("shards-run", "run", "vote.yaml", "--shard", "1/2", "--out", "shards-run"),
            ("shards-hunt", "merge", "shards-hunt"),
            ("shards-hunt", *hunt, "8", "--shard", "1/2", "--out", "shards-hunt"),
            ("stopped-hunt", *hunt, "3000", "--out", "stopped-hunt"),
            ("stopped-hunt", *hunt, "3000", "--shard", "1/100", "--out", "stopped-hunt"),
            ("saved-search", "check", "two-phase-commit", "--resume", "saved-search"),
        ]:
            before = self.contents(folder)
            self.assertIn(f"only Nocturne {self.version} can", self.nocturne(65, *words))
            self.assertEqual(self.contents(folder), before)
            if folder != "saved-search":
                self.assertEqual(self.report(folder)["exit"], 2)

    def test_a_changed_plan_is_damaged(self):
        name = "results-run/counter/1-4.plan.bin"
        whole = (self.folder / name).read_bytes()
        for changed in whole[:-1], whole.replace(b"commands: 3", b"commands: 4"):
            (self.folder / name).write_bytes(changed)
            self.assertIn("is damaged", self.nocturne(65, "report", name, "--json"))
            self.assertEqual(self.report("results-run")["exit"], 2)

    def test_a_changed_file_is_damaged_and_stays(self):
        draw = random.Random(1)
        self.nocturne(0, "run", "counter.yaml", "--out", "today")
        folders = [CASE, CASE.replace("results-run", "today")]
        for _ in range(count(full=60, quick=8)):
            folder = draw.choice(folders)
            path = draw.choice(sorted((self.folder / folder).iterdir()))
            whole = path.read_bytes()
            place = draw.randrange(len(whole))
            changed = whole[:place] + draw.choice(
                [b"", bytes([whole[place] ^ 1]) + whole[place + 1 :]]
            )
            path.write_bytes(changed)
            for command in ["report", "--json"], ["replay"], ["results", "show"]:
                self.assertIn("is damaged", self.nocturne(65, *command, folder))
            beside = [self.report(folder, each) for each in ("results-trace", "results-hunt")]
            self.assertEqual([each["exit"] for each in beside], [2, 1])
            self.assertIn(folder, [each["path"] for each in beside[0]["results"]])
            self.assertEqual(path.read_bytes(), changed)
            path.write_bytes(whole)


class FirstRelease(Release, ProgramTest):
    version = "0.1.0"

    def test_a_known_panic_covers_each_caller_that_the_release_did_not_record(self):
        path = self.folder / "panic.py"
        calls = "\n    def on_put(self, ctx, sender, body):\n" + TWO_CALLERS.format("ctx.me == 1")
        path.write_text(re.sub(r"\n    def on_put.*\n", calls, path.read_text()))
        line = path.read_text().splitlines().index("        assert not self.seen") + 1
        old = f"panic.py:{line} from panic.py: self.check()"
        self.edit("known-python-panic", "panic.py: assert not self.seen", old)
        self.assertIn("1 known", self.nocturne(0, "run", "known-python-panic", *python("panic")))
        # The file's own seed reaches only one caller.
        self.edit("known-python-panic", r"(furtherSeeds: 5\s+)?known:", "furtherSeeds: 0\n  known:")
        hunt = "hunt", "panic.yaml", "--runs", "60", "--bugs", "known-python-panic"
        self.assertIn("1 known", self.nocturne(0, *hunt, *python("panic")))

    def test_runs_with_a_known_panic_are_no_evidence_whatever_the_caller(self):
        (self.folder / "always.py").write_text(ALWAYS_PANICS)
        line = ALWAYS_PANICS.splitlines().index("        assert False") + 1
        old = f"AssertionError (always.py:{line} from always.py: self.check())"
        self.edit("known-python-panic", r'panic: ".*"\n.*', f'panic: "{old}"')
        self.edit("known-python-panic", "n: 3", "n: 2")
        hunt = "hunt", "panic.yaml", "--runs", "4", "--bugs", "known-python-panic"
        for size in "n=2", "n=3":
            self.nocturne(2, *hunt, "--set", size, *python("always"))

    def test_a_known_stall_needs_no_comment(self):
        self.edit("known-python-stall", r"^(#.*\n)+", "")
        self.assertIn("1 known", self.nocturne(0, "run", "known-python-stall", *python("stall")))


class SecondRelease(Release, ProgramTest):
    version = "0.2.0"

    def test_the_ledger_of_an_application_opens(self):
        shutil.unpack_archive(SAMPLES / "application-ledger-0.2.0.tar.gz", self.folder)
        self.assertIn("state: 88e823b4b64a7ba4", self.nocturne(0, "audit", "application-ledger"))

    def test_a_panic_that_an_older_python_has_saved_stays_known(self):
        self.edit("known-python-panic", "Replica.on_put", "on_put")
        self.assertIn("1 known", self.nocturne(0, "run", "known-python-panic", *python("panic")))
        self.edit("known-python-panic", "known: true", "version: 0.3.0\n  known: true")
        self.assertIn("1 known", self.nocturne(0, "run", "known-python-panic", *python("panic")))
        self.edit("known-python-panic", "on_put", "Other.on_put")
        self.nocturne(1, "run", "known-python-panic", *python("panic"))

    def test_a_panic_without_its_class_does_not_excuse_an_equal_one_in_another_class(self):
        path = self.folder / "panic.py"
        other = "class Other:\n    def on_put(self):\n        assert not self.seen\n\n\nclass "
        path.write_text(path.read_text().replace("class ", other))
        self.edit("known-python-panic", "Replica.on_put", "on_put")
        self.nocturne(1, "run", "known-python-panic", *python("panic"))
        self.edit("known-python-panic", r"panic: (A.*)\)", r'panic: "\1 #2)"')
        self.assertIn("1 known", self.nocturne(0, "run", "known-python-panic", *python("panic")))

    def test_a_panic_that_names_a_part_of_its_statement_stays_known(self):
        path = self.folder / "panic.py"
        path.write_text(path.read_text().replace("not self.seen", "(\n not self.seen\n)"))
        for old, new in ("assert not", "not"), ("not self.seen", "assert ( not self.seen )"):
            self.edit("known-python-panic", old, new)
            text = self.nocturne(0, "run", "known-python-panic", *python("panic"))
            self.assertIn("1 known", text)

    def test_a_known_violation_does_not_excuse_a_stall(self):
        path = self.folder / "stall.py"
        text = path.read_text().replace('"F done"', '"F done && G !wrong"')
        path.write_text(text.replace('Fact("done")', 'Fact("done"), Fact("wrong")'))
        self.assertIn("1 known", self.nocturne(0, "run", "known-python-stall", *python("stall")))
        self.edit("known-python-stall", "verdict: presumably-violated, ", "")
        self.edit("known-python-stall", r"^(#.*\n)+", "")
        self.nocturne(1, "run", "known-python-stall", *python("stall"))

    def test_each_release_has_a_sample(self):
        released = re.findall(
            r"^## ([\d.]+) ", (ROOT / ".github/CHANGELOG.md").read_text(), re.MULTILINE
        )
        tested = [each.version for each in Release.__subclasses__()]
        self.assertEqual(sorted(released), sorted(tested))


class ThirdRelease(Release, ProgramTest):
    version = "0.3.0"

    def test_the_ledger_of_an_application_opens(self):
        self.assertIn("state: bfa40c25095f7cfd", self.nocturne(0, "audit", "application-ledger"))
