"""A node's clock and random numbers, and the guards that keep a library from the real ones."""

from __future__ import annotations

import contextlib
import ctypes
import datetime
import errno
import functools
import gc
import os
import queue
import random
import sys
import threading
import time
from collections.abc import Callable, Iterator
from importlib.util import resolve_name
from threading import get_ident
from types import BuiltinMethodType, FrameType
from typing import Any, cast

from . import _context, _patches
from ._context import MONOTONIC_ORIGIN, SECOND, Context
from ._holders import foreign_importer, is_called_by_program, replace_everywhere
from ._machine import DEFAULT, USER_VARIABLES, set_variables
from ._real_files import is_code, is_in_package, is_placeholder

# A loop may wait for the clock. So a reading takes 1 µs, and after this many in a step, 1 ms.
_QUICK_READINGS = 64
# The audit events that change the machine, or depend on what an earlier run has left there.
_GUARDED = {
    *("open", "os.listdir", "os.scandir", "os.mkdir", "os.remove", "os.rename", "sqlite3.connect"),
    *("socket.bind", "socket.connect", "subprocess.Popen"),
}
# The modules that may use real files below a library's call.
_TOOLS = ("pdb.", f"{__package__}._folder.", f"{__package__}._real_files.")
_WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC

# The prefixes of the sandboxed modules' names.
_packages: list[str] = []
# The generators that are older than the nodes, and their states. No step may change them.
_watched: list[random.Random] = []
_states: list[Any] = []
# The imports of libraries that are in progress, and the modules that they have loaded.
_imports: list[_Import] = []
imported_inside: set[str] = set()
# The modules whose top levels have drawn random numbers, and the packages in any `trusted`.
early_draws: set[str] = set()
trusted_packages: set[str] = set()
# The generators that top levels have made without a seed, each with its first state and its module.
unseeded: list[tuple[random.Random, object, list[str]]] = []
# Whether this process is one node. Then all its code counts as a library.
is_program = False


def _state_of(generator: random.Random) -> object:
    """Copies the generator's bytes, because `getstate` would make 625 integers in every step."""
    if sys.implementation.name != "cpython":
        return generator.getstate()
    start, end = object.__basicsize__, random.Random.__mro__[1].__basicsize__
    return ctypes.string_at(id(generator) + start, end - start), vars(generator).get("gauss_next")


class Surroundings:
    """The clock and the random numbers of one node."""

    def __init__(self) -> None:
        self.latest = 0
        self.random: random.Random | None = None
        # The time that the library has spent in this step, and its readings of the clock.
        self.elapsed = self.readings = 0
        self.refusal: Exception | None = None
        if _watched:
            _states[:] = [_state_of(each) for each in _watched]

    def count_reading(self) -> int:
        """Returns the time since the step began."""
        self.readings += 1
        self.elapsed += 1 if self.readings <= _QUICK_READINGS else 1_000
        return self.elapsed

    def sleep(self, duration: int) -> None:
        self.elapsed += duration

    def refuse(self, error: Exception) -> None:
        self.refusal = error

    def lack(self, what: str) -> None:
        """Only a program can report it, and go on."""
        _refuse(f"the sandbox lacks {what}")

    def end_step(self, ctx: Context) -> None:
        # The library may have caught it, and a run must not pass without that call's effect.
        if self.refusal:
            raise self.refusal
        states = [_state_of(each) for each in _watched]
        if states != _states:
            _states[:] = states
            raise NotImplementedError(
                "this step drew from a generator of `random` that the sandbox does not control: "
                "pass the package that uses it to `sandbox`, or give its holder `random` instead"
            )
        if self.elapsed and ctx._effects is not None:
            ctx.work(self.elapsed)
        self.elapsed = self.readings = 0


def _node() -> Context:
    if _context.current is None:
        raise RuntimeError(
            "a sandboxed library can use files, clocks and `random` only in a step; "
            "a test needs a `TestContext`"
        )
    return _context.current if _context.is_served else _context_of_handler() or _context.current


def _context_of_handler() -> Context | None:
    """A test can have several contexts. This is the argument of the innermost call that has one."""
    frame: FrameType | None = sys._getframe()
    while frame:
        for name in frame.f_code.co_varnames[: frame.f_code.co_argcount]:
            value = frame.f_locals.get(name)
            # A context that is still being made has no clock yet.
            if issubclass(type(value), Context) and hasattr(value, "_surroundings"):
                return cast(Context, value)
        frame = frame.f_back
    return None


def _surroundings() -> Surroundings:
    ctx = _node()
    if ctx._surroundings is None:
        ctx._surroundings = Surroundings()
    return ctx._surroundings


