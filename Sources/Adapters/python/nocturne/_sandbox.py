"""Stand-ins for the modules through which a library reaches files, clocks and randomness."""

from __future__ import annotations

import _thread
import builtins
import contextlib
import fcntl
import functools
import glob
import importlib
import io
import mmap
import os
import pathlib
import random
import select
import shutil
import signal
import sys
import tempfile
import time
import uuid
from collections.abc import Callable, Iterable
from time import asctime, gmtime, strftime
from types import BuiltinMethodType, FunctionType, MethodType, ModuleType
from typing import Any

from . import _context, _patches
from ._context import SECOND
from ._copies import ioctl, reading_into
from ._file_calls import (
    OS_FILE_CALLS,
    _absolute,
    _exists,
    _fcntl,
    _flock,
    _lockf,
    _open,
    _refusing_options,
    keep_to_plain_calls,
)
from ._files import _files
from ._holders import imports_of, is_compiled, is_foreign, modules_of, package_of
from ._machine_calls import MACHINE_CALLS
from ._mapping import Mapping
from ._patches import set_attribute, set_item
from ._paths import _Path
from ._surroundings import (
    _drawing,
    _generator,
    _import_module,
    _monotonic_clock,
    _refusal,
    _refuse,
    _sleep,
    _wall_clock,
    guard,
    imported_inside,
    importing,
    is_importing,
    trusted_packages,
    watch_generators,
)


def _clock_of(clock: int) -> int:
    return _wall_clock() if clock == time.CLOCK_REALTIME else _monotonic_clock()


def _calendar_time(seconds: float | None = None) -> time.struct_time:
    return gmtime(_wall_clock() / SECOND if seconds is None else seconds)


_REPLACED: dict[ModuleType, dict[str, Any]] = {
    pathlib: {"Path": _Path, "PosixPath": _Path},
    time: {
        "time": lambda: _wall_clock() / SECOND,
        "time_ns": lambda: _wall_clock() * 1_000,
        **dict.fromkeys(["monotonic", "perf_counter"], lambda: _monotonic_clock() / SECOND),
        **dict.fromkeys(["monotonic_ns", "perf_counter_ns"], lambda: _monotonic_clock() * 1_000),
        "clock_gettime": lambda clock: _clock_of(clock) / SECOND,
        "clock_gettime_ns": lambda clock: _clock_of(clock) * 1_000,
        "sleep": _sleep,
        # A node's time zone is UTC.
        **dict.fromkeys(["gmtime", "localtime"], _calendar_time),
        "strftime": lambda format, when=None: strftime(format, when or _calendar_time()),
        "asctime": lambda when=None: asctime(when or _calendar_time()),
        "ctime": lambda seconds=None: asctime(_calendar_time(seconds)),
    },
    random: {name: _drawing(name) for name in random.__all__ if name.islower()},
    os.path: {
        **dict.fromkeys(["exists", "lexists"], _exists),
        "islink": lambda path: False,
        "samefile": lambda one, other: _files()._status(one) == _files()._status(other),
        "isfile": lambda path: _files().exists(path),
        "isdir": lambda path: _files().is_folder(path),
        **dict.fromkeys(["abspath", "realpath"], _refusing_options("realpath", _absolute)),
        "getsize": lambda path: _files().size(path),
    },
    os: {
        **OS_FILE_CALLS,
        **MACHINE_CALLS[os],
        "fdopen": _open,
        "readinto": reading_into(OS_FILE_CALLS["read"]),
        "process_cpu_count": MACHINE_CALLS[os]["cpu_count"],
        "urandom": lambda count: _generator().randbytes(count),
    },
    fcntl: {
        "flock": _flock,
        "fcntl": _fcntl,
        "lockf": _lockf,
        "ioctl": ioctl,
    },
    mmap: {"mmap": Mapping},
    io: {"open": _open},
}
# The functions that do not touch the machine. A stand-in refuses all others.
_HARMLESS = {
    *("basename", "dirname", "isabs", "join", "normpath", "split", "splitext"),
    *("splitdrive", "commonpath", "commonprefix", "normcase"),
    *("splitroot", "isjunction", "isdevdrive"),
    *("fspath", "fsencode", "fsdecode", "getenv", "strerror", "text_encoding"),
}
# Not the function itself, which `guard` would replace here too.
_real_uuid1 = uuid.uuid1.__call__  # type: ignore[operator]
_real_uuids = {name: getattr(uuid, name).__call__ for name in {"uuid6", "uuid7"} & {*vars(uuid)}}
_DIVERTED: list[tuple[Any, str, Callable[..., Any]]] = [
    *((time, name, each) for name, each in _REPLACED[time].items()),
    *((module, *each) for module, calls in MACHINE_CALLS.items() for each in calls.items()),
    (importlib, "import_module", _import_module),
    (os, "urandom", _REPLACED[os]["urandom"]),
    *(
        (module, name, _refusal(f"{module.__name__}.{name}"))
        for module, names in [
            (time, ["process_time", "process_time_ns", "thread_time", "thread_time_ns"]),
            (os, ["times"]),
            (signal, ["alarm", "setitimer"]),
            (select, ["select"]),
            # These keep their last time in a global variable.
            (uuid, ["uuid1", "uuid6", "uuid7"]),
            (_thread, ["start_new_thread", "start_joinable_thread"]),
        ]
        for name in names
        if hasattr(module, name)
    ),
]
_WRAPPERS = (staticmethod, classmethod)
_GENERATORS = (random.Random, random.SystemRandom)
_METHODS = (MethodType, BuiltinMethodType)
_DANGEROUS_CLASSES = (io.FileIO, random.SystemRandom)


