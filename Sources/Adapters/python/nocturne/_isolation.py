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
import subprocess
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator
from types import ModuleType
from typing import Any

from . import _patches, _surroundings
from ._file_calls import keep_to_plain_calls
from ._hashes import draw_hashes
from ._holders import imports_of, is_standard, package_of, replace_everywhere
from ._loop import Future, Task
from ._names import SOCKET_CALLS
from ._process import PROCESS_CALLS, forget_real_machine, start_program
from ._program import ProgramSystem
from ._real_files import is_in_package
from ._sandbox import _DIVERTED, _REPLACED, _Dependencies
from ._sockets import Poll, Socket, refusing, select_at_once
from ._surroundings import _divert_method, _Diverted, _refuse, early_draws, guard, trusted_packages

_CALLS: dict[ModuleType, dict[str, Callable[..., Any]]] = {
    **PROCESS_CALLS,
    io: _REPLACED[io],
    fcntl: _REPLACED[fcntl],
    socket: SOCKET_CALLS,
    select: {"poll": Poll, "select": select_at_once},
}
# The paths of the real descriptors that a node has opened.
_package_files: dict[int, Any] = {}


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
    replace_everywhere([(old, _Diverted(old, new)) for old, new in _stand_ins()])
    _divert_method(subprocess.Popen, "__init__", start_program)
    _keep_from_tls()
    forget_real_machine()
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
    objects = gc.get_objects()
    for file in (each for each in objects if type(each) is io.FileIO and not each.closed):
        is_plain = file.fileno() > 2 and os.path.isfile(file.fileno())
        if is_plain and not is_in_package(file.name):
            return f"the file {os.path.basename(str(file.name))!r}, which is opened {way}"
    kinds = set(map(type, objects))
    for base, name in [(asyncio.AbstractEventLoop, "an event loop"), (socket.socket, "a socket")]:
        if any(base in kind.__mro__ for kind in kinds):
            return f"{name} that is made {way}"
    return _Dependencies(imports_of(sys.modules["__main__"]), trusted_packages).find_obstacle()


def _stand_ins() -> Iterator[tuple[Any, Callable[..., Any]]]:
    yield asyncio.as_completed, _starting_in_order(asyncio.as_completed.__call__)  # type: ignore[operator]
    for module, calls in _CALLS.items():
        for name, simulated in calls.items():
            if real := getattr(module, name, None):
                choosing = _ON_PACKAGE_FILES.get(name)
                yield real, choosing(real.__call__, simulated) if choosing else simulated
    if ssl := sys.modules.get("ssl"):
        yield ssl.RAND_bytes, _REPLACED[os]["urandom"]


def _keep_from_tls() -> None:
    """OpenSSL would read real files and random numbers. Clients make a context for HTTP too."""
    if ssl := sys.modules.get("ssl"):  # asyncio imports it, if this Python has it.
        for name in ("load_cert_chain", "load_verify_locations", "set_default_verify_paths"):
            _divert_method(ssl.SSLContext, name, lambda *values, **options: None)
        for name in ("wrap_bio", "wrap_socket"):
            _divert_method(ssl.SSLContext, name, refusing("TLS"))


def _starting_in_order(real: Any) -> Callable[..., Any]:
    """asyncio would put the coroutines in a set, and start them in the order of their addresses."""
    return lambda fs, **options: real(
        list(map(asyncio.ensure_future, dict.fromkeys(fs))), **options
    )


def _opening(real: Any, simulated: Any) -> Callable[..., Any]:
    """The audit refuses to write a file of a package."""

    def call(*values: Any, **options: Any) -> Any:
        if not (values and is_in_package(values[0])):
            return simulated(*values, **options)
        file = real(*values, **options)
        _package_files[file if isinstance(file, int) else file.fileno()] = values[0]
        return file

    return call


def _using(real: Any, simulated: Any) -> Callable[..., Any]:
    return lambda fd, *values: (real if fd in _package_files else simulated)(fd, *values)


_ON_PACKAGE_FILES: dict[str, Callable[[Any, Any], Callable[..., Any]]] = {
    "open": _opening,
    **dict.fromkeys(["read", "pread", "lseek", "close"], _using),
    "fstat": lambda real, simulated: lambda fd: simulated(_package_files.get(fd, fd)),
}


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
    if event == "socket.__new__":
        _refuse("a real socket")
    # Only a compiled module has a path here.
    if event == "import" and values[1] and not is_standard(values[1]):
        package = package_of(values[0])
        if package not in trusted_packages:
            _refuse(f"compiled code in {package}; see `trusted` of nocturne.sandbox")
