"""Stand-ins for the modules through which a library reaches files, clocks and randomness."""

from __future__ import annotations

import builtins
import datetime
import fnmatch
import glob
import io
import itertools
import mmap
import os
import pathlib
import random
import shutil
import stat
import sys
import tempfile
import time
from collections.abc import Callable, Iterable
from types import BuiltinMethodType, FunctionType, MethodType, ModuleType
from typing import Any

from ._context import SECOND
from ._files import Path, RawFile, wrap
from ._surroundings import (
    _drawing,
    _files,
    _generator,
    _monotonic_clock,
    _node,
    _refusal,
    _sleep,
    _wall_clock,
    guard,
)


def _raw(descriptor: int) -> RawFile:
    file = _files()._file(descriptor)
    if file is None:
        raise IsADirectoryError(descriptor)
    return file


def _open_descriptor(path: Path, flags: int, mode: int = 0o777) -> int:
    files = _files()
    access = flags & (os.O_WRONLY | os.O_RDWR)
    if not access and files.is_folder(path):
        return files._register(None)
    if flags & os.O_CREAT:
        files.open_raw(path, "x" if flags & os.O_EXCL else "a")
    file = files.open_raw(path, "r+" if access else "r")
    if flags & os.O_TRUNC:
        file.truncate(0)
    if flags & os.O_APPEND:
        file.mode = "a+"
    file.syncs_each_write = bool(flags & (os.O_SYNC | os.O_DSYNC))
    return file.fileno()


def _close_descriptor(descriptor: int) -> None:
    file = _files()._file(descriptor)
    if file:
        file.close()
    else:
        del _files()._descriptors[descriptor]


class _Mapping:
    """As `mmap.mmap` for a whole file, with slices only."""

    def __init__(self, descriptor: int, length: int = 0, **options: Any) -> None:
        self._file = _raw(descriptor)

    def __len__(self) -> int:
        return len(self._file.content)

    size = __len__

    def __getitem__(self, part: slice) -> bytes:
        return bytes(self._file.content[part])

    def __setitem__(self, part: slice, data: bytes) -> None:
        start, stop, step = part.indices(len(self))
        if step != 1 or stop - start != len(data):
            raise IndexError("mmap slice assignment is wrong size")
        self._file.write_at(start, bytes(data))

    def resize(self, size: int) -> None:
        self._file.truncate(size)

    def flush(self) -> None:
        self._file.files._change("sync", self._file.inode)

    def close(self) -> None:
        pass


def _open(*values: Any, **options: Any) -> Any:
    return _files().open(*values, **options)


def _open_file_of(descriptor: int, mode: str = "r", *values: Any, **options: Any) -> Any:
    return wrap(_raw(descriptor), mode, *values, **options)


def _make_temporary(
    suffix: str = "", prefix: str = "tmp", dir: Path = "/tmp", text: bool = False
) -> tuple[int, str]:
    paths = (os.path.join(dir, f"{prefix}{number}{suffix}") for number in itertools.count())
    path = next(path for path in paths if not _files().exists(path))
    return _open_descriptor(path, os.O_CREAT | os.O_RDWR), path


def _glob(pattern: str) -> list[str]:
    folder, name = os.path.split(pattern)
    if glob.has_magic(folder):
        _refusal("glob with a pattern for the folder")()
    return [os.path.join(folder, each) for each in fnmatch.filter(_files().listdir(folder), name)]


def _rename(old: Path, new: Path) -> None:
    _files().rename(old, new)


def _remove(path: Path) -> None:
    _files().remove(path)


def _stat(path: Path) -> os.stat_result:
    """Knows the kind and the size. The times are 0."""
    is_folder = _files().is_folder(path)
    mode, size = (stat.S_IFDIR, 0) if is_folder else (stat.S_IFREG, _files().size(path))
    return os.stat_result((mode | 0o700, 0, 0, 1, 0, 0, size, 0, 0, 0))


def _move_path(path: pathlib.Path, target: Path) -> pathlib.Path:
    _rename(path, target)
    return type(path)(target)


def _unlink_path(path: Path, missing_ok: bool = False) -> None:
    if not missing_ok or _files().exists(path):
        _remove(path)


