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

_STRING = "|".join(
    rf"{quote * 3}(?:\\[\s\S]|[^\\])*?{quote * 3}|{quote}(?:\\.|[^{quote}\\\n])*{quote}"
    for quote in "\"'"
)
_LINE_BREAK = " \\ "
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
    # The code that Python generates for a dataclass differs between its versions.
    is_generated = code.co_filename == "<string>" and code.co_name.startswith("__")
    function = code.co_name if is_generated else qualified_name(code)
    if module not in (None, "__main__"):
        function = f"{module}.{function}"
    lines = linecache.getlines(code.co_filename)
    if is_generated or not 0 < line <= len(lines):
        return function, "generated" if is_generated else f"+{line - code.co_firstlineno}"
    *earlier, statement = _statements(lines, min(code.co_firstlineno, line), line)
    count = earlier.count(statement)
    return function, statement + (f" #{count + 1}" if count else "")


def _statements(lines: list[str], first: int, last: int) -> list[str]:
    """The whole statements from one line to another, without comments.

    The versions of Python blame different lines of a statement.
    """
    statements: list[str] = []
    parts: list[str] = []
    depth = 0
    code = re.sub(f"({_STRING})|#.*", r"\1", "".join(lines[first - 1 :]))
    bare = re.sub(_STRING, lambda text: "_" + "\\\n" * text[0].count("\n"), code)
    for number, (text, outline) in enumerate(zip(code.split("\n"), bare.split("\n")), first):
        parts.append(text.strip())
        depth += sum(map(outline.count, "([{")) - sum(map(outline.count, ")]}"))
        if depth > 0 or outline.endswith("\\"):
            continue
        statements.append(_LINE_BREAK.join([*filter(None, parts)][:_MAX_LINES_OF_STATEMENT]))
        parts = []
        depth = 0
        if number >= last:
            return statements
    return [*statements, lines[last - 1].strip()]
