"""The `pathlib.Path` of a library in a step function."""

from __future__ import annotations

import functools
import pathlib
from collections.abc import Callable, Iterable
from typing import Any

from ._copies import PATH_COPIES
from ._file_calls import (
    OS_FILE_CALLS,
    _absolute,
    _exists,
    _glob_path,
    _move_path,
    _open,
    _refusing_options,
    _unlink_path,
)
from ._files import _files
from ._machine import HOME
from ._surroundings import _refusal, machine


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


class _Info:
    """As `Path.info`, which keeps the result of its first look at the file."""

    def __init__(self, path: pathlib.Path) -> None:
        self._path = str(path)

    @functools.cached_property
    def _is_folder(self) -> bool | None:
        return _files()._is_folder(self._path)

    def exists(self, *, follow_symlinks: bool = True) -> bool:
        return self._is_folder is not None

    def is_dir(self, *, follow_symlinks: bool = True) -> bool:
        return self._is_folder is True

    def is_file(self, *, follow_symlinks: bool = True) -> bool:
        return self._is_folder is False

    def is_symlink(self) -> bool:
        return False


# Newer Pythons give these methods further options.
_METHODS: dict[str, Callable[..., Any]] = {
    "exists": _exists,
    "is_file": lambda path: _files().exists(path),
    "is_dir": lambda path: _files().is_folder(path),
    "mkdir": lambda path, mode=0, parents=False, exist_ok=False, parent_mode=None: (
        _files().make_folder(path, exist_ok, parents)
    ),
    "glob": _glob_path,
    "rglob": lambda path, pattern: _glob_path(path, "**/" + pattern),
}
# The methods that only newer Pythons have.
_NEWER: dict[str, Any] = {
    "info": functools.cached_property(_Info),
    "is_junction": lambda path: False,
}
_WHOLE_FILE_METHODS = ("read_bytes", "read_text", "write_bytes", "write_text")
# All that a path can do beyond a pure path reaches the real files.
_Path = _with_refusals(
    type(pathlib.Path()),
    [name for name in set(dir(pathlib.Path)) - set(dir(pathlib.PurePath)) if name[0] != "_"],
    # These four call `open`.
    **{name: getattr(pathlib.Path, name) for name in _WHOLE_FILE_METHODS},
    **{name: _refusing_options(f"Path.{name}", each) for name, each in _METHODS.items()},
    **{name: each for name, each in _NEWER.items() if hasattr(pathlib.Path, name)},
    **PATH_COPIES,
    open=_open,
    stat=OS_FILE_CALLS["stat"],
    unlink=_unlink_path,
    rename=_move_path,
    replace=_move_path,
    iterdir=lambda path: (path / name for name in _files().listdir(path)),
    touch=lambda path, mode=0, exist_ok=True: _open(path, "ab" if exist_ok else "xb").close(),
    chmod=OS_FILE_CALLS["chmod"],
    is_symlink=lambda path: False,
    home=classmethod(lambda cls: cls(machine()["home"])),
    cwd=classmethod(lambda cls: cls(HOME)),
    absolute=lambda path: type(path)(HOME, path),
    resolve=_refusing_options("resolve", lambda path: type(path)(_absolute(path))),
    rmdir=lambda path: _files().remove_folder(path),
)
