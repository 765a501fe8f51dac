"""Twins by time, altered builds and `--disks`, with small programs in Python."""

import json
import os
import random
import re
import shlex
import sys

import test_verdicts
from support import count

BEACON = """
    def on_start(self, ctx):
        self.name, self.tick = ctx.choose(1 << 30), 0
        print(f"is {self.name}")
        ctx.set_timer("tick", 50 * MS)
    @timer("tick")
    def on_tick(self, ctx, key):
        ctx.send(ctx.others, "TICK", [self.name, self.tick])
        self.tick += 1
        if self.tick < 6: ctx.set_timer("tick", 100 * MS)
    @message("TICK")
    def on_message(self, ctx, sender, body): print(f"hears {body[0]} {body[1]}")
"""

# A server works only after a client's request, and the client makes JOINS of them to each.
JOINING = """
import asyncio, os, socket, sys
from nocturne import *

async def main(node):
    if "JOINS" in os.environ:
        for server in [*range(node.n)] * int(os.environ["JOINS"]):
            (await asyncio.open_connection(*address(server, 80)))[1].close()
        return
    print("runs", socket.gethostname(), sys.argv[1:], os.getenv("A"), os.getenv("B"), flush=True)
    joined = asyncio.Event()
    await asyncio.start_server(lambda *_: joined.set(), port=80)
    loop = asyncio.get_running_loop()
    udp, _ = await loop.create_datagram_endpoint(asyncio.DatagramProtocol, ("0.0.0.0", 81))
    assert os.getenv("MODE") != "early"
    if os.getenv("MODE") != "greets": await joined.wait()
    for peer in node.others: udp.sendto(b"vote", address(peer, 81))
    await joined.wait()
    node.emit("decided", int(os.getenv("VALUE", 1)))
    await asyncio.sleep(0.1)
    assert os.getenv("MODE") != "late"
    while True: await asyncio.sleep(0.0001 if os.getenv("MODE") == "polls" else 10)

serve(main, "n", files=True, facts=[Fact("decided", "value")])
"""
SCENARIO = """name: n
system: n
duration: 2 s
links: {default: {delay: {uniform: [1 ms, 5 ms]}}}
roles:
  node: {count: 4, args: ["{index}"], environment: {A: a, B: b}}
  app: {client: true, environment: {JOINS: "1"}}
formulas: {One: "G (count v: decided(value: v) <= 1)"}
"""
TWIN = "--set=byzantine=[{nodes: replica 0, behaviours: [twins]}]"
HONEST = ("--set=roles.node.count=3", "--set=roles.attacker.byzantine=true")
ALTERED = (*HONEST, "--role=attacker=" + shlex.join([sys.executable, "-B", "n.py"]))


class PartitionTests(test_verdicts.NodeTest):
    def test_a_copy_hears_exactly_its_side(self):
        for seed in range(count(20, quick=4)):
            with self.subTest(seed):
                self.compare(random.Random(seed), is_reliable=seed % 2 == 1)

    def compare(self, dice, is_reliable):
        twins = dice.sample(range(4), 2)
        copies = [f"replica {each}" for each in range(4)] + [f"twin {each}" for each in twins]
        partitions = []
        for _ in range(2):
            named, first = dice.sample(copies, dice.randint(3, 6)), dice.randrange(5)
            cut = dice.randrange(1, len(named))
            ticks = range(first, first + dice.randint(1, 2))
            partitions.append((ticks, [named[:cut], named[cut:]]))
        fields = {
            "n": 4,
            "unsafe": True,
            "duration": "1 s",
            "assumes": {"links": "reliable" if is_reliable else "fair-lossy"},
            "links": {"default": {"delay": "1 ms"}},
            "byzantine": [{"nodes": each, "behaviours": ["twins"]} for each in twins],
            "partitions": [
                {"from": f"{ticks.start}00 ms", "until": f"{ticks.stop}00 ms", "sides": sides}
                for ticks, sides in partitions
            ],
        }
        self.write(BEACON, "".join(f"{key}: {json.dumps(each)}\n" for key, each in fields.items()))
        log = self.printed(0, *self.words("replay", "n.yaml", "--trace", "log"))
        log = re.sub(r"replica (\d)′", r"twin \1 ", log)
        names = {name: copy for copy, name in re.findall(r"(\w+ \d) +is (\d+)", log)}
        heard = re.findall(r"(\w+ \d) +hears (\d+) (\d)", log)

        def side(copy, sides):
            for name in (copy, copy.replace("twin", "replica")):
                for index, each in enumerate(sides):
                    if name in each:
                        return index

        def arrives(sender, receiver, tick):
            is_cut = any(
                tick in ticks and {side(sender, sides), side(receiver, sides)} == {0, 1}
                for ticks, sides in partitions
            )
            is_held = is_reliable and not {int(sender[-1]), int(receiver[-1])} & {*twins}
            return sender[-1] != receiver[-1] and (not is_cut or is_held)

        all_messages = [(a, b, tick) for a in copies for b in copies for tick in range(6)]
        self.assertEqual(
            sorted((names[name], receiver, int(tick)) for receiver, name, tick in heard),
            sorted(each for each in all_messages if arrives(*each)),
        )

    def test_both_engines_know_who_is_byzantine(self):
        exact = "G (byzantine(node: 1) & count i: byzantine(node: i) = 1)"
        node = '    def on_start(self, ctx): ctx.emit("chose", int(ctx.me == 1))\n'
        fields = f"""
            n: 4
            formulas: {{Exact: "{exact}", Ignored: "G !chose(value: 1)"}}
            check: {{timers: 0}}
            """
        self.write(node, fields)
        for command, setting in [
            ("run", "byzantine=[{nodes: %d, behaviours: []}]"),
            ("run", "byzantine=[{nodes: %d, behaviours: [twins]}]"),
            ("check", "byzantine=[{nodes: %d, behaviours: []}]"),
            ("check", "check.byzantine={nodes: %d}"),
        ]:
            # A search with an adversary that forges nothing is no proof.
            self.text(2 if "check." in setting else 0, command, "n.yaml", "--set", setting % 1)
            text = self.text(1, command, "n.yaml", "--set", setting % 2)
            self.assertIn("verdict: Exact violated", text)

    def test_a_name_is_no_node(self):
        node = '    def on_start(self, ctx): ctx.emit("chose", "node1")\n'
        self.write(
            node, 'n: 1\nformulas: {P: "forall v: G (byzantine(node: v) -> !chose(value: v))"}'
        )
        self.assertIn("uses it as a number", self.text(65, "run", "n.yaml"))