class _StandIn(ModuleType):
    def __init__(self, module: ModuleType) -> None:
        super().__init__(module.__name__)
        for name, value in vars(module).items():
            is_class = isinstance(value, type) and value not in _DANGEROUS_CLASSES
            # What pathlib imports is not its own to replace. `guard` covers the rest.
            is_safe = module is pathlib or is_class or not callable(value) or name in _HARMLESS
            setattr(self, name, value if is_safe else _refusal(f"{module.__name__}.{name}"))
        # A library may ask whether this Python has a function.
        vars(self).update(each for each in _REPLACED[module].items() if hasattr(module, each[0]))


def _make_stand_ins() -> dict[ModuleType, ModuleType]:
    """The modules that only combine the calls of `os` run their own code on its stand-in."""
    stand_ins: dict[ModuleType, ModuleType] = {each: _StandIn(each) for each in _REPLACED}
    names = vars(stand_ins[os])
    names["path"] = stand_ins[os.path]
    for name in filter(names.get, ["walk", "_walk"]):
        walk = getattr(os, name)
        names[name] = FunctionType(walk.__code__, names, name, walk.__defaults__)

    def import_stand_in(*values: Any) -> ModuleType:
        module = importlib.__import__(*values)
        return stand_ins.get(module, module)

    own = {**vars(builtins), "open": _open, "__import__": import_stand_in}
    for module in (glob, shutil, tempfile):
        copy = stand_ins[module] = ModuleType(module.__name__)
        vars(copy)["__builtins__"] = own
        exec(vars(module)["__loader__"].get_code(module.__name__), vars(copy))  # noqa: S102
    vars(stand_ins[shutil]).update(Error=shutil.Error, SameFileError=shutil.SameFileError)
    keep_to_plain_calls(stand_ins[shutil], stand_ins[tempfile])
    return stand_ins


class _Dependencies:
    """The packages that a library imports, directly or through others."""

    def __init__(self, libraries: Iterable[str], trusted: Iterable[str]) -> None:
        self.trusted = {package_of(name) for name in trusted}
        self.packages = set(filter(is_foreign, map(package_of, libraries)))
        self.done: set[str] = set()

    def find_obstacle(self) -> str | None:
        """The reason to refuse the modules that are new since the last call, if there is one."""
        compiled, early = set(), set()
        while new := modules_of(self.packages - self.trusted).keys() - self.done:
            self.done |= new
            for name in new:
                if is_compiled(name, sys.modules[name]):
                    compiled.add(package_of(name))
                if name == package_of(name) and name not in imported_inside:
                    early.add(name)
                self.packages |= imports_of(sys.modules[name])
        _context.early_imports += sorted(early)
        if not compiled:
            return _context.refusal_of_early_imports(sorted(early))
        return (
            f"the library uses compiled code in {', '.join(sorted(compiled))}, and the sandbox "
            "cannot see whether that reads a clock, a file or random numbers. If it does not, "
            f"pass trusted={sorted(self.trusted | compiled)} to `sandbox`"
        )


