"""`mmap` on a node's files. Each access is a read or a write."""

from __future__ import annotations

import errno
import mmap
from mmap import mmap as _RealMapping
from typing import Any

from ._files import RawFile, _error, _files, _refuse
from ._surroundings import _refusal

# Without this flag, `msync` makes nothing durable on Linux.
_MS_SYNC = getattr(mmap, "MS_SYNC", 4)


class Mapping:
    """As a shared `mmap.mmap` from the start of a file, with indices and slices only."""

    def __new__(cls, fileno: int, *values: Any, **options: Any) -> Any:
        """An anonymous mapping is only memory."""
        return _RealMapping(fileno, *values, **options) if fileno == -1 else super().__new__(cls)

    def __init__(
        self,
        fileno: int,
        length: int,
        flags: int = mmap.MAP_SHARED,
        prot: int = mmap.PROT_READ | mmap.PROT_WRITE,
        access: int = mmap.ACCESS_DEFAULT,
        offset: int = 0,
        trackfd: bool = True,
    ) -> None:
        if length < 0:
            raise OverflowError("memory mapped length must be positive")
        if offset or flags != mmap.MAP_SHARED or access == mmap.ACCESS_COPY:
            _refuse("mmap that is private, or has an offset")
        self._files = files = _files()
        status = files._status(fileno)
        if status["folder"]:
            _refuse("mmap of a folder")
        if length > status["size"]:
            raise ValueError("mmap length is greater than file size")
        if status["size"] == 0:
            raise ValueError("cannot mmap an empty file")
        self._length: int = length or status["size"]
        self._is_writable = access != mmap.ACCESS_READ and bool(prot & mmap.PROT_WRITE)
        try:
            files._read(fileno, 0)
            if self._is_writable:
                files._write(fileno, b"")
        except OSError:
            raise _error(errno.EACCES) from None
        self._file = RawFile(files, files._duplicate(fileno), fileno, "rb+", closefd=True)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or not hasattr(_RealMapping, name):
            raise AttributeError(name)
        return _refusal(f"mmap.{name}")

    def __enter__(self) -> Mapping:  # noqa: PYI034 (`Self` needs Python 3.11)
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def __len__(self) -> int:
        self._file.fileno()
        return self._length

    def __getitem__(self, part: int | slice) -> int | bytes:
        data = self._read(self._span(part))
        return data if isinstance(part, slice) else data[0]

    def __setitem__(self, part: int | slice, data: Any) -> None:
        descriptor, span = self._writable(), self._span(part)
        data = bytes(memoryview(data) if isinstance(part, slice) else [data])
        if len(span) != len(data):
            raise IndexError("mmap slice assignment is wrong size")
        self._read(span[-1:])
        self._files._write(descriptor, data, span.start, call="mwrite")

    @property
    def closed(self) -> bool:
        return self._file.closed

    def size(self) -> int:
        return int(self._files._status(self._file.fileno())["size"])

    def resize(self, size: int) -> None:
        descriptor = self._writable()
        if size <= 0:
            _refuse("mmap.resize to nothing")
        self._files._truncate(descriptor, size)
        self._length = size

    def flush(self, offset: int = 0, size: int | None = None, flags: int = _MS_SYNC) -> None:
        if (offset, size) not in [(0, None), (0, -1), (0, len(self))]:
            _refuse("mmap.flush of a part")
        if self._is_writable and flags & _MS_SYNC:
            self._files.fsync(self._file.fileno())

    def close(self) -> None:
        self._file.close()

    def _span(self, part: int | slice) -> range:
        span = range(len(self))[part]
        if isinstance(span, int):
            return range(span, span + 1)
        if span.step != 1:
            _refuse("slice of an mmap with a step")
        return span

    def _read(self, span: range) -> bytes:
        data = self._files._read(self._file.fileno(), len(span), span.start)
        if len(data) < len(span):
            _refuse("mmap beyond the end of its file, where a real process may get SIGBUS")
        return data

    def _writable(self) -> int:
        descriptor = self._file.fileno()
        if not self._is_writable:
            raise TypeError("mmap can't modify a readonly memory map.")
        return descriptor