class _Import:
    """The clock and the random numbers of a module's top level, which runs once for all nodes."""

    def __init__(self) -> None:
        self.thread = get_ident()
        self.random = random.Random(0)
        self.elapsed = self.readings = 0

    def count_reading(self) -> int:
        """Returns 0, unless a loop waits for the clock."""
        self.readings += 1
        self.elapsed += 0 if self.readings <= 100 * _QUICK_READINGS else 1_000
        return self.elapsed


def is_importing() -> bool:
    return bool(_imports) and _imports[-1].thread == get_ident()


@contextlib.contextmanager
def importing() -> Iterator[None]:
    state, loaded = random.getstate(), set(sys.modules)
    random.seed(0)
    seeded = random.getstate()
    _imports.append(_Import())
    variables = set_variables(USER_VARIABLES)
    try:
        yield
    finally:
        _imports.pop()
        set_variables(variables)
        if random.getstate() != seeded:
            early_draws.add("a package that `sandbox` names")
        random.setstate(state)
        imported_inside.update(sys.modules.keys() - loaded)


def machine() -> dict[str, Any]:
    return DEFAULT if _imports else _node()._start.get("machine", DEFAULT)


def _wall_clock() -> int:
    date: int = machine()["date"] * SECOND
    if _imports:
        return date + _imports[-1].count_reading()
    # Turning the log on must not change a run.
    is_for_log = is_program and not is_called_by_program(("logging.",))
    own = _surroundings()
    elapsed = own.elapsed if is_for_log else own.count_reading()
    return date + _node().now + elapsed


def _monotonic_clock() -> int:
    if _imports:
        return MONOTONIC_ORIGIN + _imports[-1].count_reading()
    own = _surroundings()
    elapsed = own.count_reading()
    own.latest = max(own.latest, _node().monotonic + elapsed)
    return own.latest


def _sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if _imports:
        _imports[-1].elapsed += round(seconds * SECOND)
    else:
        _surroundings().sleep(round(seconds * SECOND))


def _generator() -> random.Random:
    if _imports:
        early_draws.update(foreign_importer())
        return _imports[-1].random
    own = _surroundings()
    if own.random is None:
        ctx = _node()
        # `check` refuses so large a choice. With a small one, it would prove too little.
        own.random = random.Random(ctx.choose(2**30))
    return own.random


def _import_module(name: str, package: str | None = None) -> Any:
    """Does what an `import` statement of the library would do."""
    importer = {"__name__": _packages[0][:-1]}
    return __import__(resolve_name(name, package), importer, None, ["__name__"])


def _drawing(name: str) -> Callable[..., Any]:
    return lambda *values, **options: getattr(_generator(), name)(*values, **options)


def _refuse(reason: str) -> None:
    error = NotImplementedError(reason)
    if _context.current:
        _surroundings().refuse(error)
    raise error


def _refusal(name: str, way: str = "turn off what calls it") -> Callable[..., Any]:
    return lambda *values, **options: _refuse(f"the sandbox has no {name}: {way}")


def _is_in_library(but_not_through: tuple[str, ...] = ("logging.", "pdb.")) -> bool:
    """Whether a sandboxed library has made the current call, in a step.

    By default, a step function's log lines do not count: turning them on must not change a run.
    """
    if is_program:
        return is_called_by_program(_TOOLS)
    frame: FrameType | None = sys._getframe() if _context.current else None
    while frame:
        module = str(frame.f_globals.get("__name__")) + "."
        if "importlib" in module or module.startswith(but_not_through):
            return False
        if module.startswith(tuple(_packages)):
            return True
        frame = frame.f_back
    return False


def _audit(event: str, values: tuple[Any, ...]) -> None:
    """Refuses what a library does to the machine through other modules, such as `codecs`."""
    if event not in _GUARDED or (event, *values) == ("sqlite3.connect", ":memory:"):
        return
    # An `open` by compiled code has only a mode, and no flags.
    is_reading = event == "open" and not (values[2] & _WRITING or {*"wax+"} & {*(values[1] or "")})
    if is_program:
        is_listing = event in ("os.listdir", "os.scandir")
        is_loading = (
            is_listing or is_code(os.path.normpath(str(values[0])))
        ) and not _is_in_library()
        is_allowed = (is_reading or is_listing) and (is_loading or is_in_package(values[0]))
        if event == "open" and not is_reading and is_in_package(values[0]):
            _surroundings().lack("the right to write in a package")
            raise PermissionError(errno.EACCES, os.strerror(errno.EACCES))
    else:  # A traceback reads source files.
        is_allowed = is_reading and str(values[0]).endswith(".py") or not _is_in_library(_TOOLS)
    if not (is_allowed or is_reading and is_placeholder(str(values[0]))):
        path = f" of {values[0]!r}" if values and isinstance(values[0], str) else ""
        way = "turn off what calls it, or pass the package that does so to `sandbox`"
        name = f"way to simulate this {event}{path}"
        (_refusal(name) if is_program else _refusal(name, way))()


