"""The names that a program can look up: those of the nodes, and `localhost`."""

from __future__ import annotations

import errno
import os
import re
import socket
from collections.abc import Callable
from socket import AF_INET, SOCK_DGRAM, SOCK_STREAM
from typing import Any

from ._files import lack, lacking

_ANY, _LOOPBACK = "0.0.0.0", "127.0.0.1"
_PROTOCOLS = {SOCK_STREAM: socket.IPPROTO_TCP, SOCK_DGRAM: socket.IPPROTO_UDP}
_is_numeric = re.compile(r"\d+(\.\d+){3}").fullmatch
_find_interface = lacking("a list of network interfaces", errno.EAFNOSUPPORT)

# The nodes are added when the process becomes one of them.
addresses = {"": _ANY, "localhost": _LOOPBACK, "<broadcast>": "255.255.255.255"}


def _unknown_name(what: str | None) -> socket.gaierror:
    if what:
        lack(what)
    return socket.gaierror(socket.EAI_NONAME, "Name or service not known")


def numeric_host(host: str | bytes) -> str:
    name = host.decode() if isinstance(host, bytes) else host
    name = addresses.get(name.lower(), name)
    if not _is_numeric(name):
        raise _unknown_name("IPv6" if ":" in name else f"the host {name}")
    return name


def getaddrinfo(
    host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0
) -> list[Any]:
    if family not in (0, AF_INET):
        raise _unknown_name("IPv6")
    if host and flags & socket.AI_NUMERICHOST and not _is_numeric(os.fsdecode(host)):
        raise _unknown_name(None)
    if isinstance(port, (str, bytes)) and port and not port.isdigit():
        _find_service(port)
    default = _ANY if flags & socket.AI_PASSIVE else _LOOPBACK
    place = numeric_host(host or default), int(port or 0)
    return [
        (AF_INET, kind, _PROTOCOLS[kind], "", place) for kind in _PROTOCOLS if type in (0, kind)
    ]


def _find_service(*values: Any) -> None:
    raise _unknown_name("the names of ports and protocols")


def _name_of(number: str) -> str | None:
    names = (name for name, each in addresses.items() if each == number)
    return next(names, None) or None


def _gethostbyaddr(host: str) -> tuple[str, list[str], list[str]]:
    number = numeric_host(host)
    if not (name := _name_of(number)):
        lack(f"a name for {number}")
        raise socket.herror(1, "Unknown host")
    return name, [], [number]


def _getnameinfo(place: tuple[str, int], flags: int) -> tuple[str, str]:
    name = None if flags & socket.NI_NUMERICHOST else _name_of(place[0])
    if not name and flags & socket.NI_NAMEREQD:
        raise _unknown_name(f"a name for {place[0]}")
    return name or place[0], str(place[1])


SOCKET_CALLS: dict[str, Callable[..., Any]] = {
    **dict.fromkeys(["getservbyname", "getservbyport", "getprotobyname"], _find_service),
    **dict.fromkeys(["if_nameindex", "if_nametoindex", "if_indextoname"], _find_interface),
    "getaddrinfo": getaddrinfo,
    "gethostbyname": numeric_host,
    "gethostbyname_ex": lambda host: (host, [], [numeric_host(host)]),
    "gethostbyaddr": _gethostbyaddr,
    "getnameinfo": _getnameinfo,
    "socketpair": lacking("a Unix socket", errno.EAFNOSUPPORT),
}
