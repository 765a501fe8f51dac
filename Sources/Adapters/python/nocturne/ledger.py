"""Write the rules of a ledger in Python, and test them with `nocturne --node 'python3 app.py'`.

Subclass `Application`, write `fold`, and call `serve`. The guide is TheLedger.md.
"""

from __future__ import annotations

import json
import os
import random
import re
import sys
import time
import traceback
from collections.abc import Callable, Iterator, Mapping, MutableMapping, Sequence
from functools import partial
from types import FrameType
from typing import Any, NamedTuple

from ._declarations import Mutant, Property
from ._machine import USER_VARIABLES, set_variables
from ._machine_calls import MACHINE_CALLS
from ._panics import cause_of, panic_of
from ._release import HELLO_HEAD
from ._serve import _code_digest, _take_standard_streams
from ._set_order import can_see_order
from ._system import Fact

__all__ = ["Application", "Discard", "Event", "Fact", "Mutant", "Property", "State", "serve"]

_encode = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False, allow_nan=False).encode
# These functions of `time` read the clock only if they get fewer arguments, or None.
_CALENDARS = {"localtime": 1, "gmtime": 1, "ctime": 1, "asctime": 1, "strftime": 2}
_STANDARD = os.path.dirname(os.__file__)


class Event(NamedTuple):
    """An event in the order that the replicas have agreed on."""

    time: int
    """The ledger's time in microseconds. Each event has a greater time than the one before it."""
    client: Any
    """The client whose signature the event has: its name or its number, as in the events' file."""
    session: str
    type: str
    payload: Any


class Discard(Exception):
    """Raise it in `fold` to give the client a receipt with this reason. The state is unchanged."""


class State(MutableMapping[str, Any]):
    """The ledger's state: a dict from strings to JSON values, which you may change in place.

    It is read key by key, so an event costs only what it touches. Iteration is in sorted order.
    """

    def __init__(self, read: Callable[[str | None], Mapping[str, Any]]) -> None:
        self._read = read
        self._values: dict[str, Any] = {}
        # The text that the ledger has for each key that was read; None if it lacks the key.
        self._stored: dict[str, str | None] = {}
        self._is_complete = False

    def _load(self, key: str | None) -> None:
        """Reads one key from the ledger, or all for None."""
        if not self._is_complete and key not in self._stored:
            for name, value in self._read(key).items():
                if name not in self._stored:
                    self._values[name], self._stored[name] = value, _encode(value)
        if key is None:
            self._is_complete = True
        else:
            self._stored.setdefault(key, None)

    def _loaded(self, key: object) -> str:
        if not isinstance(key, str):
            raise TypeError(f"a key of the state is a string, not {key!r}")
        key.encode()  # Refuses half of a surrogate pair, which the ledger would replace.
        self._load(key)
        return key

    def __getitem__(self, key: str) -> Any:
        return self._values[self._loaded(key)]

    def __setitem__(self, key: str, value: Any) -> None:
        self._values[self._loaded(key)] = value

    def __delitem__(self, key: str) -> None:
        del self._values[self._loaded(key)]

    def __iter__(self) -> Iterator[str]:
        self._load(None)
        return iter(sorted(self._values))

    def __len__(self) -> int:
        self._load(None)
        return len(self._values)

    def __repr__(self) -> str:
        return repr(dict(self))

    def _writes(self) -> list[list[Any]]:
        writes: list[list[Any]] = []
        for key, stored in sorted(self._stored.items()):
            if key in self._values:
                _require_json(self._values[key], f"state[{key!r}]")
                if _encode(self._values[key]) != stored:
                    writes.append([key, self._values[key]])
            elif stored is not None:
                writes.append([key])
        return writes


def _require_json(value: Any, place: str) -> None:
    """Refuses what the next event would read as another value, such as a tuple."""
    if type(value) is dict:
        for key, part in value.items():
            if not isinstance(key, str):
                raise TypeError(f"{place} has the key {key!r}, and a key in JSON is a string")
            _require_json(part, place)
    elif type(value) is list:
        for part in value:
            _require_json(part, place)
    elif value is not None and not isinstance(value, (str, int, float)):
        raise TypeError(f"{place} holds a {type(value).__name__}; use a list, a dict or a string")


