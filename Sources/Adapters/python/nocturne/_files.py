"""Files on top of a store. Each change is one blocking write, so a crash can follow any of them.

The store's records are a log of changes. A restart replays it. After a power loss, it replays only
some of the changes that were not synced, and logs the result as an image.
"""

from __future__ import annotations

import errno
import io
import os
import posixpath
from typing import IO, TYPE_CHECKING, Any, Union

from ._system import FILES, POWER_LOSS

if TYPE_CHECKING:
    from ._context import Context

Path = Union[str, "os.PathLike[str]"]
Change = list[Any]

# Far above real descriptors, so that a real system call fails on one.
_FIRST_DESCRIPTOR = 1 << 20
_NULL_INODE = 0


def _error(number: int, path: object) -> OSError:
    return OSError(number, os.strerror(number), path)


def _name(path: Path) -> str:
    return posixpath.normpath(os.fsdecode(path))


def wrap(
    raw: RawFile, mode: str, buffering: int = -1, encoding: str | None = None,
    errors: str | None = None, newline: str | None = None,
) -> IO[Any]:  # fmt: skip
    """Adds the buffer and the encoding that `open` would."""
    file: Any = raw
    if buffering != 0:
        one_way = io.BufferedReader if "r" in mode else io.BufferedWriter
        file = (io.BufferedRandom if "+" in mode else one_way)(raw)
    if "b" not in mode:
        file = io.TextIOWrapper(file, encoding or "utf-8", errors, newline, buffering == 1)
    opened: IO[Any] = file
    return opened


