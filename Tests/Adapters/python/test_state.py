"""The derived description: different states differ, equal states merge, and nothing is skipped."""

import dataclasses
import datetime
import decimal
import enum
import fractions
import functools
import hashlib
import io
import itertools
import json
import logging
import random
import re
import sys
import threading
import types
import typing
import unittest
from collections import Counter, OrderedDict, defaultdict, deque, namedtuple

from support import run

from nocturne._state import CannotDescribe, Describer


class Plain:
    def __init__(self, **fields):
        vars(self).update(fields)

    def first(self):
        pass

    def second(self):
        pass


class Other(Plain):
    pass


class Hiding(Plain):
    def __getstate__(self):
        return {}

    def __eq__(self, other):
        return True

    def __repr__(self):
        return "hidden"


class Slots:
    __slots__ = ("a", "__private")

    def __init__(self, private=0):
        self.__private = private


class MoreSlots(Slots):
    __slots__ = ("b", "__dict__")


class Box(typing.Generic[typing.TypeVar("T")]):
    pass


class Log(list):
    def __iter__(self):
        return iter(())


class Number(int):
    pass


class Role(enum.IntEnum):
    FOLLOWER = 0
    LEADER = 1


class Bits(enum.Flag):
    A, B, C = 1, 2, 4


@dataclasses.dataclass(frozen=True)
class Block:
    height: int
    note: object = dataclasses.field(default=None, compare=False, repr=False)


class Locked:
    def __init__(self, value):
        self.lock, self.value = threading.Lock(), value

    def __describe__(self):
        return self.value


Point = namedtuple("Point", "x y")
MISSING, DELETED, IDLE, BUSY = object(), object(), Plain(), Plain()


def having(value, **fields):
    for name, field in fields.items():
        setattr(value, name, field)
    return value


def closure(value):
    return lambda: value


def counters(shared):
    def make():
        count = 0

        def increment():
            nonlocal count
            count += 1

        return increment, lambda: count

    first = make()
    return [first[0], (first if shared else make())[1]]


def ring(length):
    nodes = [Plain() for _ in range(length)]
    for index, node in enumerate(nodes):
        node.next = nodes[(index + 1) % length]
    return nodes[0]


def advanced(iterator):
    iterator.random() if isinstance(iterator, random.Random) else next(iterator)
    return iterator


def different_values():
    """No two of these behave alike. Each call makes new objects."""
    a, b, member = [], [], Plain(x=1)
    return [
        None,
        0,
        1,
        True,
        False,
        1.0,
        0.0,
        -0.0,
        float("nan"),
        float("inf"),
        "1",
        "",
        "None",
        1j,
        2**53,
        2**53 + 1,
        hex(2**53),
        10**5000,
        b"1",
        "31",
        bytearray(b"1"),
        Number(1),
        Number(2),
        "\U0001f600",
        "\ud83d\ude00",
        Role.FOLLOWER,
        Role.LEADER,
        Bits.A | Bits.B,
        Bits.A | Bits.C,
        [],
        (),
        {},
        set(),
        frozenset(),
        [1],
        (1,),
        {1},
        {True},
        {1.0},
        {"1"},
        frozenset([1]),
        {"$set": [1]},
        {"$tuple": [1]},
        {"$dict": [[1, 1]]},
        {1: 1},
        {"1": 1},
        {True: 1},
        {(1,): 1},
        {"a": 1, "b": 2},
        {"b": 2, "a": 1},
        {1: 1, 2: 2},
        {2: 2, 1: 1},
        set([0, 8]),
        set([8, 0]),
        OrderedDict(a=1),
        OrderedDict(a=1, b=2),
        OrderedDict(b=2, a=1),
        Counter(a=1),
        {"a": 1},
        defaultdict(int),
        defaultdict(list),
        defaultdict(int, a=1),
        defaultdict(lambda: 7),
        deque([1]),
        deque([2]),
        deque([1], maxlen=1),
        Point(1, 2),
        Point(2, 1),
        (1, 2),
        Log([1]),
        Log([2]),
        having(Log([1]), term=1),
        having(Log([1]), term=2),
        Plain(),
        Plain(a=1),
        Plain(b=1),
        Other(a=1),
        Hiding(a=1),
        Hiding(a=2),
        Plain,
        Other,
        int,
        {"$type": "test_state.Plain", "a": 1},
        types.SimpleNamespace(a=1),
        having(Box(), a=1),
        Slots(),
        Slots(1),
        having(Slots(), a=None),
        MoreSlots(),
        having(MoreSlots(), a=1),
        having(MoreSlots(), b=1),
        having(MoreSlots(), c=1),
        Block(1),
        Block(2),
        Block(1, "note"),
        [a, a],
        [a, b],
        [a, b, a],
        [a, b, b],
        [Block(1, a), a],
        [Block(1, a), b],
        ring(1),
        ring(2),
        [{member}, member],
        [{member}, Plain(x=1)],
        MISSING,
        DELETED,
        IDLE,
        BUSY,
        random.Random(1),
        random.Random(2),
        advanced(random.Random(1)),
        having(random.Random(1), gauss_next=0.5),
        itertools.count(),
        advanced(itertools.count()),
        closure(1),
        closure(2),
        lambda: 1,
        lambda: 2,
        lambda: a,
        lambda x=1: x,
        lambda x=2: x,
        lambda x: x.a,
        lambda x: x.b,
        counters(True),
        counters(False),
        having(closure(1), a=1),
        Plain().first,
        Plain().second,
        Plain(a=1).first,
        [].append,
        [1].append,
        [].pop,
        min,
        max,
        functools.partial(min, 1),
        functools.partial(min, 2),
        functools.partial(min, key=abs),
        str.lower,
        str.upper,
        json,
        re,
        re.compile("a"),
        re.compile("a", re.I),
        range(1),
        range(2),
        decimal.Decimal("1.0"),
        decimal.Decimal("1.00"),
        fractions.Fraction(1, 2),
        Locked(1),
        Locked(2),
        datetime.timedelta(1),
        datetime.timedelta(2),
        logging.getLogger("a"),
    ]