class Application:
    """The rules of a ledger. Keep everything that changes in `state`, and nothing in `self`."""

    facts: Sequence[Fact] = ()
    properties: Sequence[Property] = ()
    mutants: Sequence[Mutant] = ()

    def fold(self, state: State, event: Event) -> None:
        """Applies an event to the state, or raises `Discard`. Any other error violates NoPanic."""
        raise NotImplementedError("an application needs a method fold(self, state, event)")

    def views(self, state: State) -> Mapping[str, Any]:
        """The answers that `nocturne ledger` prints after the events, by name."""
        return {}

    def emit(self, fact: str, /, *values: int | str, **named: int | str) -> None:
        """Emits a declared fact, unless the event is discarded."""
        fields = next((each.fields for each in self.facts if each.name == fact), None)
        if fields is None:
            raise ValueError(f"the fact {fact!r} is not in `facts`")
        if len(values) > len(fields) or sorted(named) != sorted(fields[len(values) :]):
            raise TypeError(f"the fact {fact!r} has the fields {fields}")
        given = [*values, *(named[field] for field in fields[len(values) :])]
        for field, value in zip(fields, given):
            if not (isinstance(value, str) or (isinstance(value, int) and abs(value) < 2**53)):
                raise ValueError(
                    f"{field!r} of the fact {fact!r} is {value!r}; a fact holds only strings, "
                    "and integers between -2**53 and 2**53"
                )
        _call.facts.append([fact, *given])

    def mutant(self, name: str) -> bool:
        """Whether the scenario has selected this planted bug."""
        if name not in (each.name for each in self.mutants):
            raise ValueError(f"the mutant {name!r} is not in `mutants`")
        return name == _call.mutant


class _Call:
    """One call of the application. It notices what another replica would not repeat."""

    _CLOCKS = re.compile(r"(time|monotonic|perf_counter|process_time|clock_gettime)(_ns)?")
    _OTHERS = re.compile(r"urandom|getrandom|date(time)?\.(now|utcnow|today)")
    _MACHINE = frozenset(name for calls in MACHINE_CALLS.values() for name in calls)

    def __init__(self, mutant: str | None = None) -> None:
        self.mutant = mutant
        self.facts: list[list[Any]] = []
        self.impurity: str | None = None
        # Only a generator that this call has seeded draws the same numbers at every replica.
        self._seeded: list[object] = []

    def watch(self, frame: FrameType | None, kind: str, called: Any) -> None:
        if kind != "c_call" or self.impurity or not frame:
            return
        name = called.__qualname__
        if name == "Random.seed":
            has_seed = frame.f_locals.get("a", 0) is not None
            self._seeded = [*self._seeded, called.__self__] if has_seed else []
        is_unseeded = isinstance(called.__self__, random.Random) and (
            called.__self__ not in self._seeded
        )
        # Only `_with_clock` can see whether such a call has a time.
        is_unseen = name in _CALENDARS and frame.f_code is not _with_clock.__code__
        if not (
            is_unseeded
            or (called.__module__ == "time" and (is_unseen or self._CLOCKS.fullmatch(name)))
            or self._OTHERS.fullmatch(name)
            or name in self._MACHINE
        ):
            return
        frames = [each for each, _ in traceback.walk_stack(frame)]
        packages = {each.f_globals.get("__name__", "").partition(".")[0] for each in frames}
        # A log line and an import may read the clock, and change no result.
        if not packages & {"logging", "importlib", "_frozen_importlib"}:
            own = next(
                (f for f in frames if not f.f_code.co_filename.startswith(_STANDARD)), frames[0]
            )
            place = f"{os.path.basename(own.f_code.co_filename)}:{own.f_lineno}"
            self.impurity = f"it calls {name}() at {place}; use only the event and the state"


_call = _Call()


def _with_clock(function: Callable[..., Any], count: int, *arguments: Any) -> Any:
    if len(arguments) < count or arguments[-1] is None:
        _call.impurity = f"time.{function.__name__}() reads the clock; give it the event's time"
    return function(*arguments)


def _wrap_calendars() -> None:
    """Lets `_with_clock` see the arguments, also where a module has imported such a function."""
    wrappers = {
        id(getattr(time, name)): partial(_with_clock, getattr(time, name), count)
        for name, count in _CALENDARS.items()
    }
    for module in list(sys.modules.values()):
        for name, value in list(getattr(module, "__dict__", {}).items()):
            if id(value) in wrappers:
                setattr(module, name, wrappers[id(value)])


