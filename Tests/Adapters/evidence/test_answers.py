"""An error that a child process sends to one of Nocturne's clients counts as an answer."""

from scenario_test import ScenarioTest, go

SCENARIO = {
    "system": "server",
    "n": 1,
    "clients": {"count": 2, "load": {"model": "closed", "commands": 8}},
    "links": {"default": {"delay": "5 ms"}},
    "duration": "1 s",
}


class AnswerTests(ScenarioTest):
    def hunt(self, code, node, **fields):
        file = self.write({**SCENARIO, **fields})
        return self.nocturne(code, "hunt", file, "--runs", 100, "--fail-fast", 1, *node)

    def test_an_error_is_an_answer(self):
        self.hunt(0, go(), parameters={"errors": 10**6})

    def test_an_error_during_the_faults_is_none(self):
        self.hunt(1, go(), parameters={"errors": 1})
