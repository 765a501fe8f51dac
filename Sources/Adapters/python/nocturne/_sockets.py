"""Python's sockets, on the socket calls of the wire protocol. Nocturne keeps their state."""

from __future__ import annotations

import errno
import io
import itertools
import select
import socket
import struct
import weakref
from collections.abc import Callable, Iterable
from selectors import EVENT_READ, EVENT_WRITE
from socket import AF_INET, SOCK_DGRAM, SOCK_STREAM, SOL_SOCKET
from typing import Any

from ._context import to_json
from ._files import _CHUNK, FIRST_SOCKET, _error, lack, lacking
from ._names import _PROTOCOLS, addresses, numeric_host
from ._program import Program, address
from ._surroundings import _refuse

_RealSocket = socket.socket
# The options that have an effect, by level and number.
# IP_PKTINFO, SO_TIMESTAMP and SO_TIMESTAMPNS ask for control messages.
_CONTROL_OPTIONS = {(socket.IPPROTO_IP, 8), (SOL_SOCKET, 29), (SOL_SOCKET, 35)}
_OPTIONS = {
    (SOL_SOCKET if name.startswith("SO_") else socket.IPPROTO_TCP, getattr(socket, name, -1)): name
    for name in [
        *("SO_REUSEADDR", "SO_REUSEPORT", "SO_KEEPALIVE", "SO_LINGER"),
        *("SO_SNDBUF", "SO_RCVBUF", "TCP_KEEPIDLE", "TCP_KEEPINTVL", "TCP_KEEPCNT"),
        "TCP_USER_TIMEOUT",
    ]
}


def refusing(what: str) -> Any:
    return lambda *values, **options: _refuse(what)


reach_unix_socket = lacking("a Unix socket", errno.ENOENT)


def _from_wire(text: str) -> tuple[str, int]:
    host, port = text.split(":")
    return host, int(port)


def _missing_option(level: int, option: int) -> OSError:
    lack(f"the socket option {option:d} of level {level:d}")
    return _error(errno.ENOPROTOOPT)


class Network:
    """All sockets of this process. `exchange` sends some calls, and returns the answer."""

    def __init__(self, node: Program, exchange: Callable[[str], dict[str, Any]]) -> None:
        self.node, self.exchange = node, exchange
        addresses.update({name.lower(): address(i, 0)[0] for i, name in enumerate(node.hosts)})
        self.sockets: weakref.WeakValueDictionary[int, Socket] = weakref.WeakValueDictionary()
        self.descriptors = itertools.count(FIRST_SOCKET)
        # The calls that Nocturne has not got yet, and the bytes that they write.
        self.unanswered: list[tuple[Any, ...]] = []
        self.unsent = 0
        Socket.network = self

    def post(self, *call: Any) -> None:
        """Makes a call that cannot fail, and does not wait for it."""
        self.unanswered.append(call)

    def take_calls(self, *last: Any) -> str:
        calls, self.unanswered, self.unsent = self.unanswered, [], 0
        return to_json([*calls, *last])

    def end_step(self) -> None:
        if self.unanswered:
            self.node._add(f'["sockets",{self.take_calls()}]')

    def ask(self, *call: Any) -> Any:
        answer = self.exchange(self.take_calls(call))
        self.take(answer["news"])
        if "lacks" in answer:
            lack(answer["lacks"])
        if "error" in answer:
            raise _error(getattr(errno, answer["error"]))
        return answer["result"]

    def take(self, news: list[Any]) -> None:
        for descriptor, events, room, data in news:
            if own := self.sockets.get(descriptor):
                own._events, own._room = events & (EVENT_READ | EVENT_WRITE), room
                own._unread += bytes.fromhex(data)

    def events(self, descriptor: int) -> int:
        """Those of the module `selectors`, which are also the bits on the wire."""
        own = self.sockets.get(descriptor)
        return own._events | EVENT_READ * bool(own._unread) if own else 0


def _descriptor(file: Any) -> int:
    descriptor: int = file if isinstance(file, int) else file.fileno()
    if descriptor not in Socket.network.sockets:
        _refuse("a wait for a real descriptor")
    return descriptor


