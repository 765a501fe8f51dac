"""Hashes that are no addresses, so that a set of tasks or peers has one order in every process."""

from __future__ import annotations

import contextlib
import gc
import weakref
from typing import Any

from . import _context
from ._holders import is_foreign, package_of
from ._surroundings import _generator

# By address. The weak reference removes the entry before another object can get that address.
_hashes: dict[int, tuple[int, object]] = {}


def _drawn_hash(value: Any) -> int:
    key = id(value)
    if key not in _hashes:
        # A later base class may hash by value.
        methods = (vars(base).get("__hash__", _drawn_hash) for base in type(value).__mro__)
        inherited = next(each for each in methods if each is not _drawn_hash)
        if inherited is not object.__hash__ or _context.current is None:
            return int(inherited(value))
        _hashes[key] = _generator().getrandbits(60), weakref.ref(value, lambda _: _hashes.pop(key))
    return _hashes[key][0]


def draw_hashes(*others: type) -> None:
    """Changes these classes, and those of the program and of asyncio that exist by now."""
    objects = gc.get_objects()
    kinds = {each for each in objects if issubclass(type(each), type) and _is_open(each)}
    kinds.update(others)
    for kind in kinds:
        with contextlib.suppress(TypeError):  # The class is compiled.
            type.__setattr__(kind, "__hash__", _drawn_hash)
    # These may be in a set already.
    for each in objects:
        if type(each) in kinds:
            _hashes[id(each)] = object.__hash__(each), each


def _is_open(kind: Any) -> bool:
    package = package_of(getattr(kind, "__module__", None))
    is_programs = package in ("__main__", "asyncio") or is_foreign(package)
    is_by_address = is_programs and kind.__hash__ is object.__hash__
    return is_by_address and kind.__weakrefoffset__ != 0 and not issubclass(kind, type)
