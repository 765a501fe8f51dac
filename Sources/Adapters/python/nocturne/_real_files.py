"""The real files of a program. It can read those of its packages, and write none."""

from __future__ import annotations

import ctypes
import functools
import os
import re
import stat
import sys
from typing import Any

from ._holders import _file

# Landlock's system calls. They have these numbers on all architectures.
_CREATE_RULESET, _RESTRICT_SELF = 444, 446
# Its rights to write a file, and to make or remove a name. Version 3 adds the right to truncate.
_WRITE, _TRUNCATE = 0b1_1111_1111_0010, 1 << 14
_PR_SET_NO_NEW_PRIVS = 38
_libc = ctypes.CDLL(None)
# The files that Python itself reads, for an import, a traceback or the version of a package.
is_code = re.compile(r"\.(py[cz]?|zip|egg|whl)$|\.(dist|egg)-info\b").search
# For a SyntaxError, Python tries to read a name such as `<unknown>`. A traceback can cause one.
is_placeholder = re.compile(r"<[^/]*>").fullmatch
_inodes: dict[int, int] = {}


@functools.lru_cache(maxsize=1)
def _package_folders(module_count: int) -> tuple[str, ...]:
    """The argument only renews the cache after an import."""
    files = (os.path.split(_file(each)) for each in list(sys.modules.values()))
    return tuple(os.path.normpath(each) + "/" for each, name in files if name[:9] == "__init__.")


def is_in_package(path: object) -> bool:
    """Whether the path is in the folder of an imported package, also after following its links.

    The folder of the script does not count, because a scenario could name a secret in it.
    """
    name = os.fsdecode(path) if isinstance(path, (str, bytes, os.PathLike)) else ""
    plain, folders = os.path.normpath(name) + "/", _package_folders(len(sys.modules))
    if not (os.path.isabs(name) and plain.startswith(folders)):
        return False
    real = tuple(os.path.realpath(each) + "/" for each in folders if plain.startswith(each))
    return (os.path.realpath(name) + "/").startswith(real)


def look_at(call: str, path: str) -> Any:
    """The result of `stat` or `listdir`. It has nothing that differs between two installations."""
    if call == "listdir":
        return sorted(set(os.listdir(path)) - {"__pycache__"})
    found = os.stat(path)
    is_folder = stat.S_ISDIR(found.st_mode)
    # Far from the numbers of the node's own files.
    inode = _inodes.setdefault(found.st_ino, (1 << 40) + len(_inodes))
    size = 0 if is_folder else found.st_size
    return {"inode": inode, "folder": is_folder, "size": size, "links": 1}


def forbid_writes() -> None:
    """Lets Linux stop the compiled code that Python's audit cannot see, if it has Landlock."""
    version = _libc.syscall(_CREATE_RULESET, None, ctypes.c_size_t(0), 1)
    if version > 0:
        rights = ctypes.c_uint64(_WRITE | _TRUNCATE * (version >= 3))
        rules = _libc.syscall(_CREATE_RULESET, ctypes.byref(rights), ctypes.c_size_t(8), 0)
        _libc.prctl(_PR_SET_NO_NEW_PRIVS, *map(ctypes.c_ulong, (1, 0, 0, 0)))
        _libc.syscall(_RESTRICT_SELF, rules, 0)
        os.close(rules)
