"""The file calls of the wire protocol on a real folder, for tests that run without Nocturne."""

from __future__ import annotations

import errno
import fcntl
import mmap
import os
import shutil
import stat
import tempfile
import weakref
from typing import Any

from ._files import ACCESS, FLAGS, OPEN_FOLDERS, ORIGINS, Path, _locate, from_wire
from ._machine import HOME

_LOCKS = {(): fcntl.LOCK_UN, ("shared",): fcntl.LOCK_SH, ("exclusive",): fcntl.LOCK_EX}


class RealFolder:
    """A backend for `Files`. The folder stands for `/`; without one, it is temporary."""

    def __init__(self, root: Path | None) -> None:
        self.root = tempfile.mkdtemp() if root is None else os.path.abspath(root)
        self.descriptors: set[int] = set()
        for folder in (HOME, "/tmp"):
            os.makedirs(self.root + folder, exist_ok=True)
        weakref.finalize(self, _clean_up, self.descriptors, self.root if root is None else None)

    def __call__(self, call: list[Any], after: int) -> dict[str, Any]:
        try:
            return {"result": self.perform(*call), "tickets": 0}
        except OSError as error:
            return {"error": errno.errorcode[error.errno or errno.EIO], "tickets": 0}

    def path(self, path: str) -> str:
        """The normal form has no `..` that could leave the folder."""
        path = from_wire(path)
        if path.startswith(OPEN_FOLDERS):
            number, _, rest = path.removeprefix(OPEN_FOLDERS).partition("/")
            if not number.isdigit() or int(number) not in self.descriptors:
                raise OSError(errno.EBADF, path)
            if ".." not in rest.split("/"):
                return path
            folder = os.readlink(OPEN_FOLDERS + number).removeprefix(os.path.realpath(self.root))
            path = f"{folder}/{rest}"
        return path and self.root + os.path.normpath(os.path.join(HOME, path))

    def perform(self, name: str, file: Any, *values: Any) -> Any:
        if isinstance(file, str):
            file = self.path(file)
        elif file not in self.descriptors:
            raise OSError(errno.EBADF, name)
        if name == "open":
            access = [word for word in values[0] if word not in FLAGS]
            flags = next(bits for bits, words in ACCESS.items() if words == access)
            values = (flags + sum(FLAGS.get(word, 0) for word in values[0]),)
        elif name in ("rename", "link"):
            values = (self.path(values[0]),)
        elif name == "write":
            values = (bytes.fromhex(values[0]), *values[1:])
        elif name == "mwrite":
            with mmap.mmap(file, 0) as mapped:
                mapped.seek(values[1])
                return mapped.write(bytes.fromhex(values[0]))
        elif name == "lseek":
            values = (values[0], ORIGINS.index(values[1]))
        elif name == "flock":
            return fcntl.flock(file, _LOCKS[values] | fcntl.LOCK_NB)
        elif name == "close":
            self.descriptors.remove(file)
        has_offset = name in ("read", "write") and len(values) == 2
        result = getattr(os, "p" + name if has_offset else name)(file, *values)
        if name in ("open", "dup"):
            self.descriptors.add(result)
        elif name in ("stat", "fstat"):
            found = result.st_ino, stat.S_ISDIR(result.st_mode), result.st_size, result.st_nlink
            return dict(zip(["inode", "folder", "size", "links"], found))
        elif name == "listdir":
            return list(map(_locate, result))
        return result.hex() if name == "read" else result


def _clean_up(descriptors: set[int], folder: str | None) -> None:
    while descriptors:
        os.close(descriptors.pop())
    if folder:
        shutil.rmtree(folder, ignore_errors=True)
