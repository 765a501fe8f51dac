"""Python's file objects, on the file calls of the wire protocol. Nocturne keeps the files."""

from __future__ import annotations

import errno
import gc
import io
import operator
import os
import posixpath
import sys
from collections.abc import Callable
from typing import IO, Any, Union

from ._context import Context
from ._machine import HOME
from ._surroundings import _generator, _node, _refusal, _surroundings

Path = Union[str, "os.PathLike[str]"]
# Takes a call and the number of the step's effects so far. Returns the answer.
Backend = Callable[[list[Any], int], dict[str, Any]]

FLAGS = {
    "create": os.O_CREAT,
    "exclusive": os.O_EXCL,
    "truncate": os.O_TRUNC,
    "append": os.O_APPEND,
    "sync": os.O_SYNC | os.O_DSYNC,
    "folder": os.O_DIRECTORY,
}
ACCESS = {os.O_RDONLY: ["read"], os.O_WRONLY: ["write"], os.O_RDWR: ["read", "write"]}
ORIGINS = ["start", "current", "end"]

_HARMLESS_FLAGS = os.O_CLOEXEC | os.O_NOFOLLOW | os.O_NONBLOCK | os.O_NOCTTY
_MODES = {
    "r": 0,
    "w": os.O_CREAT | os.O_TRUNC,
    "x": os.O_CREAT | os.O_EXCL,
    "a": os.O_CREAT | os.O_APPEND,
}
# Added to each descriptor, so that a real system call fails on it. Alone, it is `os.devnull`.
_NULL = 1 << 20
# Far from the descriptors of the machine and of the files.
FIRST_SOCKET = 1 << 30
_RANDOM, _LOG = _NULL - 1, _NULL - 2
_DEVICES = {
    os.devnull: _NULL,
    **dict.fromkeys(["/dev/random", "/dev/urandom"], _RANDOM),
    **dict.fromkeys(["/dev/stdout", "/dev/stderr"], _LOG),
}
_NULL_RESULTS = {"read": "", "fstat": {"inode": 0, "folder": False, "size": 0, "links": 1}}
_CHUNK = 1 << 20
# With a descriptor and a slash after it, it leads into an open folder.
OPEN_FOLDERS = "/proc/self/fd/"
# On the wire, a byte that is not UTF-8 is one of the last 128 characters of Unicode. If a path has
# such a character itself, each of its bytes is written so.
_FROM_WIRE = {0x10FF00 + byte: 0xDC00 + byte for byte in range(128, 256)}
_TO_WIRE = {
    **{surrogate: chr(private) for private, surrogate in _FROM_WIRE.items()},
    **{each: "".join(chr(0x10FF00 + byte) for byte in chr(each).encode()) for each in _FROM_WIRE},
}
_is_collecting = False


def _watch_collector(phase: str, details: object) -> None:
    global _is_collecting
    _is_collecting = phase == "start"


gc.callbacks.append(_watch_collector)


def _error(number: int, *path: object) -> OSError:
    return OSError(number, os.strerror(number), *path)


def _refuse(name: str) -> None:
    _refusal(name)()


def lack(what: str) -> None:
    """Reports what the program has asked for. The caller then fails as it would on Linux."""
    _surroundings().lack(what)


def lacking(what: str, number: int) -> Any:
    def fail(*values: Any, **options: Any) -> None:
        lack(what)
        raise _error(number)

    return fail


def _files() -> Files:
    return _node().files


def _name(path: Path) -> str:
    if isinstance(path, int):
        _refuse("descriptor in place of this path")
    name = os.fsdecode(path)
    if "\0" in name:
        raise ValueError("embedded null byte")
    name.encode(errors="surrogateescape")  # Any other surrogate is an error.
    if name.startswith(("/dev/", "/proc/", "/sys/")) and not name.startswith(OPEN_FOLDERS):
        lack(name)
        raise _error(errno.ENOENT, name)
    return name


def _locate(path: Path) -> str:
    return _name(path).translate(_TO_WIRE)


def from_wire(text: str) -> str:
    data = text.translate(_FROM_WIRE).encode(errors="surrogateescape")
    return data.decode(errors="surrogateescape")


def below(folder: int, path: Path = ".") -> str:
    """A path that starts in an open folder, whatever name that has by then."""
    if 0 <= folder < _NULL:
        _refuse("folder with a descriptor of the machine")
    name = _name(path)
    return name and posixpath.join(f"{OPEN_FOLDERS}{folder - _NULL}", name)


def _integer(value: int) -> int:
    if not -(2**63) <= operator.index(value) < 2**63:
        raise OverflowError("Python int too large to convert to C long")
    return int(value)