def select_at_once(readers: Any, writers: Any, errors: Any, timeout: float | None = None) -> Any:
    """As `select.select`. A pool asks in this way whether an idle connection has ended."""
    ready = [
        [each for each in files if Socket.network.events(_descriptor(each)) & event]
        for files, event in [(readers, EVENT_READ), (writers, EVENT_WRITE)]
    ]
    if timeout != 0 and not any(ready):
        _refuse("a select or poll that waits; use the sockets of asyncio")
    return *ready, []


class Poll:
    """As `select.poll`."""

    def __init__(self) -> None:
        self.masks: dict[int, int] = {}

    def register(self, fd: Any, eventmask: int = select.POLLIN | select.POLLOUT) -> None:
        self.masks[_descriptor(fd)] = eventmask

    modify = register

    def unregister(self, fd: Any) -> None:
        del self.masks[_descriptor(fd)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        bits = select.POLLIN, select.POLLOUT
        readers, writers = ([fd for fd, mask in self.masks.items() if mask & bit] for bit in bits)
        ready = list(zip(bits, select_at_once(readers, writers, [], timeout)))
        events = {fd: sum(bit for bit, found in ready if fd in found) for fd in self.masks}
        return [each for each in events.items() if each[1]]


class Socket:
    """As `socket.socket`. A call that would block is refused."""

    network: Network
    _descriptor = -1

    def __init__(
        self, family: int = AF_INET, type: int = SOCK_STREAM, proto: int = 0, fileno: Any = None
    ) -> None:
        if family not in (AF_INET, socket.AF_UNIX):
            lack("IPv6" if family == socket.AF_INET6 else f"the socket family {family:d}")
            raise _error(errno.EAFNOSUPPORT)
        if fileno is not None:
            _refuse("a real socket")
        if (kind := type & ~(socket.SOCK_NONBLOCK | socket.SOCK_CLOEXEC)) not in _PROTOCOLS:
            lack(f"the socket type {kind:d}")
            raise _error(errno.ESOCKTNOSUPPORT)
        self._register(family, socket.SocketKind(kind), proto)
        self.setblocking(not type & socket.SOCK_NONBLOCK)
        self.network.post("open", self._descriptor, "udp" if kind == SOCK_DGRAM else "tcp")

    def _register(self, family: int, type: int, proto: int) -> None:
        self.family, self.type, self.proto = family, type, proto
        self._descriptor = next(self.network.descriptors)
        self.network.sockets[self._descriptor] = self
        self.timeout: float | None = None
        self._options: dict[tuple[int, int], Any] = {}
        # The latest news, less what the program has read and written since.
        self._events, self._room, self._unread = EVENT_READ | EVENT_WRITE, 0, bytearray()

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or not hasattr(_RealSocket, name):
            raise AttributeError(name)
        return refusing(f"socket.{name}")

    def __enter__(self) -> Any:
        return self

    def close(self, *error: object) -> None:
        if self._descriptor >= 0:
            self.network.post("close", self._descriptor)
            self._forget()

    __exit__ = __del__ = close

    def _forget(self) -> None:
        self.network.sockets.pop(self._descriptor, None)
        self._descriptor, self._room, self._unread = -1, 0, bytearray()

    def _ask(self, name: str, *values: Any, needs: int = 0) -> Any:
        if self._descriptor < 0:
            raise _error(errno.EBADF)
        try:
            if needs & ~self._events:
                raise _error(errno.EAGAIN)
            return self.network.ask(name, self._descriptor, *values)
        except BlockingIOError:
            if self.timeout != 0:
                _refuse("a blocking socket; use those of asyncio")
            raise

    def _to_wire(self, place: tuple[str, int]) -> str:
        if self.family != AF_INET:
            reach_unix_socket()
        if not 0 <= place[1] < 2**16:
            raise OverflowError("port must be 0-65535.")
        return f"{numeric_host(place[0])}:{place[1]:d}"

    def fileno(self) -> int:
        return self._descriptor

    def setblocking(self, flag: bool) -> None:
        self.timeout = None if flag else 0

    def settimeout(self, timeout: float | None) -> None:
        self.timeout = timeout

    def gettimeout(self) -> float | None:
        return self.timeout

    def set_inheritable(self, inheritable: bool) -> None:
        """There is no other process."""

    def getsockname(self) -> tuple[str, int]:
        return _from_wire(self._ask("getsockname"))

    def getpeername(self) -> tuple[str, int]:
        return _from_wire(self._ask("getpeername"))

    def getsockopt(self, level: int, option: int) -> Any:
        if (level, option) == (SOL_SOCKET, socket.SO_ERROR):
            try:
                return self._ask("error") or 0
            except OSError as error:
                return error.errno
        if (level, option) not in self._options:
            raise _missing_option(level, option)
        return self._options[level, option]

    def setsockopt(self, level: int, option: int, value: Any) -> None:
        if level == socket.IPPROTO_UDP or (level, option) in _CONTROL_OPTIONS:
            raise _missing_option(level, option)
        self._options[level, option] = value
        if name := _OPTIONS.get((level, option)):
            if name == "SO_LINGER":
                value = struct.unpack("ii", value) != (1, 0)
            elif not isinstance(value, int):
                (value,) = struct.unpack("i", value)
            self._ask("setsockopt", name, value % 2**32)

    def bind(self, place: tuple[str, int]) -> None:
        self._ask("bind", self._to_wire(place))

    def listen(self, backlog: int = 0) -> None:
        self._ask("listen")

    def accept(self) -> tuple[Socket, tuple[str, int]]:
        new = Socket.__new__(Socket)
        new._register(self.family, self.type, self.proto)
        new._options.update(self._options)
        try:
            return new, _from_wire(self._ask("accept", new._descriptor, needs=EVENT_READ))
        except OSError:
            new._forget()
            raise

    def connect(self, place: tuple[str, int]) -> None:
        self._ask("connect", self._to_wire(place))

    def recv(self, count: int, flags: int = 0) -> bytes:
        return self.recvfrom(count, flags)[0]

    def recv_into(self, buffer: Any, count: int = 0) -> int:
        return self.recvfrom_into(buffer, count)[0]

    def recvfrom_into(self, buffer: Any, count: int = 0) -> tuple[int, Any]:
        size, _, _, sender = self.recvmsg_into([memoryview(buffer).cast("B")[: count or None]])
        return size, sender

    def recvmsg_into(self, buffers: Iterable[Any], *values: int) -> tuple[int, Any, int, Any]:
        views = [memoryview(each).cast("B") for each in buffers]
        data, control, flags, sender = self.recvmsg(sum(map(len, views)), *values)
        source = io.BytesIO(data)
        return sum(map(source.readinto, views)), control, flags, sender

    def recvfrom(self, count: int, flags: int = 0) -> tuple[bytes, Any]:
        data, _, _, sender = self.recvmsg(count, 0, flags)
        return data, sender

    def recvmsg(self, count: int, room: int = 0, flags: int = 0) -> tuple[bytes, Any, int, Any]:
        """There are no control messages."""
        if flags & ~socket.MSG_DONTWAIT:
            lack(f"the flags {flags:#x} to read a socket")
            raise _error(errno.EOPNOTSUPP)
        if self._unread:
            data = bytes(self._unread[:count])
            del self._unread[:count]
            self.network.post("consume", self._descriptor, len(data))
            return data, [], 0, None
        if datagram := self._ask("recv", needs=EVENT_READ):
            data = bytes.fromhex(datagram[0])
            return data[:count], [], socket.MSG_TRUNC * (len(data) > count), _from_wire(datagram[1])
        return b"", [], 0, None

    def send(self, data: Any) -> int:
        part = bytes(memoryview(data).cast("B")[:_CHUNK])
        if len(part) >= self._room or self.network.unsent >= _CHUNK:
            return int(self._ask("send", part.hex(), needs=EVENT_WRITE))
        self._room -= len(part)
        self.network.unsent += len(part)
        self.network.post("send", self._descriptor, part.hex())
        return len(part)

    def sendmsg(
        self, buffers: Iterable[Any], control: Iterable[Any] = (), flags: int = 0, place: Any = None
    ) -> int:
        if list(control) or flags & ~socket.MSG_NOSIGNAL:
            lack("control messages and flags for sendmsg")
            raise _error(errno.EOPNOTSUPP)
        data = b"".join(buffers)
        return self.sendto(data, place) if place else self.send(data)

    def sendto(self, data: Any, place: tuple[str, int]) -> int:
        return int(self._ask("send", bytes(data)[:_CHUNK].hex(), self._to_wire(place)))

    def shutdown(self, how: int) -> None:
        self._ask("shutdown", ["read", "write", "both"][how])
