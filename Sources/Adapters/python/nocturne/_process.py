"""The stand-ins that only a program has, because it is a whole process."""

from __future__ import annotations

import contextlib
import errno
import locale
import os
import platform
import posix
import sys
import syslog
import threading
import time
import uuid
from types import BuiltinFunctionType, ModuleType
from typing import Any

from ._context import SECOND
from ._copies import copy_file_range, reading_into, sendfile
from ._file_calls import OS_FILE_CALLS, _absolute, _require
from ._files import Path, _error, _files, below, lack, lacking
from ._machine_calls import MACHINE_CALLS
from ._sandbox import _real_uuid1, _real_uuids
from ._surroundings import _generator, _node, _refuse, _surroundings, machine

# The functions of `os` that ask nothing of the machine, or that other modules replace.
_UNCHANGED = {
    *("abort", "fspath", "major", "makedev", "minor", "register_at_fork", "strerror"),
    *("urandom", "waitstatus_to_exitcode"),
}
_LOCALES = (None, "", "C", "POSIX", "C.UTF-8", "C.utf8")
# The real functions. This module's names keep them.
_real_setlocale, _real_write = vars(locale)["_setlocale"], os.write

start_program = lacking("another program", errno.ENOENT)


def _run_shell(command: str) -> int:
    lack("another program")
    return 127 << 8


def _kill(pid: int, signal: int) -> None:
    """The signal 0 only asks whether a process exists, as for a file with a process number."""
    if pid > 0 and pid != machine()["pid"]:
        raise _error(errno.EPERM if pid == 1 else errno.ESRCH)
    if signal:
        _refuse("a signal")


def _change_folder(path: Path | int) -> None:
    _files()._enter(below(path) if isinstance(path, int) else path)


def _write(fd: int, data: Any) -> Any:
    return _real_write(fd, data) if fd in (1, 2) else OS_FILE_CALLS["write"](fd, data)


def _no_terminal(*values: Any) -> None:
    raise _error(errno.ENOTTY)


def _processor_time() -> int:
    """Only the readings of a clock take time."""
    own: Any = _surroundings()
    own.count_reading()
    return int(own.busy)


def set_zone() -> None:
    if os.environ.get("TZ", "UTC") != machine()["zone"]:
        lack(f"the time zone {os.environ['TZ']}")


def _uuid1(node: int | None = None, clock_seq: int | None = None) -> Any:
    """With an address, the original does not ask the C library."""
    return _real_uuid1(node or uuid.getnode(), clock_seq)


def _set_locale(category: int, name: str | None = None) -> Any:
    if name not in _LOCALES:
        lack(f"the locale {name}")
        raise locale.Error("unsupported locale setting")
    return _real_setlocale(category)


PROCESS_CALLS: dict[ModuleType, dict[str, Any]] = {
    os: {
        **{
            name: lacking(f"the call os.{name}", errno.ENOSYS)
            for name, each in vars(posix).items()
            if type(each) is BuiltinFunctionType and name[0] not in "_W"
            if name not in {*_UNCHANGED, *MACHINE_CALLS[os]}
        },
        **OS_FILE_CALLS,
        **dict.fromkeys(["execv", "execve", "posix_spawn", "posix_spawnp"], start_program),
        **dict.fromkeys(["fork", "forkpty"], lacking("another process", errno.ENOSYS)),
        **dict.fromkeys(["pipe", "pipe2"], lacking("a pipe", errno.ENOSYS)),
        **dict.fromkeys(["kill", "killpg"], _kill),
        **dict.fromkeys(["get_terminal_size", "ttyname"], _no_terminal),
        **dict.fromkeys(["chown", "fchown", "lchown"], lambda path, *ids, **_: _require(path)),
        # The C library and the real loader must not see a node's variables.
        **dict.fromkeys(["putenv", "unsetenv", "_clearenv"], lambda *values: None),
        "_create_environ": lambda: dict(os.environb),  # For `os.reload_environ`.
        "system": _run_shell,
        **dict.fromkeys(["chdir", "fchdir"], _change_folder),
        "getcwdb": lambda: _absolute(b""),
        "write": _write,
        "readinto": reading_into(lambda fd, count: os.read(fd, count)),
        "copy_file_range": copy_file_range,
        "sendfile": sendfile,
        "umask": lambda mask: 0o022,
        "set_inheritable": lambda fd, inheritable: None,
        "device_encoding": lambda fd: None,
        "confstr": lambda name: "glibc 2.36" if name == "CS_GNU_LIBC_VERSION" else None,
        "getrandom": lambda size, flags=0: _generator().randbytes(size),
        "times": lambda: os.times_result((time.process_time(), 0.0, 0.0, 0.0, time.monotonic())),
    },
    threading: {"get_native_id": lambda: machine()["pid"]},
    syslog: dict.fromkeys(["openlog", "syslog"], lambda *values, **_: lack("a Unix socket")),
    time: {
        **dict.fromkeys(["process_time", "thread_time"], lambda: _processor_time() / SECOND),
        **dict.fromkeys(["process_time_ns", "thread_time_ns"], lambda: _processor_time() * 1_000),
        "tzset": set_zone,
    },
    locale: {
        "_setlocale": _set_locale,
        **dict.fromkeys(["getpreferredencoding", "getencoding"], lambda *values, **_: "UTF-8"),
    },
    # A locally administered address.
    uuid: {"getnode": lambda: 0x02_00_0A_00_00_01 + _node().me, "uuid1": _uuid1, **_real_uuids},
}


def forget_real_machine() -> None:
    """Resets what Python has learnt at its start, and what the top levels have asked."""
    _real_setlocale(locale.LC_ALL, "C")
    with contextlib.suppress(locale.Error):
        _real_setlocale(locale.LC_CTYPE, "C.UTF-8")
    with contextlib.suppress(AttributeError):  # The program has its own stream.
        sys.stderr.reconfigure(encoding="utf-8", errors="backslashreplace")  # type: ignore[union-attr]
    vars(platform).update(_uname_cache=None, _platform_cache={}, _os_release_cache=None)
    # The original starts the program `uname`, which answers "unknown" on Debian.
    vars(platform)["_Processor"].get = lambda: ""
    # These modules would open real files in compiled code. Not every Python has them.
    for name in ("_dbm", "_gdbm", "nis", "spwd"):
        sys.modules.setdefault(name, None)  # type: ignore[arg-type]
    # The C library has its own copy of the variables. A role's never reach it, or the real loader.
    for name in os.environ.keys() - {"TZ"}:
        del os.environ[name]