class Files:
    """A node's file system. At first it has two empty folders: the current one, and `/tmp`.

    The guide "Real programs and servers" says what a crash keeps.
    """

    def __init__(self, ctx: Context, backend: Backend) -> None:
        self._ctx, self._backend = ctx, backend
        # Only a program can change its current folder.
        self._has_moved = False

    def open(
        self,
        file: Path | int,
        mode: str = "r",
        buffering: int = -1,
        encoding: str | None = None,
        errors: str | None = None,
        newline: str | None = None,
        closefd: bool = True,
        opener: Callable[[Path, int], int] | None = None,
    ) -> IO[Any]:
        """As the built-in `open`. A crash loses what a buffered file has not flushed."""
        kind = "".join(sorted(mode)).replace("+", "", 1).replace("b" if "b" in mode else "t", "", 1)
        if kind not in _MODES:
            raise ValueError(f"invalid mode: {mode!r}")
        if "b" in mode and (encoding, errors, newline) != (None, None, None):
            raise ValueError("binary mode takes no encoding, errors or newline argument")
        if not closefd and not isinstance(file, int):
            raise ValueError("Cannot use closefd=False with file name")
        flags = _MODES[kind] | (os.O_RDWR if "+" in mode else 0 if kind == "r" else os.O_WRONLY)
        descriptor = file if isinstance(file, int) else (opener or self._open)(file, flags)
        raw = RawFile(self, descriptor, file, kind + "b" + "+" * ("+" in mode), descriptor != file)
        if self._status(descriptor)["folder"]:
            raw.close()
            raise _error(errno.EISDIR, file)
        raw.closefd = closefd
        if kind == "a":
            raw.seek(0, os.SEEK_END)
        wrapped: Any = raw
        if buffering != 0:
            one_way = io.BufferedReader if kind == "r" else io.BufferedWriter
            size = buffering if buffering > 1 else io.DEFAULT_BUFFER_SIZE
            wrapped = (io.BufferedRandom if "+" in mode else one_way)(raw, size)
        elif "b" not in mode:
            raw.close()
            raise ValueError("can't have unbuffered text I/O")
        if "b" not in mode:
            wrapped = io.TextIOWrapper(
                wrapped, encoding or "utf-8", errors, newline, buffering == 1
            )
            vars(wrapped)["mode"] = mode
        opened: IO[Any] = wrapped
        return opened

    def exists(self, path: Path) -> bool:
        """Whether there is a file with this path."""
        return self._is_folder(path) is False

    def is_folder(self, path: Path) -> bool:
        """Whether there is a folder with this path."""
        return self._is_folder(path) is True

    def make_folder(self, path: Path, exist_ok: bool = False, parents: bool = True) -> None:
        """As `os.makedirs`, or without `parents` as `os.mkdir`."""
        parent, last = posixpath.split(_name(path).rstrip("/"))
        if parents and parent and self._is_folder(parent) is None:
            try:
                self.make_folder(parent, exist_ok)
            except FileExistsError:
                pass  # The path has a `..`.
            if last == ".":
                return
        try:
            self._at("mkdir", path)
        except OSError:
            if not exist_ok or not self.is_folder(path):
                raise

    def remove_folder(self, path: Path) -> None:
        """As `os.rmdir`."""
        self._at("rmdir", path)

    def size(self, path: Path) -> int:
        """A file's length in bytes."""
        return int(self._status(path)["size"])

    def listdir(self, folder: Path = ".") -> list[str]:
        """The names of a folder's files and folders, in an order that the seed decides."""
        try:
            return list(map(from_wire, self._at("listdir", folder)))
        except FileNotFoundError:
            if not self.is_folder(folder):
                raise
            return []  # It is removed, but still in use. The C library hides that error too.

    def rename(self, old: Path, new: Path) -> None:
        """Renames a file or a folder, and replaces the file or empty folder with the new name."""
        self._at("rename", old, new)

    def remove(self, path: Path) -> None:
        """Removes a name. Those who have the file open can still use it."""
        self._at("unlink", path)

    def fsync(self, file: int | IO[Any]) -> None:
        """Makes a file's content durable. Flush a buffered file first."""
        self._on("fsync", file)

    def fsync_folder(self, path: Path = ".") -> None:
        """Makes a folder's names durable, as after a `rename`."""
        descriptor = self._open(path, os.O_DIRECTORY)
        try:
            self.fsync(descriptor)
        finally:
            self._on("close", descriptor)

    def __describe__(self) -> None:
        """Nocturne has all the state."""

    @property
    def _is_reachable(self) -> bool:
        """The garbage collector closes files at times that differ between processes."""
        return self._ctx._effects is not None and not _is_collecting

    def _call(self, *call: Any) -> Any:
        if not self._is_reachable:
            raise RuntimeError("only this node's handlers can use its files")
        answer = self._backend(list(call), len(self._ctx._effects or ()))
        self._ctx._writes += answer["tickets"]
        if "error" in answer:
            path = [from_wire(each) for each in call[1:2] if isinstance(each, str)]
            raise _error(getattr(errno, answer["error"]), *path)
        return answer["result"]

    def _at(self, call: str, *paths: Path) -> Any:
        return self._call(call, *map(_locate, paths))

    def _enter(self, folder: Path) -> None:
        self._at("chdir", folder)
        self._has_moved = True

    def _current_folder(self) -> str:
        return os.fsdecode(bytes.fromhex(self._call("getcwd"))) if self._has_moved else HOME

    def _on(self, call: str, file: int | IO[Any], *values: Any) -> Any:
        descriptor = file if isinstance(file, int) else file.fileno()
        if (descriptor, call) == (_RANDOM, "read"):
            return _generator().randbytes(values[0]).hex()
        if (descriptor, call) == (_LOG, "write"):
            sys.stderr.write(bytes.fromhex(values[0]).decode(errors="replace"))
        if descriptor in _DEVICES.values():
            return _NULL_RESULTS.get(call, 0)
        if 0 <= descriptor < _NULL:
            _refuse(f"{call} on a descriptor of the machine")
        return self._call(call, _integer(descriptor - _NULL), *values)

    def _open(self, path: Path, flags: int) -> int:
        if device := _DEVICES.get(os.fsdecode(path)):
            return device
        access = flags & ~sum(FLAGS.values()) & ~_HARMLESS_FLAGS
        if access not in ACCESS:
            _refuse(f"os.open with the flags {access:#o}")
        words = ACCESS[access] + [word for word, bits in FLAGS.items() if flags & bits]
        return _NULL + int(self._call("open", _locate(path), words))

    def _duplicate(self, descriptor: int) -> int:
        return _NULL + int(self._on("dup", descriptor))

    def _status(self, file: Path | int) -> Any:
        return self._on("fstat", file) if isinstance(file, int) else self._at("stat", file)

    def _is_folder(self, path: Path) -> bool | None:
        try:
            return bool(self._status(path)["folder"])
        except (OSError, ValueError):
            return None

    def _read(self, descriptor: int, count: int, *offset: int) -> bytes:
        data = bytearray()
        while True:
            place = [_integer(each + len(data)) for each in offset]
            part = self._on("read", descriptor, _integer(min(count - len(data), _CHUNK)), *place)
            data += bytes.fromhex(part)
            if len(part) < 2 * _CHUNK:
                return bytes(data)

    def _write(self, descriptor: int, buffer: Any, *offset: int, call: str = "write") -> int:
        data = bytes(memoryview(buffer))
        for start in range(0, len(data) or 1, _CHUNK):
            place = [_integer(each + start) for each in offset]
            part = data[start : start + _CHUNK]
            try:
                count = self._on(call, descriptor, part.hex(), *place)
            except OSError as error:
                if start == 0 or error.errno != errno.ENOSPC:
                    raise
                return start
            if count and count < len(part):  # The disk is full.
                return start + int(count)
        return len(data)

    def _seek(self, descriptor: int, distance: int, whence: int) -> int:
        if whence not in range(3):
            _refuse(f"seek from the origin {whence}")
        return int(self._on("lseek", descriptor, _integer(distance), ORIGINS[whence]))

    def _truncate(self, descriptor: int, length: int) -> None:
        self._on("ftruncate", descriptor, _integer(length))


