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
from ._qualified import COMPREHENSIONS, qualified_name

_STRING = r""""(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
_MAX_LINES_OF_STATEMENT = 20
# A function and its statement.
_Frame = tuple[str, str]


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
    stack = _stack_of(error) if error.__traceback__ else traceback.walk_stack(sys._getframe())
    library, own = _frames(stack)
    # A frame of an installed library must not take the place of one of the user's.
    kind = _type(error, []) + (f" [{_place(library).strip()}]" if library else "")
    return {"text": text, "type": kind, "frames": own}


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
            library, own = _frames(_stack_of(cause))
            causes.add(_type(cause, seen) + _place(library + own))
    return name + "".join(f" [from {each}]" for each in sorted(causes))


def _place(frames: list[_Frame]) -> str:
    place = " < ".join(f"{function} ({code})" for function, code in frames)
    return place and " in " + place


def _stack_of(error: BaseException) -> Iterable[tuple[FrameType, int]]:
    return reversed(list(traceback.walk_tb(error.__traceback__)))


def _frames(stack: Iterable[tuple[FrameType, int]]) -> tuple[list[_Frame], list[_Frame]]:
    """Three frames of the installed library that has failed, if any, and three of its caller.

    The stack begins with the innermost. A program that is itself installed counts as the caller.
    """
    calls: list[tuple[FrameType, int]] = []
    for frame, line in stack:
        # The caller of `serve` is no part of a step.
        if frame.f_globals.get("__name__") == f"{__package__}._serve":
            break
        if not is_users(frame.f_code.co_filename):
            continue
        # From Python 3.12 on, a comprehension runs in the frame of its function.
        if calls and calls[-1][0].f_code.co_name in COMPREHENSIONS:
            line = calls.pop()[1]
        calls.append((frame, line or 0))
    own = [call for call in calls if "-packages" not in call[0].f_code.co_filename] or calls
    library = calls[: calls.index(own[0])] if own else []
    return [_frame(*each) for each in library[:3]], [_frame(*each) for each in own[:3]]


def _frame(frame: FrameType, line: int) -> _Frame:
    code, module = frame.f_code, frame.f_globals.get("__name__")
    function = qualified_name(code)
    if module not in (None, "__main__"):
        function = f"{module}.{function}"
    lines = linecache.getlines(code.co_filename)
    if not 0 < line <= len(lines):
        return function, f"+{line - code.co_firstlineno}"
    statement = _statement(lines, line)
    earlier = sum(_statement(lines, each) == statement for each in range(code.co_firstlineno, line))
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
