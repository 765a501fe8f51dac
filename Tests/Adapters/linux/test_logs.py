"""The lines of a log become facts, whenever and however a program writes them."""

import json

from binaries import BinaryTest

CRASH = [{"node": "replica 0", "at": "300 ms", "restart": "400 ms"}]


class LogTests(BinaryTest):
    def result(self, code, script, facts, formula, command="run", *words, **fields):
        role = {"args": ["-c", script + "; exec sleep 1000"], "facts": facts}
        self.scenario(role, formulas={"P": formula}, **fields)
        text = self.nocturne(code, command, "--json", *words, binary="/bin/sh")
        return json.loads(next(line for line in text.splitlines() if line.startswith("{")))

    def test_a_line_without_an_end_is_read_once_it_is_certain(self):
        self.result(1, "printf 'data is corrupt'", {"bad": "is corrupt"}, "G !bad")
        half = "printf 'page 1'; sleep 0.1; echo 2"
        self.result(0, half, {"bad": "page {number}"}, "G !bad(number: 1) & F bad(number: 12)")

    def test_an_open_value_ends_with_its_process_and_leaves_a_doubt_until_then(self):
        case = "printf 'corrupt page 7'", {"bad": "corrupt page {number}"}, "G !bad"
        self.result(1, *case, crashes=CRASH)
        self.result(2, *case)

    def test_a_line_does_not_go_on_in_the_next_process(self):
        script = "test -e ran && echo failed || { : >ran; printf 'loading '; }"
        storage = {"storage": "process-crash"}
        facts = {"bad": "loading failed", "again": "failed"}
        self.result(0, script, facts, "G !bad & F again", crashes=CRASH, assumes=storage)

    def test_a_silent_role_is_a_gap_unless_it_is_expected(self):
        case = ":", {"bad": "is corrupt"}, "G !bad"
        self.assertEqual([gap["subject"] for gap in self.result(2, *case)["notChecked"]], ["log.s"])
        quiet = self.result(0, *case, expect={"roles.s": "quiet"})
        self.assertEqual(quiet["cases"][0]["unmatchedPatterns"], ["roles.s.facts.bad"])

    def test_a_saved_failure_keeps_its_role_quiet(self):
        script = "test -e ran && echo is corrupt; : >ran"
        fields = {"crashes": CRASH, "assumes": {"storage": "process-crash"}}
        case = script, {"bad": "is corrupt"}, "G !bad", "hunt", "--runs=1", "--budget=1"
        found = self.result(1, *case, expect={"roles.s": "quiet"}, **fields)
        saved = self.folder / found["violations"][0]["original"]
        saved.write_text(saved.read_text().replace("test -e ran", "false"))
        self.nocturne(0, "run", "--set=bug.furtherSeeds=1", binary="/bin/sh", file=saved)

    def test_the_lifetime_decides_whether_a_second_request_needs_an_answer(self):
        script = "echo asks; sleep 0.1; echo answer; echo asks"
        for lifetime, code in ((None, 2), ("pulsed", 1), ("latched", 0)):
            facts = {
                name: {"pattern": text, "lifetime": lifetime} if lifetime else text
                for name, text in (("asked", "asks"), ("served", "answer"))
            }
            self.result(code, script, facts, "G (asked -> F served)")

    def test_one_line_does_not_recur_for_ever(self):
        for script, code in (("echo answer", 2), ("while sleep 0.3; do echo answer; done", 0)):
            self.result(code, script, {"served": "answer"}, "G F served", settle=4)

    def test_a_value_of_several_lines_leaves_a_doubt(self):
        script = "printf 'block Block {\\n  id: 1\\n}\\n'"
        self.result(2, script, {"has": "block {id}"}, "G (count b: has(id: b) <= 1)")

    def test_a_request_in_flight_at_the_end_gets_its_time(self):
        script = "while :; do echo asks; sleep 0.7; echo answer; done"
        self.result(0, script, {"asked": "asks", "served": "answer"}, "G (asked -> F served)")