def _clock_of(clock: int) -> int:
    return _wall_clock() if clock == time.CLOCK_REALTIME else _monotonic_clock()


class _AnyInstance(type):
    """Lets a stand-in for a class accept the objects of that class, its only base."""

    def __instancecheck__(cls, value: object) -> bool:
        return isinstance(value, cls.__mro__[1])


def _with_refusals(base: type, names: Iterable[str], **simulated: Any) -> type:
    """Returns a subclass in which these methods panic, unless they are among the simulated ones."""
    owner = f"{base.__module__.partition('.')[0]}.{base.__name__}"
    methods: dict[str, Any] = {name: staticmethod(_refusal(f"{owner}.{name}")) for name in names}
    methods.update(simulated)
    # `pickle` finds a class by its name, so the subclass needs one in this module.
    methods["__qualname__"] = f"_{base.__name__}"
    subclass = globals()[methods["__qualname__"]] = _AnyInstance(base.__name__, (base,), methods)
    return subclass


_WHOLE_FILE_METHODS = ("read_bytes", "read_text", "write_bytes", "write_text")
# All that a path can do beyond a pure path reaches the real files.
_Path = _with_refusals(
    type(pathlib.Path()),
    [name for name in set(dir(pathlib.Path)) - set(dir(pathlib.PurePath)) if name[0] != "_"],
    # These four call `open`.
    **{name: getattr(pathlib.Path, name) for name in _WHOLE_FILE_METHODS},
    open=_open,
    stat=_stat,
    unlink=_unlink_path,
    rename=_move_path,
    replace=_move_path,
    exists=lambda path: _files().exists(path) or _files().is_folder(path),
    is_file=lambda path: _files().exists(path),
    is_dir=lambda path: _files().is_folder(path),
    iterdir=lambda path: (path / name for name in _files().listdir(path)),
    mkdir=lambda path, mode=0, parents=False, exist_ok=False: _files().make_folder(
        path, exist_ok=exist_ok
    ),
)

