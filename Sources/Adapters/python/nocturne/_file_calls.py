"""The standard library's file functions, on the files of the node that takes the current step."""

from __future__ import annotations

import errno
import fcntl
import fnmatch
import glob
import itertools
import mmap
import os
import pathlib
import shutil
import stat
from typing import Any

from ._files import Path, RawFile, wrap
from ._surroundings import _files, _refusal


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


def _flock(file: Any, operation: int) -> None:
    """A lock belongs to one open file, so a node can be in conflict with itself."""
    descriptor = file if isinstance(file, int) else file.fileno()
    if _files()._file(descriptor) is None:
        _refusal("flock of a folder")()
    own, kind = _raw(descriptor), operation & ~fcntl.LOCK_NB
    own.lock = None
    if kind == fcntl.LOCK_UN:
        return
    for other in _files()._descriptors.values():
        if (
            other
            and other.lock
            and other.inode == own.inode
            and fcntl.LOCK_EX in (kind, other.lock)
        ):
            if kind == operation:
                _refusal("flock that waits for the node's own lock")()
            raise BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN))
    own.lock = kind


def _open(*values: Any, **options: Any) -> Any:
    return _files().open(*values, **options)


def _open_file_of(descriptor: int, mode: str = "r", *values: Any, **options: Any) -> Any:
    return wrap(_raw(descriptor), mode, *values, **options)


def _exists(path: Path) -> bool:
    return _files().exists(path) or _files().is_folder(path)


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
    return _open_descriptor(path, os.O_CREAT | os.O_RDWR), path


def _glob(pattern: str) -> list[str]:
    folder, name = os.path.split(pattern)
    if glob.has_magic(folder):
        _refusal("glob with a pattern for the folder")()
    names = _files().listdir(folder) if _files().is_folder(folder) else []
    visible = [each for each in names if name.startswith(".") or not each.startswith(".")]
    return [os.path.join(folder, each) for each in fnmatch.filter(visible, name)]


def _rename(old: Path, new: Path) -> None:
    _files().rename(old, new)


def _move(old: Path, new: Path) -> Path:
    if _files().is_folder(new):
        new = os.path.join(new, os.path.basename(os.path.normpath(old)))
        if _exists(new):
            raise shutil.Error(f"Destination path '{new}' already exists")
    _rename(old, new)
    return new


def _remove(path: Path) -> None:
    _files().remove(path)


def _stat(path: Path) -> os.stat_result:
    """Knows the kind and the size. The times are 0."""
    is_folder = _files().is_folder(path)
    mode, size = (stat.S_IFDIR, 0) if is_folder else (stat.S_IFREG, _files().size(path))
    return os.stat_result((mode | 0o700, 0, 0, 1, 0, 0, size, 0, 0, 0))


def _stat_descriptor(descriptor: int) -> os.stat_result:
    size = len(_raw(descriptor).content)
    return os.stat_result((stat.S_IFREG | 0o700, 0, 0, 1, 0, 0, size, 0, 0, 0))


def _move_path(path: pathlib.Path, target: Path) -> pathlib.Path:
    _rename(path, target)
    return type(path)(target)


def _unlink_path(path: Path, missing_ok: bool = False) -> None:
    if not missing_ok or _files().exists(path):
        _remove(path)


class _Mapping:
    """As `mmap.mmap` for a whole file, with indices and slices only."""

    def __init__(self, descriptor: int, length: int = 0, **options: Any) -> None:
        self._file = _raw(descriptor)
        if length not in (0, len(self)) or options.get("offset"):
            _refusal("mmap of a part of a file")()
        if options.get("access") == mmap.ACCESS_COPY:
            _refusal("private mmap")()

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or not hasattr(mmap.mmap, name):
            raise AttributeError(name)
        return _refusal(f"mmap.{name}")

    def __enter__(self) -> _Mapping:  # noqa: PYI034 (`Self` needs Python 3.11)
        return self

    def __exit__(self, *error: object) -> None:
        pass

    def __len__(self) -> int:
        return len(self._file.content)

    size = __len__

    def __getitem__(self, part: int | slice) -> int | bytes:
        found = self._file.content[part]
        return found if isinstance(found, int) else bytes(found)

    def __setitem__(self, part: int | slice, data: Any) -> None:
        if isinstance(part, int):
            index = range(len(self))[part]
            part, data = slice(index, index + 1), bytes([data])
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