def describe(value):
    return DESCRIBER.text(Plain(field=value)).encode("utf-8", "backslashreplace")


DESCRIBER = Describer(Plain)


class StateTests(unittest.TestCase):
    def test_different_values_have_different_descriptions(self):
        texts = Counter(describe(value) for value in different_values())
        self.assertEqual([text for text, count in texts.items() if count > 1], [])

    def test_equal_values_have_equal_descriptions(self):
        for first, second in zip(different_values(), different_values()):
            self.assertEqual(describe(first), describe(second))

    def test_history_that_cannot_be_seen_is_forgotten(self):
        self.assertEqual(describe(set([3, 1, 2])), describe(set([2, 3, 1])))
        members = [Plain(x=x) for x in range(20)]
        self.assertEqual(describe(set(members)), describe({Plain(x=x) for x in range(20)}))
        block, pair = Block(1), tuple([1, 2])
        self.assertEqual(
            describe([block, block, pair, pair]), describe([block, Block(1), pair, (1, 2)])
        )

    def test_descriptions_are_equal_in_every_process(self):
        program = "import test_state as t; print([t.describe(v) for v in VALUES])".replace(
            "VALUES",
            "t.different_values() + [set('abcdef'), {(n, None) for n in range(9)}, "
            "lambda x: x in {'a', 'b', 'c'}]",
        )
        here = __file__.rpartition("/")[0]
        first, second = (run([sys.executable, "-c", program], cwd=here) for _ in range(2))
        self.assertEqual((first.returncode, first.stderr), (0, ""))
        self.assertEqual(first.stdout, second.stdout)
        fixed = [run([sys.executable, "-c", program], cwd=here, PYTHONHASHSEED=0) for _ in range(2)]
        self.assertEqual((fixed[0].returncode, fixed[0].stdout), (0, fixed[1].stdout))

    def test_a_fixed_hash_seed_makes_the_order_of_sets_visible(self):
        program = (
            "import test_state as t, itertools\n"
            "members = ['a', 'b', 'c', t.Bits.A, t.Block(1), t.Block(2)]\n"
            "sets = [set(order) for order in itertools.permutations(members, 4)]\n"
            "print(len({t.describe(s) for s in sets}), len({tuple(s) for s in sets}))"
        )
        result = run(
            [sys.executable, "-c", program], cwd=__file__.rpartition("/")[0], PYTHONHASHSEED=0
        )
        descriptions, orders = map(int, result.stdout.split())
        self.assertEqual(descriptions, orders)
        self.assertGreater(orders, 15)

    def test_a_description_is_readable(self):
        log = [Block(1)]
        node = Plain(role=Role.LEADER, log=log, votes={"a": {1}}, alias=log, at=Point(1, 2))
        self.assertEqual(
            json.loads(DESCRIBER.text(node).replace("test_state.", "")),
            {
                "role": {"$enum": "Role.LEADER"},
                "log": [{"$type": "Block", "height": 1, "note": None}],
                "votes": {"a": {"$set": [1]}},
                "alias": {"$same": "self.log"},
                "at": {"$type": "Point", "$value": {"x": 1, "y": 2}},
            },
        )

    def test_hidden_state_is_an_error_that_names_its_place(self):
        class Stream(io.StringIO):
            pass

        hidden = [
            (x for x in [1]),
            iter([1]),
            threading.Lock(),
            hashlib.sha256(),
            io.BytesIO(),
            Stream(),
            object(),
            {1: 2}.keys(),
            memoryview(b"1"),
            ValueError(1),
            functools.lru_cache(min),
            {Plain(), Plain()},
            having(Plain(), **{"$type": 1}),
            itertools.cycle([1]),
        ]
        for value in hidden:
            with self.subTest(value=value):
                with self.assertRaisesRegex(CannotDescribe, r"self\.field\['a'\]\[1\] "):
                    describe({"a": [0, value]})

    def test_two_classes_with_one_name_are_an_error(self):
        with self.assertRaisesRegex(CannotDescribe, "two different classes"):
            describe([type("Twin", (), {"limit": limit})() for limit in (1, 2)])

    def test_deep_nesting_is_an_error(self):
        with self.assertRaisesRegex(CannotDescribe, "too deeply"):
            describe(ring(5000))
