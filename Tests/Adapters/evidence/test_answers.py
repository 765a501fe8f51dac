"""An error that a child process sends to one of Nocturne's clients is no success."""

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

    def test_errors_alone_are_a_stall(self):
        self.hunt(1, go(), parameters={"errors": 10**6})

    def test_a_run_with_only_errors_has_no_success(self):
        fields = {"parameters": {"refusesWrites": True}, "clients": {"mix": {"write": 1}}}
        self.nocturne(2, "run", self.write({**SCENARIO, **fields}), *go())