class Files:
    """A node's file system. At first it has the empty folders `.`, `/` and `/tmp`.

    A crash keeps all that was written. With the parameter `powerLoss`, it keeps what was synced and
    any part of the rest. Creating, renaming and removing are atomic and survive in their order. Any
    `fsync` makes them durable, as in ext4.
    """

    def __init__(self, ctx: Context) -> None:
        self._ctx = ctx
        self._names: dict[str, int] = {}
        self._contents: dict[int, bytearray] = {}
        self._descriptors: dict[int, RawFile | None] = {}
        log = ctx.durable(FILES)
        kept = self._survivors(log) if ctx.parameters[POWER_LOSS] else log
        for change in kept:
            self._apply(change)
        if kept is not log:
            contents = [[inode, self._contents[inode].hex()] for inode in self._names.values()]
            self._change("image", dict(self._names), contents)

    def open(self, path: Path, mode: str = "r", *values: Any, **options: Any) -> IO[Any]:
        """As the built-in `open`. A crash loses what a buffered file has not flushed."""
        kinds = set(mode) & set("rwxa")
        if len(kinds) != 1 or set(mode) - set("rwxa+bt"):
            raise ValueError(f"invalid mode: {mode!r}")
        return wrap(self.open_raw(path, mode), mode, *values, **options)

    def open_raw(self, path: Path, mode: str) -> RawFile:
        """Opens a file without a buffer."""
        name = _name(path)
        if name == os.devnull:
            return RawFile(self, _NULL_INODE, name, mode)
        if "x" in mode and (self.exists(path) or self.is_folder(path)):
            raise _error(errno.EEXIST, path)
        if "r" in mode or self.is_folder(path):
            self._inode(path)
        elif name not in self._names:
            self._create(name, "")
        file = RawFile(self, self._names[name], name, mode)
        if "w" in mode:
            file.truncate(0)
        return file

    def exists(self, path: Path) -> bool:
        """Whether there is a file with this path."""
        return _name(path) in self._names

    def is_folder(self, path: Path) -> bool:
        """Whether there is a folder with this path."""
        # Only the entries of folders end in a slash.
        return _name(path) in (".", "/", "/tmp") or _name(path) + "/" in self._names

    def make_folder(self, path: Path, exist_ok: bool = False, parents: bool = True) -> None:
        """As `os.makedirs`, or without `parents` as `os.mkdir`."""
        if self.exists(path) or self.is_folder(path) and not exist_ok:
            raise _error(errno.EEXIST, path)
        if not self.is_folder(path):
            parent = posixpath.dirname(_name(path))
            if parents and not self.exists(parent):
                self.make_folder(parent, exist_ok=True)
            self._create(_name(path), "/")

    def remove_folder(self, path: Path) -> None:
        """As `os.rmdir`."""
        if self.listdir(path):
            raise _error(errno.ENOTEMPTY, path)
        self._change("names", {_name(path) + "/": None})

    def size(self, path: Path) -> int:
        """A file's length in bytes."""
        return len(self._contents[self._inode(path)])

    def listdir(self, folder: Path = ".") -> list[str]:
        """The names of a folder's files and folders, sorted."""
        self._require_folder(folder)
        prefix = "" if _name(folder) == "." else _name(folder).rstrip("/") + "/"
        inside = (name[len(prefix) :] for name in self._names if name.startswith(prefix))
        return sorted({name.partition("/")[0] for name in inside} - {""})

    def rename(self, old: Path, new: Path) -> None:
        """Renames a file or a folder, and replaces the file or empty folder with the new name."""
        old, new = _name(old), _name(new)
        for path in (old, new):
            self._require_folder(posixpath.dirname(path))
        moved = [name for name in self._names if (name + "/").startswith(old + "/")]
        if not moved:
            raise _error(errno.ENOENT, old)
        if new.startswith(old + "/"):
            raise _error(errno.EINVAL, new)
        if old.startswith(new + "/"):
            raise _error(errno.ENOTEMPTY, new)
        if self.exists(old) and self.is_folder(new):
            raise _error(errno.EISDIR, new)
        is_taken = self.exists(new) or self.is_folder(new)
        if self.is_folder(old) and is_taken and old != new and self.listdir(new):
            raise _error(errno.ENOTEMPTY, new)
        added = {new + name[len(old) :]: self._names[name] for name in moved}
        self._change("names", {**dict.fromkeys(moved), **added})

    def remove(self, path: Path) -> None:
        """Removes a name. Those who have the file open can still use it."""
        self._inode(path)
        self._change("names", {_name(path): None})

    def fsync(self, file: int | IO[Any]) -> None:
        """Makes a file's content durable, and all names. Flush a buffered file first."""
        raw = self._file(file if isinstance(file, int) else file.fileno())
        self._change("sync", raw.inode if raw else None)

    def __describe__(self) -> Any:
        contents = [[inode, data.hex()] for inode, data in sorted(self._contents.items())]
        return [sorted(self._names.items()), contents, sorted(self._descriptors)]

    def _inode(self, path: Path) -> int:
        if not self.exists(path):
            self._require_folder(posixpath.dirname(_name(path)))
            raise _error(errno.EISDIR if self.is_folder(path) else errno.ENOENT, path)
        return self._names[_name(path)]

    def _require_folder(self, path: Path) -> None:
        if not self.is_folder(path):
            self._inode(path)
            raise _error(errno.ENOTDIR, path)

    def _create(self, name: str, suffix: str) -> None:
        self._require_folder(posixpath.dirname(name))
        self._change("names", {name + suffix: max(self._contents, default=_NULL_INODE) + 1})

    def _register(self, file: RawFile | None) -> int:
        """Returns a new descriptor. None stands for a folder."""
        descriptor = max(self._descriptors, default=_FIRST_DESCRIPTOR) + 1
        self._descriptors[descriptor] = file
        return descriptor

    def _file(self, descriptor: int) -> RawFile | None:
        if descriptor not in self._descriptors:
            raise _error(errno.EBADF, descriptor)
        return self._descriptors[descriptor]

    def _change(self, *change: Any) -> None:
        # The garbage collector may flush the file of a node that has crashed.
        if self._ctx._effects is not None:
            self._ctx.write(FILES, change, wait=True)
            self._apply(list(change))

    def _apply(self, change: Change) -> None:
        """A change may be in the log twice in a row, so each one is idempotent."""
        kind = change[0]
        if kind == "image":
            self._names = dict(change[1])
            self._contents = {inode: bytearray.fromhex(data) for inode, data in change[2]}
        elif kind == "names":
            for name, inode in change[1].items():
                if inode is None:
                    self._names.pop(name, None)
                else:
                    self._names[name] = inode
                    self._contents.setdefault(inode, bytearray())
        elif kind != "sync":
            content, offset = self._contents.setdefault(change[1], bytearray()), change[2]
            content.extend(bytes(max(0, offset - len(content))))
            if kind == "truncate":
                del content[offset:]
            else:
                data = bytes.fromhex(change[3])
                content[offset : offset + len(data)] = data

    def _survivors(self, log: list[Change]) -> list[Change]:
        """The changes that a power loss leaves. Returns `log` itself if all of them were synced."""
        kept: list[Change] = []
        names: list[Change] = []
        unsynced: dict[int, list[Change]] = {}
        for change in log:
            if change[0] == "image":
                kept, names, unsynced = [change], [], {}
            elif change[0] == "names":
                names.append(change)
            elif change[0] == "sync":
                kept += names + unsynced.pop(change[1], [])
                names = []
            else:
                unsynced.setdefault(change[1], []).append(change)
        if not names and not unsynced:
            return log
        choose = self._ctx.choose
        if names:
            kept += names[: len(names) - choose(len(names) + 1)]
        for changes in unsynced.values():
            # Keeping all and losing all must not be rare among many changes.
            fate = choose(3)
            if fate == 0:
                kept += changes
            elif fate == 1:
                kept += [self._torn(change) for change in changes if choose(2)]
        return kept

    def _torn(self, change: Change) -> Change:
        """A write whole, or only its beginning."""
        length = len(change[3]) // 2 if change[0] == "write" else 0
        if length < 2 or self._ctx.choose(2):
            return change
        cuts = min(length - 1, 16)
        kept = 1 + self._ctx.choose(cuts) * (length - 1) // cuts
        return [*change[:3], change[3][: 2 * kept]]