class ProgramTests(test_verdicts.NodeTest):
    def setUp(self):
        super().setUp()
        (self.folder / "n.py").write_text(JOINING)
        (self.folder / "n.yaml").write_text(SCENARIO)

    def log(self, *words):
        return self.text(0, "replay", "n.yaml", "--trace", "log", *words)

    def test_a_twin_that_misses_its_set_up_has_no_effect(self):
        for mode in ("waits", "greets"):
            words = ("run", "n.yaml", TWIN, f"--set=roles.node.environment.MODE={mode}")
            text = self.unchecked("the twin of replica 0 never took part", *words)
            self.assertIn("twin had an effect 0 of 1 times", text)
            text = self.text(0, *words, "--set=roles.app.environment.JOINS=8")
            self.assertIn("twin had an effect 1 of 1 times", text)

    def test_a_hunt_whose_twins_miss_their_set_up_is_inconclusive(self):
        self.unchecked("no twin ever took part", "hunt", "n.yaml", "--strategy=twins", "--runs=6")

    def test_an_altered_build_takes_the_next_place(self):
        log = self.log(*HONEST, "--set=roles.attacker.environment={B: own}")
        self.assertRegex(log, r"replica 3 +runs node3 \['3'\] a own")
        first = SCENARIO.replace("roles:", "roles:\n  attacker: {byzantine: true}")
        (self.folder / "n.yaml").write_text(first)
        log = self.log(*ALTERED)
        self.assertRegex(log, r"(?s)replica 0 +runs node0 \['0'\].*replica 3 +runs node3")

    def test_its_facts_and_panics_are_no_failure(self):
        own = "--set=roles.attacker.environment={VALUE: '2', MODE: %s}"
        text = self.text(0, "run", "n.yaml", *ALTERED, own % "late")
        self.assertIn("the attack after the panic of replica 3: AssertionError", text)
        self.unchecked(
            "build of replica 3 never attacked", "run", "n.yaml", *ALTERED, own % "early"
        )
        correct = (ALTERED[0], own % "late")
        self.assertIn("One violated", self.text(1, "run", "n.yaml", *correct))

    def test_mistakes_are_refused(self):
        tamper = "--set=byzantine=[{nodes: 0, behaviours: [tamper]}]"
        role = "--role=node=" + shlex.join([sys.executable, "n.py"])
        for message, *words in [
            ("2 replicas are Byzantine", *ALTERED, TWIN),
            ("'attacker' has no program", *HONEST, role),
            ("in a client", "--set=roles.app.byzantine=true"),
            ("cannot look into a program's streams", tamper),
            ("No such file", "--disks=none"),
        ]:
            self.assertIn(message, self.text(65, "run", "n.yaml", *words))

    def test_an_attacker_that_is_a_correct_node_is_refused(self):
        for words in [
            (),
            ("--set=roles.attacker.environment={B: b, A: a}", "--set=roles.attacker.restart=1 s"),
            ("--set=roles.attacker.args=['{index}']",),
            ("--role=attacker=" + shlex.join([sys.executable, "n.py"]),),
        ]:
            text = self.text(65, "run", "n.yaml", *HONEST, *words)
            self.assertIn("has the program and the settings of 'node'", text)
        for own in ("args=[evil]", "environment={B: evil}", "files={evil: x}"):
            self.text(0, "run", "n.yaml", *HONEST, f"--set=roles.attacker.{own}")

    def test_a_hunt_lists_only_what_it_has_tried(self):
        report = self.json(0, "hunt", "n.yaml", "--runs", "4")
        self.assertLessEqual({"mutations", "forgeries"}, {*report["skipped"]})
        self.assertRegex(self.text(0, "hunt", "n.yaml", "--runs", "4"), "never tried: .*mutate")

    def test_polling_takes_one_step_a_millisecond(self):
        words = ("--set=roles.node.environment.MODE=polls", "--set=roles.node.count=1", "--each")
        events = self.json(0, "run", "n.yaml", *words)["cases"][0]["each"][0]["events"]
        self.assertIn(events, range(1_800, 2_000))

    def tree(self, name):
        root = self.folder / name
        return {
            str(each.relative_to(root)): each.is_dir() or each.read_bytes()
            for each in root.rglob("*")
        }

    def make_disks(self):
        dice = random.Random(1)
        for host in ("node0", "node1", "node2", "node3"):
            for path in ("key", "node/data/ä b", "etc/empty"):
                file = self.folder / "disks" / host / path
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(b"" if "empty" in path else dice.randbytes(5_000))
            (self.folder / "disks" / host / "var/void").mkdir(parents=True)

    def test_disks_are_the_inverse_of_files(self):
        self.make_disks()
        self.text(0, "replay", "n.yaml", "--disks=disks", "--files=once", *ALTERED)
        self.assertLessEqual(self.tree("disks").items(), self.tree("once").items())
        self.assertNotIn("app0/key", self.tree("once"))
        self.text(0, "replay", "n.yaml", "--disks=once", "--files=twice")
        self.assertEqual(self.tree("twice"), self.tree("once"))
        own = "--set=roles.node.files={/key: short}"
        self.text(0, "replay", "n.yaml", "--disks=disks", "--files=replaced", own)
        self.assertEqual(self.tree("replaced")["node0/key"], b"short")

    def test_a_saved_failure_notices_another_folder(self):
        self.make_disks()
        fails = "--set=formulas.One=G !decided"
        self.text(
            0, "shrink", "n.yaml", "--seed=1", "--disks=disks", fails, "--out=s.yaml", "--budget=3"
        )
        (self.folder / "disks").rename(self.folder / "moved")
        (self.folder / "moved/node0/tmp").mkdir()
        self.text(0, "run", "s.yaml", "--disks=moved")
        self.assertIn("saved with the folder 'disks'", self.text(65, "run", "s.yaml"))
        (self.folder / "moved/node0/etc/empty").write_text("x")
        self.assertIn("other files", self.text(65, "run", "s.yaml", "--disks=moved"))
        self.text(0, "run", "s.yaml", "--disks=moved", "--set=disks=off")

    def test_a_result_notices_another_folder(self):
        self.make_disks()
        self.text(0, "run", "n.yaml", "--disks=disks", "--out=r")
        self.text(0, "replay", "r/n/main/default/1", "--disks=disks")
        self.assertIn("other '--disks'", self.text(65, "replay", "r/n/main/default/1"))

    def test_a_wrong_folder_is_refused(self):
        self.make_disks()
        five = "--set=roles.node.count=5"
        self.assertIn("no folder 'node4'", self.text(65, "run", "n.yaml", "--disks=disks", five))
        (self.folder / "disks/node4").mkdir()
        self.assertIn("'node4', but no node", self.text(65, "run", "n.yaml", "--disks=disks"))

    def test_hard_links_stay_names_of_one_file_on_their_node(self):
        self.make_disks()
        disks = self.folder / "disks"
        for name in ("node0/etc/second", "node0/third", "node1/other"):
            os.link(disks / "node0/key", disks / name)
        own = "--set=roles.node.files={/etc/second: changed, /key: changed}"
        self.text(0, "replay", "n.yaml", "--disks=disks", "--files=copy", own)
        self.assertEqual(self.tree("copy")["node0/third"], b"changed")
        self.assertEqual(self.tree("copy")["node1/other"], (disks / "node0/key").read_bytes())
        self.text(0, "run", "n.yaml", "--disks=disks", "--out=r")
        for name, code in (("node1/other", 0), ("node0/third", 1)):
            (disks / name).unlink()
            (disks / name).write_bytes((disks / "node0/key").read_bytes())
            self.text(code, "replay", "r/n/main/default/1", "--disks=disks")

    def test_no_symbolic_link_in_the_disks_is_followed(self):
        self.make_disks()
        (self.folder / "private").mkdir()
        (self.folder / "private/token").write_text("secret")
        (self.folder / "disks/node3").rename(self.folder / "node3")
        for place, target in [
            ("node0/config", "../../private/token"),
            ("node0/etc/.hidden", self.folder / "private"),
            ("node1/loop", ".."),
            ("node1/broken", "none"),
            ("node3", "../node3"),
            ("node3", "none"),
        ]:
            (link := self.folder / "disks" / place).symlink_to(target)
            text = self.text(65, "replay", "n.yaml", "--disks=disks", "--files=copy")
            self.assertIn(f"'disks/{place}': it is a symbolic link", text)
            self.assertFalse((self.folder / "copy").exists())
            link.unlink()
