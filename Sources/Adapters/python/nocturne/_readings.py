"""Notes the variables and the arguments that a program's top levels read, before it has a role."""

from __future__ import annotations

import contextlib
import os
import re
import sys
from collections.abc import Callable, Iterator
from types import FrameType
from typing import Any

# No variable has these names. They stand for the list of all variables, and that of all arguments.
ALL, ARGUMENTS = "=variables", "=arguments"
_MAY_READ = re.compile(rb"environ|getenv|expandvars|expanduser|getuser|\bhome\(|argv|parse_\w*args")
_STANDARD_FOLDER = os.path.dirname(os.__file__)

# For each name, the value and the place of its first reading.
readings: dict[str, tuple[str | None, str]] = {}
listeners: list[Callable[[str], None]] = []
# The files whose code has run before `_watch`, each with its last such line.
_unwatched: dict[str, int | None] = {}
_Environment: Any = type(os.environ)


class _WatchedEnvironment(_Environment):  # type: ignore[misc]
    def __getitem__(self, key: Any) -> Any:
        try:
            value = super().__getitem__(key)
        except KeyError as error:
            _note(os.fsdecode(key))
            hint = "hint: the first process has no role; read this with a default, or inside main"
            vars(error)["__notes__"] = [hint]
            raise
        _note(os.fsdecode(key), os.fsdecode(value))
        return value

    def __iter__(self) -> Iterator[Any]:
        _note(ALL)
        names: Iterator[Any] = super().__iter__()
        return names


class _WatchedArguments(list[str]):
    """Notes each use whose result would change with further arguments."""

    def __getitem__(self, index: Any) -> Any:
        end = index.stop if isinstance(index, slice) else index + 1
        if end is None or not 0 < end <= len(first_arguments):
            _note(ARGUMENTS)
        return super().__getitem__(index)

    def __iter__(self) -> Iterator[str]:
        _note(ARGUMENTS)
        return super().__iter__()

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def __contains__(self, word: object) -> bool:
        return word in list(self)


first_arguments, first_folder = list(sys.argv), os.path.realpath("/proc/self/cwd")
_real_arguments, _watched_arguments = sys.argv, _WatchedArguments(sys.argv)


def _frames() -> Iterator[FrameType]:
    frame: FrameType | None = sys._getframe()
    while frame:
        yield frame
        frame = frame.f_back


def _is_standard(path: str) -> bool:
    return path.startswith((_STANDARD_FOLDER, "<frozen ")) and "-packages" not in path


def _note(name: str, value: str | None = None) -> None:
    """Leaves out what this adapter reads, and what Python reads to load one of its own modules."""
    if type(os.environ) is not _WatchedEnvironment:
        return
    for frame in _frames():
        path, module = frame.f_code.co_filename, str(frame.f_globals.get("__name__"))
        if module == __name__:
            continue
        if module.startswith("nocturne.") or path.startswith("<frozen importlib"):
            return
        if not _is_standard(path):
            place = f"{os.path.basename(path)}:{frame.f_lineno}"
            # The readings on the line of a listing only copy it.
            if readings.get(ALL) != (None, place):
                readings.setdefault(name, (value, place))
            for listener in listeners:
                listener(name)
            return


def _watch() -> None:
    os.environ.__class__ = os.environb.__class__ = _WatchedEnvironment
    sys.argv = _watched_arguments
    names = list(sys.modules)
    for name in names[names.index("site") + 1 :] if "site" in names else names:
        path = getattr(sys.modules[name], "__dict__", {}).get("__file__")
        if path and not _is_standard(path) and name.partition(".")[0] != "nocturne":
            _unwatched[path] = None
    for frame in reversed(list(_frames())):
        path, module = frame.f_code.co_filename, str(frame.f_globals.get("__name__"))
        if not _is_standard(path) and module.partition(".")[0] != "nocturne":
            _unwatched[path] = frame.f_lineno if frame.f_code.co_name == "<module>" else None


def stop_watching() -> None:
    os.environ.__class__ = os.environb.__class__ = _Environment
    if sys.argv is _watched_arguments:
        _real_arguments[:] = _watched_arguments.copy()
        sys.argv = _real_arguments


def argument_lists() -> list[list[str]]:
    """A module may have imported any of these as `argv`."""
    lists = sys.argv, _real_arguments, _watched_arguments
    return list({id(each): each for each in lists}.values())


def may_have_missed_some() -> bool:
    """Whether code that has run before this module's import may have read a setting."""
    for path, last in _unwatched.items():
        with contextlib.suppress(OSError), open(path, "rb") as file:
            if any(map(_MAY_READ.search, file.readlines()[:last])):
                return True
    return False


if os.getenv("NOCTURNE_WIRE"):
    _watch()
