"""A panic has one signature under every version of Python."""

import dataclasses
import linecache
import sys
import types
import unittest

import support  # noqa: F401

# isort: split
from nocturne import _panics, _qualified

SOURCE = """
class Outer:
    class Inner:
        def method(self):
            def local():
                return [(lambda: 1 // n)() for n in (1, 0)]
            return {key: local() for key in "a"}
    @staticmethod
    def method():
        return (lambda: each for each in ())
"""
LONG_STATEMENTS = '''def check(vote):
    """Don't open a bracket (
    # here.
    """
    assert (  # or here (
        vote == ")"
    ), "twice"
    return 1
'''


def compiled():
    linecache.cache["node.py"] = len(SOURCE), None, SOURCE.splitlines(True), "node.py"
    return compile(SOURCE, "node.py", "exec")


def codes(code):
    for inner in code.co_consts:
        if isinstance(inner, types.CodeType):
            yield from (inner, *codes(inner))


class NameTests(unittest.TestCase):
    @unittest.skipIf(sys.version_info < (3, 11), "the oracle is co_qualname")
    def test_the_source_gives_the_names_that_python_records(self):
        for code in codes(compiled()):
            self.assertEqual(_qualified._name_in_source(code), code.co_qualname)

    def test_a_comprehension_is_no_frame(self):
        names = {"__name__": "__main__", "__builtins__": __builtins__}
        types.FunctionType(compiled(), names)()
        try:
            names["Outer"].Inner().method()
        except ZeroDivisionError as error:
            frames = _panics.panic_of(error, "")["frames"]
        local = "Outer.Inner.method.<locals>.local"
        self.assertEqual(
            [function for function, _ in frames],
            [local + ".<locals>.<lambda>", local, "Outer.Inner.method"],
        )

    def test_each_line_of_a_statement_gives_the_whole_statement(self):
        lines = LONG_STATEMENTS.splitlines(True)
        whole = 'assert ( \\ vote == ")" \\ ), "twice"'
        for line in 5, 6, 7:
            self.assertEqual(_panics._statements(lines, 1, line)[-1], whole)
        self.assertEqual(_panics._statements(lines, 1, 8)[-1], "return 1")

    def test_generated_code_has_no_line(self):
        @dataclasses.dataclass(frozen=True)
        class Vote:
            count: int

        try:
            Vote(1).count = 2
        except AttributeError as error:
            function, statement = _panics.panic_of(error, "")["frames"][0]
        self.assertEqual((function.split(".")[-1], statement), ("__setattr__", "generated"))