_REPLACED: dict[ModuleType, dict[str, Any]] = {
    pathlib: {"Path": _Path, "PosixPath": _Path},
    datetime: {
        "datetime": _with_refusals(datetime.datetime, ["now", "utcnow", "today"]),
        "date": _with_refusals(datetime.date, ["today"]),
    },
    time: {
        "time": lambda: _wall_clock() / SECOND,
        "time_ns": lambda: _wall_clock() * 1_000,
        **dict.fromkeys(["monotonic", "perf_counter"], lambda: _monotonic_clock() / SECOND),
        **dict.fromkeys(["monotonic_ns", "perf_counter_ns"], lambda: _monotonic_clock() * 1_000),
        "clock_gettime": lambda clock: _clock_of(clock) / SECOND,
        "sleep": _sleep,
    },
    random: {
        **{name: _drawing(name) for name in random.__all__ if name.islower()},
        "Random": lambda seed=None: random.Random(
            _generator().getrandbits(64) if seed is None else seed
        ),
    },
    os.path: {
        "exists": lambda path: _files().exists(path) or _files().is_folder(path),
        "isfile": lambda path: _files().exists(path),
        "isdir": lambda path: _files().is_folder(path),
        "abspath": os.path.normpath,
        "getsize": lambda path: _files().size(path),
    },
    os: {
        **dict.fromkeys(["rename", "replace"], _rename),
        **dict.fromkeys(["remove", "unlink"], _remove),
        **dict.fromkeys(["fsync", "fdatasync"], lambda file: _files().fsync(file)),
        **dict.fromkeys(
            ["mkdir", "makedirs"],
            lambda *values, **options: _files().make_folder(*values, **options),
        ),
        "listdir": lambda folder=".": _files().listdir(folder),
        "stat": _stat,
        "open": _open_descriptor,
        "fdopen": _open_file_of,
        "close": _close_descriptor,
        "read": lambda descriptor, count: _raw(descriptor).read(count),
        "write": lambda descriptor, data: _raw(descriptor).write(data),
        "lseek": lambda descriptor, offset, whence: _raw(descriptor).seek(offset, whence),
        "ftruncate": lambda descriptor, size: _raw(descriptor).truncate(size),
        "urandom": lambda count: _generator().randbytes(count),
        "getpid": lambda: 1_000 + _node().me,
    },
    tempfile: {"mkstemp": _make_temporary},
    glob: {"glob": _glob},
    shutil: {"move": _rename},
    mmap: {"mmap": _Mapping},
    io: {"open": _open},
}
# The functions that do not touch the machine. A stand-in refuses all others.
_HARMLESS = {
    *("basename", "dirname", "isabs", "join", "normpath", "split", "splitext"),
    *("fspath", "fsencode", "fsdecode", "getenv", "strerror", "copyfileobj", "text_encoding"),
}
_DIVERTED: list[tuple[Any, str, Callable[..., Any]]] = [
    *((time, name, each) for name, each in _REPLACED[time].items() if name != "sleep"),
    (os, "urandom", _REPLACED[os]["urandom"]),
    (random, "_urandom", _REPLACED[os]["urandom"]),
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
            # What these four modules import is not theirs to replace. `guard` covers the rest.
            is_safe = (
                module in (pathlib, datetime, tempfile, glob)
                or is_class
                or not callable(value)
                or name in _HARMLESS
            )
            setattr(self, name, value if is_safe else _refusal(f"{module.__name__}.{name}"))
        vars(self).update(_REPLACED[module])


def install(packages: tuple[ModuleType, ...]) -> None:
    """See `nocturne.sandbox`."""
    stand_ins = {module: _StandIn(module) for module in _REPLACED}
    vars(stand_ins[os])["path"] = stand_ins[os.path]
    # By identity, so that `from time import monotonic as now` is found too.
    replacements: dict[int, Any] = {id(builtins.open): _open}
    for module, stand_in in stand_ins.items():
        replacements[id(module)] = stand_in
        for name, value in vars(module).items():
            if callable(value) and name[0] != "_" and getattr(stand_in, name) is not value:
                for each in (value, getattr(value, "__wrapped__", value)):
                    replacements.setdefault(id(each), getattr(stand_in, name))
    names = tuple(package.__name__ + "." for package in packages)
    done: set[str] = set()
    classes: set[type] = set()
    loaded = 0

    def replaced(value: Any) -> Any:
        if type(value) is _Path.__mro__[1]:
            return _Path(value)
        # A generator outside the nodes would carry its state from one run to the next.
        if type(value) in _GENERATORS:
            return stand_ins[random]
        if type(value) in _METHODS and type(value.__self__) in _GENERATORS:
            return replacements.get(id(value)) or _drawing(value.__name__)
        return replacements.get(id(value), value)

    def patch(owner: Any, module: str) -> None:
        """Patches a module or a class, with the default arguments of its functions."""
        for key, value in list(vars(owner).items()):
            function = getattr(value, "__func__", value) if type(value) in _WRAPPERS else value
            if replaced(function) is not function:
                new = replaced(function)
                # In a class, a Python function would become a method. A built-in one does not.
                setattr(
                    owner,
                    key,
                    staticmethod(new) if isinstance(owner, type) and callable(new) else new,
                )
            elif type(function) is FunctionType and function.__module__ == module:
                if function.__defaults__:
                    function.__defaults__ = tuple(map(replaced, function.__defaults__))
                options = function.__kwdefaults__ or {}
                options.update({name: replaced(each) for name, each in options.items()})
            elif isinstance(value, type) and value.__module__ == module and value not in classes:
                classes.add(value)
                patch(value, module)

    def patch_new_modules() -> None:
        nonlocal loaded
        if loaded == len(sys.modules):
            return
        loaded = len(sys.modules)
        for name, module in list(sys.modules.items()):
            if name not in done and (name + ".").startswith(names):
                done.add(name)
                vars(module).setdefault("open", _open)
                patch(module, name)

    real_import = builtins.__import__

    def sandboxed_import(name: str, globals: Any = None, *values: Any, **options: Any) -> Any:
        """Covers the imports inside the library's functions."""
        module = real_import(name, globals, *values, **options)
        if not (str((globals or {}).get("__name__")) + ".").startswith(names):
            return module
        patch_new_modules()
        return stand_ins.get(module, module)

    patch_new_modules()
    builtins.__import__ = sandboxed_import
    guard(names, _DIVERTED)
