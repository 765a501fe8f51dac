"""Extends the sandbox to all code in the process, before the first node is forked."""

from __future__ import annotations

import asyncio
import fcntl
import gc
import io
import mimetypes
import mmap
import os
import select
import shutil
import socket
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator
from typing import Any

from . import _patches, _surroundings
from ._file_calls import OS_FILE_CALLS, keep_to_plain_calls
from ._hashes import draw_hashes
from ._holders import imports_of, is_installed, is_standard, package_of, replace_everywhere
from ._loop import Future, Task
from ._program import ProgramSystem
from ._sandbox import _DIVERTED, _REPLACED, _Dependencies
from ._sockets import Poll, Socket, getaddrinfo, numeric_host, refusing, select_at_once
from ._surroundings import _Diverted, _refuse, early_draws, guard, trusted_packages

_REFUSED_EVENTS = {
    "socket.__new__": "a real socket",
    **dict.fromkeys(["socket.gethostbyname", "socket.gethostbyaddr", "socket.getnameinfo"], "DNS"),
    **dict.fromkeys(["os.fork", "os.forkpty", "os.exec", "os.posix_spawn"], "a subprocess"),
    **dict.fromkeys(["os.system", "subprocess.Popen"], "a subprocess"),
    **dict.fromkeys(["os.kill", "os.killpg"], "a signal"),
    **{f"os.{name}": f"os.{name}" for name in ("chdir", "chown", "symlink")},
}
# These have no audit event.
_REFUSED_CALLS = [
    *("getrandom", "mkfifo", "mknod", "pipe", "posix_fallocate"),
    *("readv", "sendfile", "sync", "writev"),
]
_FILE_CALLS = {os: OS_FILE_CALLS, io: _REPLACED[io], fcntl: _REPLACED[fcntl]}


def isolate(system: ProgramSystem) -> str | None:
    """Returns the reason to refuse the program, if there is one."""
    # The stand-ins in single packages give way to those for all.
    _patches.remove_all()
    if obstacle := _find_obstacle(system):
        return obstacle
    sys.dont_write_bytecode = True  # A later node must import in the same way as the first.
    keep_to_plain_calls(shutil, tempfile)
    mimetypes.knownfiles = []  # Those of the real machine.
    mimetypes.init()
    sys.addaudithook(_audit)
    guard(("__main__.",), _DIVERTED)
    del _surroundings._watched[:], _surroundings._states[:]  # Each node has its own generators.
    replace_everywhere([(old, _Diverted(old, new)) for old, new in _stand_ins(system.has_files)])
    _replace_class(socket.socket, Socket)
    _replace_class(mmap.mmap, _REPLACED[mmap]["mmap"])
    draw_hashes(Task, Future, Socket)
    return None


def _find_obstacle(system: ProgramSystem) -> str | None:
    """All nodes would share what the top levels have made."""
    way = "before main; do that, or the import that does it, inside main"
    for generator, state, importer in _surroundings.unseeded:
        if generator.getstate() != state:
            early_draws.update(importer)
    if early_draws:
        return f"random numbers that {min(early_draws)} draws {way}"
    if threading.active_count() > 1:
        return "a thread"
    kinds = {type(each) for each in gc.get_objects()}
    for base, name in [(asyncio.AbstractEventLoop, "an event loop"), (socket.socket, "a socket")]:
        if any(base in kind.__mro__ for kind in kinds):
            return f"{name} that is made {way}"
    return _Dependencies(imports_of(sys.modules["__main__"]), trusted_packages).find_obstacle()


def _stand_ins(has_files: bool) -> Iterator[tuple[Any, Callable[..., Any]]]:
    yield socket.getaddrinfo, getaddrinfo
    yield socket.gethostbyname, numeric_host
    yield socket.gethostname, lambda: Socket.network.host_name
    yield asyncio.as_completed, _starting_in_order(asyncio.as_completed.__call__)  # type: ignore[operator]
    yield os.getpid, _REPLACED[os]["getpid"]
    yield select.poll, Poll
    yield select.select, select_at_once
    for name in filter(vars(os).get, _REFUSED_CALLS):
        yield getattr(os, name), refusing(f"os.{name}")
    for module, calls in _FILE_CALLS.items():
        for name, simulated in calls.items():
            real = getattr(module, name, None)
            if real and not isinstance(real, type):
                yield real, _file_call(name, real.__call__, simulated, has_files)


def _starting_in_order(real: Any) -> Callable[..., Any]:
    """asyncio would put the coroutines in a set, and start them in the order of their addresses."""
    return lambda fs, **options: real(
        list(map(asyncio.ensure_future, dict.fromkeys(fs))), **options
    )


def _file_call(name: str, real: Any, simulated: Any, has_files: bool) -> Callable[..., Any]:
    def call(*values: Any, **options: Any) -> Any:
        path = values[0] if values else ""
        if name in ("open", "stat", "lstat", "listdir", "scandir") and is_installed(path):
            return real(*values, **options)  # The audit refuses a write.
        if not has_files and name != "getcwd":
            _refuse(f"a real file ({name} {path}); pass files=True to serve")
        return simulated(*values, **options)

    return call


def _replace_class(old: type, new: type) -> None:
    """Only in modules, because subclasses must keep their base."""
    for name, module in list(sys.modules.items()):
        if package_of(name) != "nocturne":
            names = getattr(module, "__dict__", {})
            for key in [key for key, value in names.items() if value is old]:
                setattr(module, key, new)


def _audit(event: str, values: tuple[Any, ...]) -> None:
    if not _surroundings.is_program:
        return
    if event in _REFUSED_EVENTS:
        _refuse(_REFUSED_EVENTS[event])
    # Only a compiled module has a path here.
    if event == "import" and values[1] and not is_standard(values[1]):
        package = package_of(values[0])
        if package not in trusted_packages:
            _refuse(f"compiled code in {package}; see `trusted` of nocturne.sandbox")
