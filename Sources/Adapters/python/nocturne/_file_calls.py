"""The standard library's file functions, on the files of the node that takes the current step."""

from __future__ import annotations

import fcntl
import fnmatch
import glob
import itertools
import os
import pathlib
import shutil
import stat
from collections.abc import Callable
from typing import Any

from ._files import HOME, Path, _refuse
from ._surroundings import _files

_LOCKS = {fcntl.LOCK_UN: [], fcntl.LOCK_SH: ["shared"], fcntl.LOCK_EX: ["exclusive"]}


def _refusing_options(name: str, function: Callable[..., Any]) -> Callable[..., Any]:
    """Refuses an option such as `dir_fd` by name. A TypeError would blame the library."""
    known = function.__code__.co_varnames[: function.__code__.co_argcount]

    def call(*values: Any, **options: Any) -> Any:
        for option in sorted(options.keys() - known):
            # There are no symbolic links.
            if options.pop(option) not in (None, False) and option != "follow_symlinks":
                _refuse(f"{name} with {option}")
        return function(*values, **options)

    return call


def _flock(file: Any, operation: int) -> None:
    kind = operation & ~fcntl.LOCK_NB
    if kind not in _LOCKS:
        _refuse(f"flock with the operation {operation}")
    try:
        _files()._on("flock", file, *_LOCKS[kind])
    except BlockingIOError:
        if kind == operation:
            _refuse("flock that waits for the node's own lock")
        raise


def _open(*values: Any, **options: Any) -> Any:
    return _files().open(*values, **options)


def _exists(path: Path) -> bool:
    return _files()._is_folder(path) is not None


def _absolute(path: Any) -> Any:
    home = os.fsencode(HOME) if isinstance(path, bytes) else HOME
    return os.path.normpath(os.path.join(home, path))


def _list(path: Any = None) -> list[Any]:
    names = _files().listdir("." if path is None else path)
    return list(map(os.fsencode, names)) if isinstance(path, bytes) else names


def _truncate(path: Path | int, length: int) -> None:
    with _files().open(path, "r+b", 0, closefd=not isinstance(path, int)) as file:
        file.truncate(length)


def _unused_path(suffix: str = "", prefix: str = "tmp", dir: Path | None = None) -> str:
    names = (f"{prefix or ''}{number}{suffix or ''}" for number in itertools.count())
    paths = (os.path.join("/tmp" if dir is None else dir, name) for name in names)
    return next(path for path in paths if not _exists(path))


def _make_temporary_folder(*values: Any, **options: Any) -> str:
    path = _unused_path(*values, **options)
    _files().make_folder(path, parents=False)
    return path


def _make_temporary(*values: Any, text: bool = False, **options: Any) -> tuple[int, str]:
    path = _unused_path(*values, **options)
    return _files()._open(path, os.O_CREAT | os.O_RDWR), _absolute(path)


def _glob(pathname: str) -> list[str]:
    folder, name = os.path.split(pathname)
    if not glob.has_magic(pathname):
        return [pathname] if _exists(pathname) else []
    if glob.has_magic(folder):
        _refuse("glob with a pattern for the folder")
    names = _files().listdir(folder or ".") if _files().is_folder(folder or ".") else []
    visible = [each for each in names if name.startswith(".") or not each.startswith(".")]
    return [os.path.join(folder, each) for each in fnmatch.filter(visible, name)]


def _rename(src: Path, dst: Path) -> None:
    _files().rename(src, dst)


def _move(old: Path, new: Path) -> Path:
    if _files().is_folder(new):
        new = os.path.join(new, os.path.basename(os.path.normpath(old)))
        if _exists(new):
            raise shutil.Error(f"Destination path '{new}' already exists")
    _rename(old, new)
    return new


def _remove(path: Path) -> None:
    _files().remove(path)


def _stat(path: Path | int) -> os.stat_result:
    """The times are 0."""
    found = _files()._status(path)
    mode = (stat.S_IFDIR if found["folder"] else stat.S_IFREG) | 0o700
    fields = (mode, found["inode"], 0, found["links"], 0, 0, found["size"], 0, 0, 0)
    times = {f"st_{kind}time_ns": 0 for kind in "amc"}
    blocks = {"st_blksize": 4096, "st_blocks": (found["size"] + 511) // 512}
    return os.stat_result(fields, {**times, **blocks})


def _move_path(path: pathlib.Path, target: Path) -> pathlib.Path:
    _rename(path, target)
    return type(path)(target)


def _unlink_path(path: Path, missing_ok: bool = False) -> None:
    try:
        _remove(path)
    except FileNotFoundError:
        if not missing_ok:
            raise


_OS_FUNCTIONS: dict[str, Callable[..., Any]] = {
    **dict.fromkeys(["rename", "replace"], _rename),
    **dict.fromkeys(["remove", "unlink"], _remove),
    **dict.fromkeys(["fsync", "fdatasync"], lambda fd: _files().fsync(fd)),
    **dict.fromkeys(["stat", "lstat", "fstat"], _stat),
    **dict.fromkeys(["read", "pread"], lambda *values: _files()._read(*values)),
    **dict.fromkeys(["write", "pwrite"], lambda *values: _files()._write(*values)),
    "link": lambda src, dst: _files()._at("link", src, dst),
    "mkdir": lambda path, mode=0: _files().make_folder(path, parents=False),
    "makedirs": lambda name, mode=0, exist_ok=False: _files().make_folder(name, exist_ok),
    "rmdir": lambda path: _files().remove_folder(path),
    "listdir": _list,
    "getcwd": lambda: HOME,
    "open": lambda path, flags, mode=0: _files()._open(path, flags),
    "close": lambda fd: _files()._on("close", fd),
    "dup": lambda fd: _files()._duplicate(fd),
    "lseek": lambda *values: _files()._seek(*values),
    "ftruncate": lambda *values: _files()._truncate(*values),
    "truncate": _truncate,
}
OS_FILE_CALLS = {name: _refusing_options(f"os.{name}", f) for name, f in _OS_FUNCTIONS.items()}
