"""Random formulas on runs that repeat a short cycle for ever, against the definition of LTL."""

import json
import random
import shlex
import sys

import test_end_to_end
from support import count, run
from test_end_to_end import PROGRAM

NODE = """
from nocturne import *
WORD, LOOP, PULSED = %r, %d, %r
class N(Node):
    def on_start(self, ctx): self.on_beat(ctx, 0)
    @timer("beat")
    def on_beat(self, ctx, position):
        for fact in "abc":
            if fact in WORD[position]: ctx.emit(fact)
            elif fact not in PULSED: ctx.retract(fact)
        ctx.set_timer("beat", 50 * MILLISECOND, position + 1 if position + 1 < len(WORD) else LOOP)
serve(N, "n", facts=[Fact(f, lifetime="pulsed" if f in PULSED else "revocable") for f in "abc"])
"""


def draw_formula(dice, depth):
    if depth == 0 or dice.random() < 0.1:
        return (dice.choice("abc"),)
    operator = dice.choice("F F F G G ! & & | -> U W".split())
    operands = 1 if operator in "FG!" else 2
    return (operator, *(draw_formula(dice, depth - 1) for _ in range(operands)))


def text(formula):
    operator, parts = formula[0], [f"({text(part)})" for part in formula[1:]]
    return f" {operator} ".join(parts) if len(parts) == 2 else " ".join([operator, *parts])


def values(formula, word, loop):
    """The formula's value at each position of a word that returns to `loop` after its end."""
    operator, parts = formula[0], [values(part, word, loop) for part in formula[1:]]
    if not parts:
        return [operator in letter for letter in word]
    left, right = parts[0], parts[-1]

    def value(now):
        future = [*range(now, len(word)), *range(loop, len(word))]
        always = all(left[i] for i in future)
        until = next((right[i] for i in future if right[i] or not left[i]), False)
        return {
            "!": not left[now],
            "&": left[now] and right[now],
            "|": left[now] or right[now],
            "->": not left[now] or right[now],
            "F": any(left[i] for i in future),
            "G": always,
            "U": until,
            "W": until or always,
        }[operator]

    return [value(now) for now in range(len(word))]


class PeriodicRunTests(test_end_to_end.ProgramTest):
    def verdicts(self, formulas, duration):
        named = {f"P{number}": text(formula) for number, formula in enumerate(formulas)}
        scenario = {"name": "n", "system": "n", "n": 1, "duration": duration, "formulas": named}
        (self.folder / "n.yaml").write_text(json.dumps(scenario, indent=1))
        node = shlex.join([sys.executable, "n.py"])
        output = run([PROGRAM, "--node", node, "run", "n.yaml", "--json"], cwd=self.folder).stdout
        self.assertIn('"cases"', output)
        found = {p["name"]: p["verdict"] for p in json.loads(output)["cases"][0]["properties"]}
        return [found[name] for name in named]

    def test_run_agrees_with_the_definition(self):
        wrong, seen = [], set()
        for seed in range(count(20, quick=6)):
            dice = random.Random(seed)
            # The first letter is that of the initial state.
            prefix = ["", *dice.choices(["", "a", "b", "c", "ab", "bc"], k=dice.randrange(3))]
            word = prefix + dice.sample(["", "a", "b", "c", "ab"], dice.randint(1, 4))
            loop, pulsed = len(prefix), ["", "c", "abc"][seed % 3]
            if pulsed:  # A step without the pulses follows each step.
                word = [step for letter in word for step in (letter, letter.strip(pulsed))]
                loop *= 2
            formulas = [draw_formula(dice, 4) for _ in range(10)]
            formulas += [("G", draw_formula(dice, 3)) for _ in range(10)]
            formulas += [("F", ("G", draw_formula(dice, 2))) for _ in range(4)]
            (self.folder / "n.py").write_text(NODE % (word, loop, pulsed))
            verdicts = self.verdicts(formulas, f"{dice.randint(100, 150) * len(word)} ms")
            seen.update(verdicts)
            for formula, verdict in zip(formulas, verdicts):
                holds = values(formula, word, loop)[0]
                if verdict == "inconclusive" or holds == verdict.endswith("violated"):
                    wrong.append(f"seed {seed}, {word} from {loop}: {text(formula)}: {verdict}")
        self.assertEqual(len(wrong), 0, "\n".join(wrong))
        self.assertLessEqual({"holds", "presumably-holds", "presumably-violated", "violated"}, seen)
