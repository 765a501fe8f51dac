"""The field `panic` of a reply: the type and the frames that identify a failure."""

from __future__ import annotations

import linecache
import os
import re
import sys
import traceback
from collections.abc import Iterable
from types import FrameType
from typing import Any

from ._holders import is_standard

_STRING = r""""(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
_MAX_LINES_OF_STATEMENT = 20


def is_users(path: str) -> bool:
    return not is_standard(path) and os.path.dirname(path) != os.path.dirname(__file__)


def cause_of(error: BaseException) -> tuple[BaseException | None, str]:
    """The error that led to this one, and the line that Python prints between the two."""
    if error.__cause__ or error.__suppress_context__:
        link = "The above exception was the direct cause of the following exception:"
        return error.__cause__, link
    return error.__context__, "During handling of the above exception, another exception occurred:"


def panic_of(error: BaseException, text: str) -> dict[str, Any]:
    """An error that was never raised, as for `os._exit`, has the frames of the caller."""
    frames = (
        _frames_of(error) if error.__traceback__ else _frames(traceback.walk_stack(sys._getframe()))
    )
    return {"text": text, "type": _type(error, []), "frames": frames}


def _type(error: BaseException, seen: list[BaseException]) -> str:
    """It includes the causes, because one handler or one task group can raise for many bugs."""
    seen.append(error)
    name = type(error).__qualname__
    if isinstance(error, SystemExit) and isinstance(error.code, int):
        name += f" {error.code}"
    is_group = any(each.__name__ == "BaseExceptionGroup" for each in type(error).__mro__)
    members = getattr(error, "exceptions", ()) if is_group else ()
    causes = set()
    for cause in (*members, cause_of(error)[0]):
        if cause is not None and len(seen) < 50 and not any(cause is each for each in seen):
            place = " < ".join(f"{function} ({code})" for function, code in _frames_of(cause))
            causes.add(_type(cause, seen) + (place and " in " + place))
    return name + "".join(f" [from {each}]" for each in sorted(causes))


def _frames_of(error: BaseException) -> list[tuple[str, str]]:
    return _frames(reversed(list(traceback.walk_tb(error.__traceback__))))


def _frames(stack: Iterable[tuple[FrameType, int]]) -> list[tuple[str, str]]:
    """The first three of the user's, from a stack that begins with the innermost.

    An installed library may fail in one way for many callers, so it fills at most two of them.
    """
    calls: list[tuple[FrameType, int]] = []
    for frame, line in stack:
        # The caller of `serve` is no part of a step.
        if frame.f_globals.get("__name__") == f"{__package__}._serve":
            break
        if is_users(frame.f_code.co_filename):
            calls.append((frame, line or 0))
    own = next((i for i, (f, _) in enumerate(calls) if "-packages" not in f.f_code.co_filename), 0)
    return [_frame(*each) for each in calls[:2] + calls[max(own, 2) :][:1]]


def _frame(frame: FrameType, line: int) -> tuple[str, str]:
    code, module = frame.f_code, frame.f_globals.get("__name__")
    function = getattr(code, "co_qualname", code.co_name)
    if module not in (None, "__main__"):
        function = f"{module}.{function}"
    lines = linecache.getlines(code.co_filename)
    if not 0 < line <= len(lines):
        return function, f"+{line - code.co_firstlineno}"
    statement = _statement(lines, line)
    # Before Python 3.11, the name lacks the class, so an equal method of another class counts too.
    first = code.co_firstlineno if hasattr(code, "co_qualname") else 1
    earlier = sum(_statement(lines, each) == statement for each in range(first, line))
    return function, statement + (f" #{earlier + 1}" if earlier else "")


def _statement(lines: list[str], number: int) -> str:
    """The code from this line until its brackets close, without comments."""
    parts, depth = [], 0
    for line in lines[number - 1 : number - 1 + _MAX_LINES_OF_STATEMENT]:
        parts.append(re.sub(f"({_STRING})|#.*", r"\1", line).strip())
        bare = re.sub(_STRING, "", parts[-1])
        depth += sum(map(bare.count, "([{")) - sum(map(bare.count, ")]}"))
        if depth <= 0 and not bare.endswith("\\"):
            break
    return " ".join(filter(None, parts))
