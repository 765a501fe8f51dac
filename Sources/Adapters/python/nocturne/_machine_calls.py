"""The standard library's questions about the machine, answered for the running node."""

from __future__ import annotations

import grp
import os
import pwd
import resource
import socket
from collections.abc import Callable
from types import ModuleType
from typing import Any

from ._surroundings import machine

_PAGE = 4_096
_OPEN_FILES = 8_192
# The real one, because a package chooses its compiled parts by it.
_ARCHITECTURE = os.uname().machine


def _field(name: str) -> Callable[..., Any]:
    return lambda *values: machine()[name]


def _uname() -> os.uname_result:
    return os.uname_result(("Linux", machine()["host"], "6.1.0", "#1", _ARCHITECTURE))


def _sysconf(name: str | int) -> int:
    own, numbers = machine(), os.sysconf_names
    if isinstance(name, str) and name not in numbers:
        raise ValueError("unrecognized configuration name")
    known = {
        **dict.fromkeys(["SC_NPROCESSORS_CONF", "SC_NPROCESSORS_ONLN"], own["cores"]),
        **dict.fromkeys(["SC_PHYS_PAGES", "SC_AVPHYS_PAGES"], own["memory"] // _PAGE),
        "SC_PAGE_SIZE": _PAGE,
        "SC_OPEN_MAX": _OPEN_FILES,
        "SC_CLK_TCK": 100,
        "SC_IOV_MAX": 1_024,
    }
    number = numbers[name] if isinstance(name, str) else name
    return next((value for key, value in known.items() if numbers.get(key) == number), -1)


def _users() -> list[pwd.struct_passwd]:
    own = machine()
    rows = [("root", 0, "/root"), (own["user"], own["uid"], own["home"])]
    return [pwd.struct_passwd((name, "x", id, id, "", home, "/bin/sh")) for name, id, home in rows]


def _groups() -> list[grp.struct_group]:
    return [grp.struct_group((each.pw_name, "x", each.pw_gid, [])) for each in _users()]


def _finding(rows: Callable[[], list[Any]], column: int) -> Callable[..., Any]:
    return lambda key: {row[column]: row for row in rows()}[key]


def _limits(kind: int) -> tuple[int, int]:
    limit = _OPEN_FILES if kind == resource.RLIMIT_NOFILE else resource.RLIM_INFINITY
    return limit, limit


MACHINE_CALLS: dict[ModuleType, dict[str, Callable[..., Any]]] = {
    os: {
        **dict.fromkeys(["getuid", "geteuid", "getgid", "getegid"], _field("uid")),
        **dict.fromkeys(["getresuid", "getresgid"], lambda: (machine()["uid"],) * 3),
        **dict.fromkeys(["getpid", "getpgrp", "getpgid", "getsid"], _field("pid")),
        "getppid": lambda: 1,
        "getgroups": lambda: [machine()["uid"]],
        "getgrouplist": lambda user, group: [group],
        "getlogin": _field("user"),
        "cpu_count": _field("cores"),
        "sched_getaffinity": lambda pid: set(range(machine()["cores"])),
        "getloadavg": lambda: (0.0, 0.0, 0.0),
        "getpriority": lambda which, who: 0,
        "sysconf": _sysconf,
        "uname": _uname,
        "isatty": lambda fd: False,
    },
    socket: {"gethostname": _field("host")},
    pwd: {"getpwall": _users, "getpwnam": _finding(_users, 0), "getpwuid": _finding(_users, 2)},
    grp: {"getgrall": _groups, "getgrnam": _finding(_groups, 0), "getgrgid": _finding(_groups, 2)},
    resource: {
        "getrlimit": _limits,
        # A node never reaches a limit, so a change has no effect.
        "setrlimit": lambda kind, limits: None,
        "prlimit": lambda pid, kind, limits=None: _limits(kind),
        "getrusage": lambda who: resource.struct_rusage((0.0, 0.0, *[0] * 14)),
        "getpagesize": lambda: _PAGE,
    },
}