class _Memory:
    """The variables in which an application could remember an event. No call may change them."""

    def __init__(self, application: Application) -> None:
        self._package = type(application).__module__.partition(".")[0]
        self._owners: dict[str, object] = {"self.": application}
        self._owners.update({f"{each.__name__}.": each for each in type(application).__mro__[:-2]})
        self._plain = {"builtins", "collections", "itertools"}
        self._seen: set[str] = set()
        self.paths: dict[str, str] = {}
        self._add_modules()
        self._start = self._texts()

    def _is_users(self, name: str, module: object) -> bool:
        path = getattr(module, "__dict__", {}).get("__file__") or _STANDARD
        is_installed = path.startswith(_STANDARD) or re.search("(site|dist)-packages", path)
        package = name.partition(".")[0]
        return package == self._package or not (is_installed or package == __package__)

    def _add_modules(self) -> None:
        """Watches the user's modules that are new, and their classes."""
        for name, module in list(sys.modules.items()):
            if name in self._seen or not self._is_users(name, module):
                continue
            self._plain.add(name)
            if path := vars(module).get("__file__"):
                self.paths[name] = path
            prefix = "" if name == "__main__" else f"{name}."
            self._owners[prefix] = module
            for each in vars(module).values():
                if isinstance(each, type) and each.__module__ == name:
                    self._owners[f"{prefix}{each.__name__}."] = each
        self._seen = set(sys.modules)

    def _texts(self) -> dict[str, str]:
        return {
            prefix + name: repr((value, getattr(value, "__dict__", None)))
            for prefix, owner in self._owners.items()
            for name, value in vars(owner).items()
            if type(value).__module__ in self._plain
            and not (name.startswith("__") or callable(value) or isinstance(value, type(sys)))
            # An enumeration keeps its own caches under such names.
            and not (name.startswith("_") and name.endswith("_"))
        }

    def changed_variable(self) -> str | None:
        """Looks after a call. A module that the call has imported is watched from then on."""
        now = self._texts()
        if now != self._start:
            return next(n for n in [*now, *self._start] if now.get(n) != self._start.get(n))
        if len(sys.modules) != len(self._seen):
            self._add_modules()
            self._start = self._texts()
        return None


def _perform(application: Application, given: Mapping[str, Any], state: State) -> dict[str, Any]:
    sys.setprofile(_call.watch)
    try:
        if given["in"] == "views":
            return {"views": dict(application.views(state))}
        fold: Callable[[State, Event], object] = application.fold
        returned = fold(state, Event(**given["event"]))
    except Discard as discard:
        return {"discard": str(discard)}
    finally:
        sys.setprofile(None)
    if returned is not None and returned is not state:
        raise TypeError("fold returns nothing: it changes the state in place, or raises Discard")
    return {"accept": {"writes": state._writes(), "facts": _call.facts}}


def _describe(error: BaseException | None) -> str:
    """An error and then its causes, each with its frames. It is equal in every process."""
    lines: list[str] = []
    seen, link = set(), ""
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        frames = traceback.extract_tb(error.__traceback__)
        text = str(error) or (frames[-1].line if frames else "")
        lines += [re.sub(r" at 0x[0-9a-fA-F]+", "", f"{link}{type(error).__name__}: {text}")] + [
            f"  {os.path.basename(each.filename)}:{each.lineno}, in {each.name}: {each.line}"
            for each in frames
            if each.filename != __file__
        ]
        link = "caused by " if error.__cause__ else "while handling "
        error = cause_of(error)[0]
    return "\n".join(lines)


def _reply(
    application: Application, given: Mapping[str, Any], state: State, memory: _Memory
) -> str:
    global _call
    _call = _Call(given.get("mutant"))
    try:
        reply = _encode(_perform(application, given, state))
        reply.encode()
    except Exception as error:  # noqa: BLE001
        reply = _encode({"panic": panic_of(error, _describe(error))})
    if name := memory.changed_variable():
        _call.impurity = f"it changes {name}, which a replica loses; keep that in the state"
    return _encode({"nondeterministic": _call.impurity}) if _call.impurity else reply


def serve(application: type[Application], name: str) -> None:
    """Hosts the application until Nocturne ends. `name` is what a scenario's `system:` says."""
    if os.isatty(0):
        sys.exit(f"Nocturne starts this program: nocturne --node 'python3 {sys.argv[0]}' list")
    read, write = _take_standard_streams()

    def read_state(key: str | None) -> Any:
        write(_encode({"get": key}))
        return json.loads(read() or sys.exit(0))

    instance = application()
    for field, kind in (("facts", Fact), ("properties", Property), ("mutants", Mutant)):
        if not all(isinstance(each, kind) for each in getattr(instance, field)):
            sys.exit(f"error: `{field}` must be a list of {kind.__name__}(…)")
    hello = {
        **HELLO_HEAD,
        "application": name,
        "facts": [vars(each) for each in instance.facts],
        "properties": [each._asdict() for each in instance.properties],
        "mutants": [each._asdict() for each in instance.mutants],
    }
    _wrap_calendars()
    set_variables(USER_VARIABLES)
    memory = _Memory(instance)
    if can_see_order(memory.paths):
        hello["unordered"] = True
    try:
        write(_encode(hello) + (" " + _code_digest() if os.getenv("NOCTURNE_IDENTIFY") else ""))
        while line := read():
            write(_reply(instance, json.loads(line), State(read_state), memory))
    except BrokenPipeError:
        pass  # Nocturne has ended, and says why.
