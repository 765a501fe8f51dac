"""The calls that copy files. From Python 3.14 on, `pathlib` has them too."""

from __future__ import annotations

import errno
import os
import pathlib
from collections.abc import Callable
from typing import Any

from ._file_calls import _rename
from ._files import FIRST_SOCKET, Path, _error, _files, lack

# FICLONE and FICLONERANGE.
_CLONES = (0x40049409, 0x4020940D)


def ioctl(fd: Any, request: int, *values: Any) -> None:
    """Like ext4, the disk cannot share the blocks of two files."""
    if request in _CLONES:
        _files()._on("write", fd, "")
        raise _error(errno.EOPNOTSUPP)
    lack("the call ioctl")
    raise _error(errno.ENOTTY)


def reading_into(read: Callable[[int, int], bytes]) -> Callable[[int, Any], int]:
    """Makes `os.readinto` of a stand-in for `os.read`."""

    def readinto(fd: int, buffer: Any) -> int:
        view = memoryview(buffer).cast("B")
        if view.readonly:
            raise TypeError("readinto() argument 2 must be read-write bytes-like object")
        data = read(fd, len(view))
        view[: len(data)] = data
        return len(data)

    return readinto


def copy_file_range(
    src: int, dst: int, count: int, offset_src: int | None = None, offset_dst: int | None = None
) -> int:
    """Only for a program, where the calls of `os` are stand-ins that also read packages."""
    if count < 0:
        raise _error(errno.EINVAL)
    start = os.lseek(src, 0, os.SEEK_CUR) if offset_src is None else offset_src
    data = os.pread(src, count, start)
    written = os.write(dst, data) if offset_dst is None else os.pwrite(dst, data, offset_dst)
    if offset_src is None:
        os.lseek(src, start + written, os.SEEK_SET)
    return written


def sendfile(out_fd: int, in_fd: int, offset: int | None, count: int) -> int:
    if out_fd >= FIRST_SOCKET:
        lack("the call os.sendfile on a socket")
        raise _error(errno.ENOSYS)
    return copy_file_range(in_fd, out_fd, count, offset)


def _require_two_files(source: Any, target: Any) -> None:
    # As in the original, the paths' `info` then keeps what it has seen here.
    if (
        source.info.exists()
        and target.info.exists()
        and source.stat().st_ino == target.stat().st_ino
    ):
        raise OSError(errno.EINVAL, "Source and target are the same file")


def _copy(
    source: pathlib.Path,
    target: Path,
    follow_symlinks: bool = True,
    preserve_metadata: bool = False,
) -> pathlib.Path:
    """The options have no effect, because there are no symbolic links, permissions or times."""
    copy = type(source)(target)
    if source == copy or source in copy.parents:
        raise OSError(errno.EINVAL, "Source path is the target path, or a parent of it")
    if source.is_dir():
        children = list(source.iterdir())
        copy.mkdir()
        for child in children:
            _copy(child, copy / child.name)
    else:
        _require_two_files(source, copy)
        copy.write_bytes(source.read_bytes())
    return copy


def _move(source: pathlib.Path, target: Path) -> pathlib.Path:
    moved = type(source)(target)
    _require_two_files(source, moved)
    _rename(source, moved)
    return moved


def _into(transfer: Callable[..., pathlib.Path]) -> Callable[..., pathlib.Path]:
    def call(source: pathlib.Path, target_dir: Path, **options: bool) -> pathlib.Path:
        if not source.name:
            raise ValueError(f"{source!r} has an empty name")
        return transfer(source, type(source)(target_dir, source.name), **options)

    return call


# For the paths of a step function. A program has the originals.
PATH_COPIES: dict[str, Callable[..., pathlib.Path]] = (
    {"copy": _copy, "copy_into": _into(_copy), "move": _move, "move_into": _into(_move)}
    if hasattr(pathlib.Path, "copy")
    else {}
)
