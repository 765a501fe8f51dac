"""Finds the code and the objects through which a library could still reach the real clock."""

from __future__ import annotations

import collections
import contextlib
import functools
import gc
import sys
import sysconfig
from collections.abc import Iterable
from importlib.machinery import EXTENSION_SUFFIXES
from types import CellType, FrameType, FunctionType, MemberDescriptorType, ModuleType
from typing import Any

# These modules of Python run code that the sandbox cannot see, and that can read the clock.
_OPAQUE = ("ctypes", "sqlite3")
_STANDARD_FOLDER = sysconfig.get_path("stdlib")


def package_of(name: object) -> str:
    return str(name).partition(".")[0]


def modules_of(packages: Iterable[str]) -> dict[str, ModuleType]:
    """The modules of these packages that are loaded."""
    prefixes = tuple(name + "." for name in packages)
    return {
        name: module
        for name, module in list(sys.modules.items())
        if (name + ".").startswith(prefixes) and isinstance(module, ModuleType)
    }


def _file(module: object) -> str:
    return str(getattr(module, "__dict__", {}).get("__file__") or "")


def is_foreign(package: str) -> bool:
    """Whether a loaded package is neither Python's nor ours, or runs foreign code."""
    module = sys.modules.get(package)
    if module is None or package in ("nocturne", "__main__", *sys.builtin_module_names):
        return False
    path = _file(module)
    return package in _OPAQUE or "-packages" in path or not path.startswith(_STANDARD_FOLDER)


def is_standard(path: str) -> bool:
    return path.startswith((_STANDARD_FOLDER, "<frozen ")) and "-packages" not in path


def foreign_importer() -> list[str]:
    """The innermost module whose top level is running, unless it is Python's."""
    frame = sys._getframe()
    while frame.f_back and frame.f_code.co_name != "<module>":
        frame = frame.f_back
    return [] if is_standard(frame.f_code.co_filename) else [str(frame.f_globals.get("__name__"))]


def is_called_by_program(but_not_through: tuple[str, ...]) -> bool:
    """False if Python makes the current call to load code, or in one of these modules."""
    loaders = ("importlib.", "_frozen_importlib", "linecache.", "traceback.", *but_not_through)
    frame: FrameType | None = sys._getframe()
    while frame:
        module = f"{frame.f_globals.get('__name__')}."
        if module.startswith(loaders):
            return False
        if not module.startswith("nocturne.") and not is_standard(frame.f_code.co_filename):
            break
        frame = frame.f_back
    return True


def is_compiled(name: str, module: ModuleType) -> bool:
    return name in _OPAQUE or _file(module).endswith(tuple(EXTENSION_SUFFIXES))


def imports_of(module: ModuleType) -> set[str]:
    """The foreign packages from which the module's global names come."""
    names = set()
    for value in list(vars(module).values()):
        # `type`, because `isinstance` asks a proxy for its class, which can run any code.
        kind = type(value)
        if issubclass(kind, ModuleType):
            names.add(vars(value).get("__name__"))
        elif issubclass(kind, (type, FunctionType, type(len))) or "cython" in kind.__name__:
            names.add(getattr(value, "__module__", None))
        names.add(kind.__module__)
    return {package for package in map(package_of, names) if is_foreign(package)}


def replace_everywhere(replacements: list[tuple[Any, Any]]) -> None:
    """Makes each object that holds the first value of a pair hold the second.

    Other packages may have taken a function before the sandbox replaced it in its module.
    """
    new = {id(old): fresh for old, fresh in replacements}
    # A class caches its attributes, so they must not change only in its dictionary.
    for kind in [each for each in gc.get_objects() if issubclass(type(each), type)]:
        for name, value in list(vars(kind).items()):
            if id(value) in new:
                type.__setattr__(kind, name, new[id(value)])
    olds = tuple(old for old, _ in replacements)
    ours = {id(olds), *map(id, replacements)}
    copies = []
    for holder in gc.get_referrers(*olds):
        if id(holder) in ours:
            continue
        if issubclass(type(holder), tuple):
            copy = tuple.__new__(type(holder), [new.get(id(each), each) for each in holder])
            copies.append((holder, copy))
        else:
            _replace_in(holder, new)
    # A tuple cannot change, so its holders get a copy.
    if copies:
        replace_everywhere(copies)


def _replace_in(holder: Any, new: dict[int, Any]) -> None:
    def swap(value: Any) -> Any:
        return new.get(id(value), value)

    kind = type(holder)
    if issubclass(kind, dict):
        if package_of(dict.get(holder, "__name__")) != "nocturne":
            for key in [key for key, value in dict.items(holder) if id(value) in new]:
                holder[key] = swap(holder[key])
    elif issubclass(kind, (list, collections.deque)):
        for index, value in enumerate(list(holder)):
            holder[index] = swap(value)
    elif kind is CellType:
        holder.cell_contents = swap(holder.cell_contents)
    elif kind is FunctionType:
        holder.__defaults__ = swap(holder.__defaults__)
    elif kind in (staticmethod, classmethod):
        kind.__init__(holder, swap(holder.__func__))
    elif kind is functools.partial:
        holder.__setstate__((swap(holder.func), swap(holder.args), holder.keywords, vars(holder)))
    else:
        members = (item for base in kind.__mro__ for item in vars(base).items())
        slots = [name for name, each in members if type(each) is MemberDescriptorType]
        for name in [*slots, *getattr(holder, "__dict__", ())]:
            # A slot may be empty, or cannot be written.
            with contextlib.suppress(AttributeError, TypeError):
                if id(value := object.__getattribute__(holder, name)) in new:
                    object.__setattr__(holder, name, swap(value))
