"""The standard library's file functions, on the files of the node that takes the current step."""

from __future__ import annotations

import errno
import fcntl
import fnmatch
import itertools
import os
import pathlib
import stat
import struct
from collections.abc import Callable, Iterator
from types import ModuleType
from typing import Any

from . import _context
from ._files import _NULL, FIRST_SOCKET, Path, _error, _files, _refuse, below, lack
from ._machine import HOME
from ._surroundings import machine

_LOCKS = {fcntl.LOCK_UN: [], fcntl.LOCK_SH: ["shared"], fcntl.LOCK_EX: ["exclusive"]}
# The results of the commands for a descriptor's flags. Only those of a file would have an effect.
_DESCRIPTOR_FLAGS = {
    fcntl.F_GETFD: fcntl.FD_CLOEXEC,
    fcntl.F_SETFD: 0,
    fcntl.F_GETFL: os.O_RDWR,
    fcntl.F_SETFL: 0,
}
# For each option with an open folder, the place of the path that starts there.
_FOLDER_OPTIONS = {"dir_fd": 0, "src_dir_fd": 0, "dst_dir_fd": 1}


def _refusing_options(name: str, function: Callable[..., Any]) -> Callable[..., Any]:
    """Refuses an unknown option by name. A TypeError would blame the library."""
    known = function.__code__.co_varnames[: function.__code__.co_argcount]

    def call(*values: Any, **options: Any) -> Any:
        for option, index in _FOLDER_OPTIONS.items():
            if (folder := options.pop(option, None)) is None:
                continue
            if index < len(values):
                values = (*values[:index], below(folder, values[index]), *values[index + 1 :])
            else:
                options[known[index]] = below(folder, options[known[index]])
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


def _check_lock(fd: Any, kind: int) -> None:
    """Raises EBADF unless the file is open for the use that the lock protects."""
    if kind == fcntl.F_WRLCK:
        _files()._on("write", fd, "")
    elif kind == fcntl.F_RDLCK:
        _files()._on("read", fd, 0)


def _lockf(fd: Any, operation: int, *place: int) -> None:
    kinds = {fcntl.LOCK_SH: fcntl.F_RDLCK, fcntl.LOCK_EX: fcntl.F_WRLCK}
    kind = kinds.get(operation & ~fcntl.LOCK_NB, fcntl.F_UNLCK)
    _fcntl(fd, fcntl.F_SETLK, struct.pack("h", kind))


def _fcntl(fd: Any, command: int, argument: Any = 0) -> Any:
    """These locks belong to a process, and no other process has a node's files."""
    is_file = _NULL < (fd if isinstance(fd, int) else fd.fileno()) < FIRST_SOCKET
    if command in _DESCRIPTOR_FLAGS and not (is_file and command in (fcntl.F_GETFL, fcntl.F_SETFL)):
        return _DESCRIPTOR_FLAGS[command]
    _files()._on("fstat", fd)
    if command in (fcntl.F_SETLK, fcntl.F_SETLKW):
        _check_lock(fd, struct.unpack_from("h", argument)[0])
        return bytes(argument)
    if command == fcntl.F_GETLK:
        return struct.pack("h", fcntl.F_UNLCK) + bytes(argument)[2:]
    lack(f"the command {command} of fcntl")
    raise _error(errno.EINVAL)


def _open(*values: Any, **options: Any) -> Any:
    return _files().open(*values, **options)


def _exists(path: Path) -> bool:
    return _files()._is_folder(path) is not None


def _access(path: Path, mode: int, effective_ids: bool = False) -> bool:
    """The user may do anything, except to execute a file."""
    return _files().is_folder(path) if mode & os.X_OK else _exists(path)


def _sync(fd: Any) -> None:
    if (fd if isinstance(fd, int) else fd.fileno()) in (0, 1, 2):
        raise _error(errno.EINVAL)
    _files().fsync(fd)


def _absolute(path: Any) -> Any:
    files = _context.current and _context.current._files
    folder = files._current_folder() if files and not os.path.isabs(path) else HOME
    start: Any = os.fsencode(folder) if isinstance(path, bytes) else folder
    return os.path.normpath(os.path.join(start, path))


def _list(path: Any = None) -> list[Any]:
    names = _files().listdir(
        below(path) if isinstance(path, int) else "." if path is None else path
    )
    return list(map(os.fsencode, names)) if isinstance(path, bytes) else names


def _truncate(path: Path | int, length: int) -> None:
    with _files().open(path, "r+b", 0, closefd=not isinstance(path, int)) as file:
        file.truncate(length)