class RawFile(io.RawIOBase):
    """An open file without a buffer."""

    def __init__(self, files: Files, inode: int, name: str, mode: str) -> None:
        self.files, self.inode, self.name, self.mode = files, inode, name, mode
        self.position = len(self.content) if "a" in mode else 0
        self.descriptor: int | None = None
        self.syncs_each_write = False
        self.lock: int | None = None

    @property
    def content(self) -> bytearray:
        return bytearray() if self.inode == _NULL_INODE else self.files._contents[self.inode]

    def readable(self) -> bool:
        return "r" in self.mode or "+" in self.mode

    def writable(self) -> bool:
        return "r" not in self.mode or "+" in self.mode

    def seekable(self) -> bool:
        return True

    def fileno(self) -> int:
        # Only on demand: the table would keep the file alive, and so its buffer unflushed.
        if self.descriptor is None:
            self.descriptor = self.files._register(self)
        return self.descriptor

    def close(self) -> None:
        if self.descriptor is not None and not self.closed:
            del self.files._descriptors[self.descriptor]
        super().close()

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        position = offset + (0, self.position, len(self.content))[whence]
        if position < 0:
            raise _error(errno.EINVAL, self.name)
        self.position = position
        return position

    def readinto(self, buffer: Any) -> int:
        data = self.content[self.position : self.position + len(buffer)]
        buffer[: len(data)] = data
        self.position += len(data)
        return len(data)

    def write(self, buffer: Any) -> int:
        data = bytes(buffer)
        if "a" in self.mode:
            self.position = len(self.content)
        self.write_at(self.position, data)
        self.position += len(data)
        return len(data)

    def write_at(self, offset: int, data: bytes) -> None:
        if not self.writable():
            raise _error(errno.EBADF, self.name)
        if data and self.inode != _NULL_INODE:
            self.files._change("write", self.inode, offset, data.hex())
            if self.syncs_each_write:
                self.files._change("sync", self.inode)

    def truncate(self, size: int | None = None) -> int:
        size = self.position if size is None else size
        if not self.writable() or size < 0:
            raise _error(errno.EINVAL, self.name)
        if size != len(self.content):
            self.files._change("truncate", self.inode, size)
        return size
