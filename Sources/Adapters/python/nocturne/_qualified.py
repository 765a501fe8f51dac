"""The name of a function with its class, equal under every version of Python."""

from __future__ import annotations

import inspect
import linecache
import warnings
from collections.abc import Iterator
from types import CodeType

COMPREHENSIONS = ("<listcomp>", "<setcomp>", "<dictcomp>")


def qualified_name(code: CodeType) -> str:
    """Python 3.11 records the name in the code. Before that, only the source has it."""
    name: str = getattr(code, "co_qualname", "") or _name_in_source(code)
    return ".".join(part for part in name.split(".") if part not in COMPREHENSIONS)


def _name_in_source(code: CodeType) -> str:
    source = "".join(linecache.getlines(code.co_filename))
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            module = compile(source, code.co_filename, "exec", dont_inherit=True)
    except (SyntaxError, ValueError):
        return code.co_name
    for inner, name in _nested(module, ""):
        if (inner.co_name, inner.co_firstlineno) == (code.co_name, code.co_firstlineno):
            return name
    return code.co_name


def _nested(code: CodeType, prefix: str) -> Iterator[tuple[CodeType, str]]:
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            name = prefix + inner.co_name
            yield inner, name
            is_function = inner.co_flags & inspect.CO_NEWLOCALS
            has_locals = is_function and inner.co_name not in (*COMPREHENSIONS, "<genexpr>")
            yield from _nested(inner, name + (".<locals>." if has_locals else "."))