class RawFile(io.RawIOBase):
    """As `io.FileIO`. Outside its node's steps it drops what a buffer flushes, as a crash does."""

    def __init__(
        self, files: Files, descriptor: int, name: Path | int, mode: str, closefd: bool
    ) -> None:
        self._files, self._descriptor, self.mode, self.closefd = files, descriptor, mode, closefd
        self.name = name if isinstance(name, int) else os.fspath(name)

    def __describe__(self) -> Any:
        return {**vars(self), "closed": self.closed}

    def readable(self) -> bool:
        return "r" in self.mode or "+" in self.mode

    def writable(self) -> bool:
        return "r" not in self.mode or "+" in self.mode

    def seekable(self) -> bool:
        return True

    def fileno(self) -> int:
        if self.closed:
            raise ValueError("I/O operation on closed file")
        return self._descriptor

    def close(self) -> None:
        was_open = not self.closed
        super().close()
        if was_open and self.closefd and self._files._is_reachable:
            self._files._on("close", self._descriptor)

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        return self._files._seek(self.fileno(), offset, whence) if self._files._is_reachable else 0

    def readall(self) -> bytes:
        return self._files._read(self._open_for("reading"), 2**62)

    def readinto(self, buffer: Any) -> int:
        view = memoryview(buffer).cast("B")
        data = self._files._read(self._open_for("reading"), len(view))
        view[: len(data)] = data
        return len(data)

    def write(self, buffer: Any) -> int:
        descriptor = self._open_for("writing")
        return self._files._write(descriptor, buffer) if self._files._is_reachable else len(buffer)

    def truncate(self, size: int | None = None) -> int:
        size = self.tell() if size is None else size
        self._files._truncate(self._open_for("writing"), size)
        return size

    def _open_for(self, use: str) -> int:
        descriptor = self.fileno()
        if not (self.readable() if use == "reading" else self.writable()):
            raise io.UnsupportedOperation(f"File not open for {use}")
        return descriptor