def install(libraries: list[str], trusted: list[str]) -> None:
    """See `nocturne.sandbox`."""
    names = tuple(name + "." for name in libraries)
    guard(names, _DIVERTED)
    with importing():
        for name in libraries:
            importlib.import_module(name)
    dependencies = _Dependencies(libraries, trusted)
    trusted_packages.update(dependencies.trusted)
    stand_ins = _make_stand_ins()
    # By identity, so that `from time import monotonic as now` is found too.
    replacements: dict[int, Any] = {id(builtins.open): _open}
    for module, stand_in in stand_ins.items():
        replacements[id(module)] = stand_in
        for name, value in vars(module).items():
            if callable(value) and name[0] != "_" and getattr(stand_in, name) is not value:
                replacements.setdefault(id(value), getattr(stand_in, name))
    done: set[str] = set()
    # Every module holds the built-in names, which all other code uses too.
    patched: dict[int, Any] = {id(vars(builtins)): builtins}
    loaded = 0

    def replaced(value: Any) -> Any:
        if type(value) is _Path.__mro__[1]:
            return _Path(value)
        # A generator outside the nodes would carry its state from one run to the next.
        if type(value) in _GENERATORS:
            return stand_ins[random]
        if type(value) in _METHODS and type(value.__self__) in _GENERATORS:
            return replacements.get(id(value)) or _drawing(value.__name__)
        if type(value) is functools.partial and replaced(value.func) is not value.func:
            return functools.partial(replaced(value.func), *value.args, **value.keywords)
        if type(value) is tuple and any(replaced_item(each) is not each for each in value):
            return tuple(map(replaced_item, value))
        if type(value) in (list, dict) and id(value) not in patched:
            patched[id(value)] = value
            for key, each in list(value.items() if type(value) is dict else enumerate(value)):
                set_item(value, key, replaced_item(each))
        return replacements.get(id(value), value)

    def replaced_item(value: Any) -> Any:
        """A table of modules, such as `sys.modules`, must keep them."""
        return value if isinstance(value, ModuleType) else replaced(value)

    def is_ours(value: Any, module: str) -> bool:
        """Whether this is a class of the module, or an object of one of the library's classes."""
        if isinstance(value, type):
            return value.__module__ == module
        kind = type(value)
        return kind.__dictoffset__ != 0 and f"{kind.__module__}.".startswith(names)

    def patch(owner: Any, module: str) -> None:
        """Patches a module, class or object, and the defaults and closures of its functions."""
        for key, value in list(vars(owner).items()):
            function = getattr(value, "__func__", value) if type(value) in _WRAPPERS else value
            if replaced(function) is not function:
                new = replaced(function)
                # In a class, a Python function would become a method. A built-in one does not.
                if isinstance(owner, type):
                    set_attribute(owner, key, staticmethod(new) if callable(new) else new)
                else:
                    set_item(vars(owner), key, new)
            elif type(function) is FunctionType and function.__module__ == module:
                if function.__defaults__:
                    defaults = tuple(map(replaced, function.__defaults__))
                    set_attribute(function, "__defaults__", defaults)
                for name, each in (function.__kwdefaults__ or {}).items():
                    set_item(function.__kwdefaults__, name, replaced(each))
                # A dataclass keeps its default factories in a closure.
                for cell in function.__closure__ or ():
                    with contextlib.suppress(ValueError):  # The cell is empty.
                        set_attribute(cell, "cell_contents", replaced(cell.cell_contents))
            elif id(value) not in patched and is_ours(value, module):
                patched[id(value)] = value
                patch(value, module)

    def patch_new_modules() -> None:
        nonlocal loaded
        if loaded == len(sys.modules):
            return
        loaded = len(sys.modules)
        for name, module in list(sys.modules.items()):
            if name not in done and (name + ".").startswith(names):
                done.add(name)
                if "open" not in vars(module):
                    vars(module)["open"] = _open
                    _patches.undo.append(functools.partial(vars(module).pop, "open", None))
                patch(module, name)

    real_import = builtins.__import__
    # The refusal that each import has led to. A later run must meet the same.
    obstacles: dict[tuple[str, str, str], str | None] = {}

    def sandboxed_import(name: str, globals: Any = None, *values: Any, **options: Any) -> Any:
        """Covers the imports inside the library's functions, and later imports of its parts."""
        importer = str((globals or {}).get("__name__"))
        is_library = (importer + ".").startswith(names)
        is_dependency = package_of(importer) in dependencies.packages - dependencies.trusted
        if is_importing() or not (is_library or is_dependency or (name + ".").startswith(names)):
            return real_import(name, globals, *values, **options)
        statement = (importer, name, repr(values[1:]))
        with contextlib.nullcontext() if statement in obstacles else importing():
            module = real_import(name, globals, *values, **options)
        if statement not in obstacles:
            dependencies.packages.update(filter(is_foreign, [package_of(module.__name__)]))
            obstacles[statement] = dependencies.find_obstacle()
            patch_new_modules()
        if reason := obstacles[statement]:
            _refuse(reason)
        return stand_ins.get(module, module) if is_library else module

    if reason := dependencies.find_obstacle():
        _refuse(reason)
    patch_new_modules()
    watch_generators()
    set_attribute(builtins, "__import__", sandboxed_import)
    _patches.installers[names] = lambda: install(list(filter(sys.modules.get, libraries)), trusted)
    _patches.installed.add(names)
