"""A program's top levels get the settings of each node's role, and never those of the shell."""

import re

import test_verdicts

PROGRAM = """
import argparse, asyncio, os, socket, sys
SEEN = ABOUT = ""
{early}
from nocturne import sandbox, serve
{late}

async def main(node):
    print(socket.gethostname(), "sees", SEEN, os.getenv("SYNC"), sys.argv[1:])
    await asyncio.sleep(10)

serve(main, "n", fault_model="crash", about=ABOUT)
"""
SCENARIO = """name: n
system: n
duration: 1 s
roles:
  lazy: {count: 2, args: [--sync=no], environment: {SYNC: "no-{index}"}}
  plain: {count: 1}
"""
READING = "SEEN = os.getenv('SYNC', 'yes')"
EXPECTED = {"lazy0": "no-0", "lazy1": "no-1", "plain0": "yes"}


class TopLevelTests(test_verdicts.NodeTest):
    def answer(self, code, *words, verb="replay", early="", late="", **shell):
        (self.folder / "n.py").write_text(PROGRAM.format(early=early, late=late))
        (self.folder / "settings.py").write_text("import os\n" + READING)
        (self.folder / "n.yaml").write_text(SCENARIO)
        trace = ["--trace=log"] if verb == "replay" else []
        return self.expect(code, *self.words(verb, "n.yaml", *trace, *words), **shell)

    def seen(self, *words, **options):
        return dict(re.findall(r"(\w+) sees (\S+)", self.answer(0, *words, **options)))

    def test_each_way_to_read_a_variable_gets_that_of_the_role(self):
        for reading in [
            "os.environ['SYNC'] if 'SYNC' in os.environ else 'yes'",
            "os.environb.get(b'SYNC', b'yes').decode()",
            "dict(os.environ).get('SYNC', 'yes')",
            "os.path.expandvars('$SYNC').replace('$SYNC', 'yes')",
        ]:
            self.assertEqual(self.seen(late="SEEN = " + reading), EXPECTED)

    def test_the_place_of_the_reading_does_not_matter(self):
        for place, source in [
            ("n.py:4", {"early": READING}),
            ("n.py:6", {"late": READING}),
            ("settings.py:2", {"early": "from settings import SEEN"}),
            ("settings.py:2", {"late": "from settings import SEEN"}),
            ("settings.py:2", {"late": "sandbox('settings'); from settings import SEEN"}),
        ]:
            self.assertEqual(self.seen(**source), EXPECTED)
            text = self.answer(65, **source, SYNC="shell")
            self.assertIn(f"your shell's variable SYNC, which {place} reads", text)

    def test_a_role_goes_before_the_shell(self):
        found = self.seen("--set=roles.plain.environment.SYNC=own", late=READING, SYNC="shell")
        self.assertEqual(found, {**EXPECTED, "plain0": "own"})
        found = self.seen(late="SEEN = os.path.expanduser('~'); os.getenv('PATH')", HOME="/x")
        self.assertEqual({*found.values()}, {"/node"})

    def test_the_arguments_are_those_of_the_role(self):
        parse = (
            "p = argparse.ArgumentParser(); p.add_argument('--sync'); SEEN = p.parse_args().sync"
        )
        for where in ("early", "late"):
            text = self.answer(0, **{where: parse})
            self.assertIn("lazy1 sees no no-1 ['--sync=no']", text)
            self.assertIn("plain0 sees None None []", text)

    def test_such_runs_repeat_with_crashes(self):
        crash = "--set=crashes=[{node: replica 0, at: 100 ms, restart: 200 ms}]"
        late = READING + "; print(SEEN, file=sys.stderr)"
        self.answer(0, crash, "--seeds=1..4", "--verify", "--jobs=1", verb="run", late=late)

    def test_a_setting_leads_to_no_real_file(self):
        (self.folder / "no-0").write_text("secret")
        for use in ("SEEN = open(SEEN).read()", "open(SEEN, 'w')", "os.system('rm ' + SEEN)"):
            late = f"{READING}\ntry:\n    if SEEN == 'no-0': {use}\nexcept Exception: pass"
            text = self.answer(65, late=late)
            self.assertIn("at a top level that has read a role's setting", text)
            self.assertNotIn("secret", text)
            self.assertEqual((self.folder / "no-0").read_text(), "secret")
        self.assertEqual(self.seen(late="open('no-0').close(); " + READING), EXPECTED)

    def test_what_cannot_use_a_setting_is_refused(self):
        for late, message in [
            ("ABOUT = os.getenv('SYNC', '')", "arguments of `serve` that depend on a variable"),
            ("int(os.getenv('SYNC', 0))", "fails with the node's variables and 'args': ValueError"),
            ("os.environ['SYNC']", "KeyError: 'SYNC'"),
        ]:
            self.assertIn(message, self.answer(65, late=late))
