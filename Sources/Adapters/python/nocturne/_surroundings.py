"""A node's clock and random numbers, and the guards that keep a library from the real ones."""

from __future__ import annotations

import functools
import gc
import os
import random
import sys
from collections.abc import Callable
from types import FrameType
from typing import Any

from . import _context
from ._context import SECOND, Context
from ._files import Files
from ._holders import replace_everywhere

# `time.time` starts here, because a library may take 0 for "never": 2001-09-09.
_EPOCH = 10**9 * SECOND
# A loop may wait for the clock. So a reading takes 1 µs, and after this many in a step, 1 ms.
_QUICK_READINGS = 64
# The audit events that change the machine, or depend on what an earlier run has left there.
_GUARDED = {
    *("open", "os.listdir", "os.scandir", "os.mkdir", "os.remove", "os.rename", "sqlite3.connect"),
    *("socket.bind", "socket.connect", "subprocess.Popen", "_thread.start_new_thread"),
    "_thread.start_joinable_thread",
}

# The prefixes of the sandboxed modules' names.
_packages: list[str] = []
# The generators that are older than the sandbox, and their states. No step may change them.
_watched: list[random.Random] = []
_states: list[Any] = []


class Surroundings:
    """The clock and the random numbers of one node."""

    def __init__(self) -> None:
        self.latest = 0
        self.random: random.Random | None = None
        # The time that the library has spent in this step, and its readings of the clock.
        self.elapsed = self.readings = 0
        self.refusal: Exception | None = None
        if _watched:
            _states[:] = [each.getstate() for each in _watched]

    def read_clock(self) -> int:
        self.readings += 1
        self.elapsed += 1 if self.readings <= _QUICK_READINGS else 1_000
        return _EPOCH + _node().now + self.elapsed

    def end_step(self, ctx: Context) -> None:
        # The library may have caught it, and a run must not pass without that call's effect.
        if self.refusal:
            raise self.refusal
        states = [each.getstate() for each in _watched]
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
        raise RuntimeError("a sandboxed library can use files, clocks and `random` only in a step")
    return _context.current


def _files() -> Files:
    return _node().files


def _surroundings() -> Surroundings:
    ctx = _node()
    if ctx._surroundings is None:
        ctx._surroundings = Surroundings()
    return ctx._surroundings


def _wall_clock() -> int:
    return _surroundings().read_clock()


def _monotonic_clock() -> int:
    own = _surroundings()
    own.latest = max(own.latest, own.read_clock())
    return own.latest


def _sleep(seconds: float) -> None:
    _surroundings().elapsed += round(seconds * SECOND)


def _generator() -> random.Random:
    own = _surroundings()
    if own.random is None:
        ctx = _node()
        # `check` refuses so large a choice. With a small one, it would prove too little.
        own.random = random.Random(ctx.choose(2**30))
    return own.random


def _drawing(name: str) -> Callable[..., Any]:
    return lambda *values, **options: getattr(_generator(), name)(*values, **options)


def _refuse(reason: str) -> None:
    error = NotImplementedError(reason)
    if _context.current:
        _surroundings().refusal = error
    raise error


def _refusal(name: str) -> Callable[..., Any]:
    return lambda *values, **options: _refuse(f"the sandbox has no {name}: turn off what calls it")


def _is_in_library(but_not_through: tuple[str, ...] = ("logging.", "pdb.")) -> bool:
    """Whether a sandboxed library has made the current call, in a step.

    By default, log lines do not count: turning the log on must not change a run.
    """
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
    # A traceback reads source files.
    is_reading = event == "open" and not values[2] & (os.O_WRONLY | os.O_RDWR)
    if not (is_reading and str(values[0]).endswith(".py")) and _is_in_library(("pdb.",)):
        path = f" of {values[0]!r}" if values and isinstance(values[0], str) else ""
        _refusal(f"way to simulate this {event}{path}")()


def _diverted(real: Callable[..., Any], stand_in: Callable[..., Any]) -> Callable[..., Any]:
    """Lets a library reach the stand-in through other modules too, such as `uuid`."""
    # A copy, because `replace_everywhere` also changes this closure.
    original = real.__call__  # type: ignore[operator]

    def choose(*values: Any) -> Any:
        return (stand_in if _is_in_library() else original)(*values)

    # A built-in function does not become a method in a class, so this one must not either.
    new = functools.update_wrapper(functools.partial(choose), real)
    del new.__wrapped__
    return new


def guard(prefixes: tuple[str, ...], diverted: list[tuple[Any, str, Callable[..., Any]]]) -> None:
    """Guards these packages. `diverted` lists a module, a name in it, and its stand-in."""
    if not _packages:
        sys.addaudithook(_audit)
        reals = [(getattr(owner, name), stand_in) for owner, name, stand_in in diverted]
        replace_everywhere([(real, _diverted(real, stand_in)) for real, stand_in in reals])
        real_seed = random.Random.seed

        def seed(self: random.Random, a: Any = None, version: int = 2) -> None:
            is_ours = a is None and _is_in_library()
            real_seed(self, _generator().getrandbits(64) if is_ours else a, version)

        random.Random.seed = seed  # type: ignore[method-assign]
        _watched.extend(each for each in gc.get_objects() if type(each) is random.Random)
        _context.make_surroundings = Surroundings
    _packages.extend(prefixes)
    if _context.current:
        _surroundings()