class _Diverted:
    """Lets a library reach a stand-in through other modules too, such as `uuid`.

    Like a built-in function, it does not become a method in a class.
    """

    def __init__(self, real: Any, stand_in: Callable[..., Any]) -> None:
        self.__name__, self.__module__ = real.__name__, real.__module__
        # Not `real` itself, which `replace_everywhere` would replace.
        self._real, self._stand_in = real.__call__, stand_in

    def __call__(self, *values: Any, **options: Any) -> Any:
        is_ours = is_importing() or _is_in_library()
        return (self._stand_in if is_ours else self._real)(*values, **options)

    def __reduce__(self) -> str:
        return str(self.__name__)


def _divert_method(owner: type, name: str, stand_in: Callable[..., Any]) -> None:
    real = getattr(owner, name)

    @functools.wraps(real)
    def method(*values: Any, **options: Any) -> Any:
        is_ours = is_importing() or _is_in_library(but_not_through=("pdb.",))
        return (stand_in if is_ours else real)(*values, **options)

    setattr(owner, name, method)


def _wait(awaited: object, timeout: float | None = None) -> bool:
    """No other thread can end a wait, so all of its time passes."""
    if timeout is None:
        _refuse("the library waits for another thread, and the sandbox has no threads")
    _sleep(max(timeout or 0, 0))
    return False


def _change_built_in(kind: type, methods: dict[str, Any]) -> None:
    (attributes,) = gc.get_referents(vars(kind))
    attributes.update(methods)
    ctypes.pythonapi.PyType_Modified(ctypes.py_object(kind))


def _divert_locks() -> None:
    kind = type(threading.Lock())
    real = kind.acquire

    def acquire(lock: Any, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout > 0 and lock.locked() and _is_in_library():
            return _wait(lock, timeout)
        return real(lock, blocking, timeout)

    _change_built_in(kind, {"acquire": acquire})


def _divert_calendar() -> list[tuple[Any, Any]]:
    """Gives `datetime.now` and the like the clock of `time.time`, which is diverted.

    A subclass would not do: libraries compare types. So this changes the classes themselves.
    Returns the methods that are already bound, each with its replacement.
    """

    def now(cls: Any, tz: datetime.tzinfo | None = None) -> Any:
        return cls.fromtimestamp(time.time(), tz)

    def utcnow(cls: Any) -> Any:
        return cls.now(datetime.timezone.utc).replace(tzinfo=None)

    def today(cls: Any) -> Any:
        return cls.fromtimestamp(time.time())

    for kind, methods in [(datetime.datetime, (now, utcnow)), (datetime.date, (today,))]:
        _change_built_in(kind, {each.__name__: classmethod(each) for each in methods})
    return [
        (each, getattr(each.__self__, each.__name__))
        for each in gc.get_objects()
        if type(each) is BuiltinMethodType
        and each.__name__ in ("now", "utcnow", "today")
        and datetime.date in getattr(each.__self__, "__mro__", ())
    ]


def guard(prefixes: tuple[str, ...], diverted: list[tuple[Any, str, Callable[..., Any]]]) -> None:
    """Guards these packages. `diverted` lists a module, a name in it, and its stand-in."""
    if not _packages:
        sys.addaudithook(_audit)
        reals = ((getattr(owner, name), stand_in) for owner, name, stand_in in diverted)
        replace_everywhere([(old, _Diverted(old, new)) for old, new in reals] + _divert_calendar())
        _divert_method(threading.Thread, "start", _refusal("threads"))
        _divert_method(threading.Condition, "wait", _wait)
        _divert_locks()
        real_seed = random.Random.seed

        def seed(self: random.Random, a: Any = None, version: int = 2) -> None:
            if a is None and is_importing():
                real_seed(self, _imports[-1].random.getrandbits(64))
                unseeded.append((self, self.getstate(), foreign_importer()))
            else:
                is_ours = a is None and _is_in_library()
                real_seed(self, _generator().getrandbits(64) if is_ours else a, version)

        random.Random.seed = seed  # type: ignore[method-assign]
        _context.make_surroundings = Surroundings
    _packages.extend(each for each in prefixes if each not in _packages)
    # The compiled form would wait in real time.
    _patches.set_attribute(queue, "SimpleQueue", vars(queue)["_PySimpleQueue"])
    # A run must not depend on the machine's time zone.
    _patches.undo.append(functools.partial(set_variables, set_variables({"TZ": DEFAULT["zone"]})))


def watch_generators() -> None:
    """From now on, no step may draw from a generator that exists already."""
    _watched[:] = [each for each in gc.get_objects() if type(each) is random.Random]
    _states[:] = [_state_of(each) for each in _watched]
    if _context.current:
        _surroundings()