class _Entry:
    """As `os.DirEntry`."""

    def __init__(self, folder: Any, name: Any) -> None:
        self.name = name
        self.path = name if isinstance(folder, int) else os.path.join(folder, name)
        self._place = below(folder, name) if isinstance(folder, int) else self.path

    def __fspath__(self) -> Any:
        return self.path

    def is_dir(self, follow_symlinks: bool = True) -> bool:
        return _files().is_folder(self._place)

    def is_file(self, follow_symlinks: bool = True) -> bool:
        return _files().exists(self._place)

    def is_symlink(self) -> bool:
        return False

    is_junction = is_symlink

    def stat(self, follow_symlinks: bool = True) -> os.stat_result:
        return _stat(self._place)


class _Listing(Iterator[_Entry]):
    """The result of `os.scandir`."""

    def __init__(self, folder: Any) -> None:
        self.entries = (_Entry(folder, name) for name in _list(folder))

    def __next__(self) -> _Entry:
        return next(self.entries)

    def __enter__(self) -> Any:
        return self

    def close(self, *error: object) -> None:
        self.entries.close()

    __exit__ = close


def _require(path: Path | int) -> None:
    """The files have no permissions and no times, so a change to those only needs the file."""
    _files()._status(path)


def _read_link(path: Path) -> None:
    _require(path)
    raise _error(errno.EINVAL, path)


def _disk_status(path: Path | int) -> os.statvfs_result:
    _require(path)
    blocks, free = _files()._call("statfs")
    return os.statvfs_result((4096, 4096, blocks, free, free, *[2 << 20] * 3, 0, 255))


def keep_to_plain_calls(shutil: ModuleType, tempfile: ModuleType) -> None:
    """Turns off the shortcuts of these two modules that only a real file system has."""
    shortcuts = [
        "_use_fd_functions",
        "_USE_CP_SENDFILE",
        "_USE_CP_COPY_FILE_RANGE",
        "_HAS_FCOPYFILE",
    ]
    vars(shutil).update(dict.fromkeys(shortcuts, False), _rmtree_impl=shutil._rmtree_unsafe)
    vars(tempfile).update(tempdir="/tmp", _O_TMPFILE_WORKS=False)
    # Random names would be a choice that `check` cannot make.
    vars(tempfile)["_get_candidate_names"] = lambda: map(str, itertools.count())


def _glob_path(folder: pathlib.Path, pattern: str) -> Iterator[pathlib.Path]:
    first, _, rest = pattern.partition("/")
    if not first:
        yield folder
    elif folder.is_dir():
        if first == "**":
            yield from _glob_path(folder, rest)
        for path in folder.iterdir():
            if fnmatch.fnmatchcase(path.name, first):
                yield from _glob_path(path, pattern if first == "**" else rest)


def _rename(src: Path, dst: Path) -> None:
    _files().rename(src, dst)


def _remove(path: Path) -> None:
    _files().remove(path)


def _stat(path: Path | int) -> os.stat_result:
    """The standard streams are pipes."""
    if path in (0, 1, 2):
        kind, found = stat.S_IFIFO | 0o600, {"inode": 0, "links": 1, "size": 0}
    else:
        found = _files()._status(path)
        kind = stat.S_IFDIR | 0o755 if found["folder"] else stat.S_IFREG | 0o600
    owner, date = machine()["uid"], machine()["date"]
    fields = (kind, found["inode"], 0, found["links"], owner, owner, found["size"])
    times = {f"st_{each}time_ns": date * 10**9 for each in "amc"}
    blocks = {"st_blksize": 4096, "st_blocks": (found["size"] + 4095) // 4096 * 8}
    return os.stat_result((*fields, date, date, date), {**times, **blocks})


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
    **dict.fromkeys(["fsync", "fdatasync"], _sync),
    **dict.fromkeys(["stat", "lstat", "fstat"], _stat),
    **dict.fromkeys(["read", "pread"], lambda *values: _files()._read(*values)),
    **dict.fromkeys(["write", "pwrite"], lambda *values: _files()._write(*values)),
    "link": lambda src, dst: _files()._at("link", src, dst),
    "mkdir": lambda path, mode=0: _files().make_folder(path, parents=False),
    "makedirs": lambda name, mode=0, exist_ok=False, parent_mode=None: _files().make_folder(
        name, exist_ok
    ),
    "rmdir": lambda path: _files().remove_folder(path),
    "listdir": _list,
    "scandir": lambda path=".": _Listing(path),
    **dict.fromkeys(["chmod", "fchmod"], lambda path, mode: _require(path)),
    "utime": lambda path, times=None, ns=None: _require(path),
    "access": _access,
    "readlink": _read_link,
    "listxattr": lambda path: [],
    "statvfs": _disk_status,
    "getcwd": lambda: _absolute(""),
    "open": lambda path, flags, mode=0: _files()._open(path, flags),
    "close": lambda fd: _files()._on("close", fd),
    "dup": lambda fd: _files()._duplicate(fd),
    "lseek": lambda *values: _files()._seek(*values),
    "ftruncate": lambda *values: _files()._truncate(*values),
    "truncate": _truncate,
}
OS_FILE_CALLS = {name: _refusing_options(f"os.{name}", f) for name, f in _OS_FUNCTIONS.items()}
