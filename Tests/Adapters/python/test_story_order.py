"""The story of a random failing run agrees with the trace of that run."""

import json
import os
import random
import re

import test_saving

# A flood along random edges. Each fact names its node's life, so that it stands once in a run.
FLOOD = """
    def on_start(self, ctx):
        self.life = len(ctx.durable("disk"))
        self.seen = []
        ctx.write("disk", 0)
        if ctx.me == 0: ctx.send(ctx.others, "M", 0)
    @message("M")
    def on_m(self, ctx, sender, hop):
        if hop in self.seen: return
        self.seen.append(hop)
        ctx.emit("chose", 100 * (self.life + 1) + hop)
        if hop < {last}: ctx.send({edges}[hop][ctx.me], "M", hop + 1)
        elif {condition}: ctx.emit("bad")
"""
CONDITIONS = [
    "self.life > 0 and len(self.seen) > 1",
    "self.seen != sorted(self.seen)",
    "self.life > 0 and self.seen != sorted(self.seen)",
]


def rows(answer):
    """The sentences of the story, each with its nodes."""
    story = re.search(r"^The run .*\n((?:  .*\n)+)", answer, re.MULTILINE)[1]
    lines = re.sub(r"^  hop \d+", "", re.sub(r"\n {11,}(?=[^r ])", " ", story), flags=re.MULTILINE)
    for sentence in re.split(r"\n|; ", lines):
        if subject := re.match(r" *((?:r\d, )*r\d) ", sentence):
            yield re.findall(r"\d", subject[1]), sentence


def steps_in_story(answer, trace):
    """The steps that the story names by a fact, a crash or a restart, with their places."""
    places = {}
    faults = [event for event in trace if event["action"] == "crash"]
    for row, (nodes, sentence) in enumerate(rows(answer)):
        for found in re.finditer(r"chose\(value (\d+)\)|crashes", sentence):
            for node in nodes:
                own = [
                    event["step"]
                    for event in (trace if found[1] else faults)
                    if event["node"] == f"replica {node}" and event["step"] not in places
                    if not found[1] or f"+chose(value: {found[1]})" in event["facts"]
                ]
                # A crash that the story leaves out comes after all that it tells of this node.
                places[own[0]] = (row, found.start())
    return places


class StoryOrderTests(test_saving.SmallSystemTest):
    def hunted(self, seed):
        """Returns the answer of a hunt, and the trace of its shrunk run."""
        draw = random.Random(seed)
        last = draw.randint(2, 3)
        edges = [[draw.sample(range(4), 3) for _ in range(4)] for _ in range(last)]
        code = FLOOD.format(edges=edges, last=last, condition=CONDITIONS[seed % len(CONDITIONS)])
        self.write(code, "n: 4\nduration: 200 ms\nlinks: {default: {delay: 5 ms}}")
        program = [test_saving.PROGRAM, "--node", "python3 n.py"]
        answer = self.printed(1, *program, "hunt", "n.yaml", "--fail-fast", "1", "--jobs", "1")
        saved = re.search(r"^replay: .* (\S+\.yaml)", answer, re.MULTILINE)[1]
        lines = self.printed(0, *program, "replay", saved, "--trace", "jsonl").splitlines()
        return answer, [json.loads(line) for line in lines if line.startswith("{")]

    def test_rows_follow_causes_and_crashes_and_each_need_is_in_the_run(self):
        for seed in range(24 if os.environ.get("NOCTURNE_FULL") else 3):
            answer, trace = self.hunted(seed)
            with self.subTest(seed=seed, answer=answer):
                self.check_order(steps_in_story(answer, trace), trace)
                self.check_summary(" ".join(answer.split()), trace)

    def check_order(self, places, trace):
        self.assertGreaterEqual(len(places), 2, "an order needs two steps")
        pasts = {0: set()}
        for event in trace:
            direct = {event.get("origin", 0), event.get("previous", 0)}
            pasts[event["step"]] = direct.union(*(pasts[step] for step in direct))
        crashes = {event["step"] for event in trace if event["action"] == "crash"}
        for later in places:
            for earlier in (step for step in places if step < later):
                if earlier in pasts[later] or crashes & {earlier, later}:
                    self.assertLess(places[earlier], places[later], (earlier, later))

    def check_summary(self, answer, trace):
        needs = re.search(r"This run needs (.*?)\.", answer)[1]
        actions = [event["action"] for event in trace]
        restarts = actions.count("start") - len({event["node"] for event in trace} - {"network"})
        self.assertEqual("a restart" in needs, restarts > 0)
        if "no fault" in needs:
            self.assertNotIn("a duplicate of", answer)
        if "a dead node" in needs:
            self.assertGreater(actions.count("crash"), restarts)
        if "Byzantine" in needs:
            self.assertRegex(json.dumps(trace, ensure_ascii=False), '"forged"|"withheld"|′')
        violating = next(event["step"] for event in trace if "+bad" in "".join(event["facts"]))
        if shrunk := re.search(r"Shrunk from [\d,]+ steps to (\d+)", answer):
            self.assertEqual(int(shrunk[1]), violating)
