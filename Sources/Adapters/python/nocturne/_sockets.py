"""TCP and UDP sockets that never block, on the streams and messages of the wire protocol."""

from __future__ import annotations

import errno
import itertools
import socket
from collections import deque
from collections.abc import Iterable
from selectors import EVENT_READ, EVENT_WRITE
from socket import AF_INET, SOCK_DGRAM, SOCK_STREAM, SOL_SOCKET
from typing import Any

from ._context import Context, to_json
from ._files import _error
from ._program import DATAGRAM, address
from ._surroundings import _refuse

_RealSocket = socket.socket
_ANY, _LOOPBACK = "0.0.0.0", "127.0.0.1"
_FREE_PORTS = range(32768, 61000)
# Far from the descriptors of the machine and of the files.
_FIRST_DESCRIPTOR = 1 << 30
_MAX_DATAGRAM, _HEADER_BYTES = 65507, 28
_PROTOCOLS = {SOCK_STREAM: socket.IPPROTO_TCP, SOCK_DGRAM: socket.IPPROTO_UDP}


def refusing(what: str) -> Any:
    return lambda *values, **options: _refuse(what)


def numeric_host(host: str | bytes) -> str:
    name = host.decode() if isinstance(host, bytes) else host
    name = {"": _ANY, "localhost": _LOOPBACK}.get(name, name)
    if not name.replace(".", "").isdigit():
        _refuse(f"{'IPv6' if ':' in name else 'DNS'} for {name}; use nocturne.address")
    return name


def getaddrinfo(
    host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0
) -> list[Any]:
    if family not in (0, AF_INET):
        _refuse("IPv6")
    default = _ANY if flags & socket.AI_PASSIVE else _LOOPBACK
    place = numeric_host(host or default), int(port or 0)
    return [
        (AF_INET, kind, _PROTOCOLS[kind], "", place) for kind in _PROTOCOLS if type in (0, kind)
    ]


class Network:
    """All sockets of this process."""

    def __init__(self, ctx: Context) -> None:
        self.ctx, self.host = ctx, address(ctx.me, 0)[0]
        self.replicas = {address(replica, 0)[0]: replica for replica in range(ctx.n)}
        self.replicas.update({_ANY: ctx.me, _LOOPBACK: ctx.me})
        # By descriptor, by the number on the wire, and by type and port.
        self.sockets: dict[int, Socket] = {}
        self.streams: dict[int, Socket] = {}
        self.bound: dict[tuple[int, int], Socket] = {}
        self.descriptors, self.dials = itertools.count(_FIRST_DESCRIPTOR), itertools.count(1, 2)
        self.ports = itertools.cycle(_FREE_PORTS)
        Socket.network = self

    def do(self, *effect: Any) -> None:
        self.ctx._add(to_json(["stream", *effect]))

    def replica_at(self, host: str) -> int:
        if numeric_host(host) not in self.replicas:
            _refuse(f"the real address {host}; use nocturne.address")
        return self.replicas[numeric_host(host)]

    def receiver(self, kind: int, port: int, sender: int) -> Socket | None:
        found = self.bound.get((kind, port))
        if found and found.host == _LOOPBACK and sender != self.ctx.me:
            _refuse(f"another replica's call to {_LOOPBACK}:{port}; bind to nocturne.address")
        return found

    def receive_stream(self, given: dict[str, Any]) -> None:
        if "port" in given and given["stream"] % 2 == 0:
            self.admit(given["stream"], given["from"], given["port"])
        if own := self.streams.get(given["stream"]):
            own.is_open |= "port" in given
            own.unread += bytes.fromhex(given.get("bytes", ""))
            own.is_at_end |= "end" in given
            if given.get("end", "EOF") != "EOF":
                own.error, own.is_shut_down = getattr(errno, given["end"]), True

    def admit(self, stream: int, sender: int, port: int) -> None:
        if listener := self.receiver(SOCK_STREAM, port, sender):
            own = self.streams[stream] = Socket(proto=listener.proto)
            own.stream, own.host, own.port = stream, self.host, port
            own.peer = address(sender, _FREE_PORTS[stream // 2 % len(_FREE_PORTS)])
            own.options.update(listener.options)
            own.keep_alive()
            listener.arrivals.append((own, own.peer))
        else:
            self.do("close", stream)

    def receive_datagram(self, sender: int, body: Any) -> None:
        try:
            data, source = bytes.fromhex(body["bytes"]), address(sender, int(body["from"]))
            own = self.receiver(SOCK_DGRAM, body["to"], sender)
        except (LookupError, TypeError, ValueError):
            return  # A fault has spoiled it, which a checksum would notice.
        if own and own.peer in (None, source):
            own.arrivals.append((data, source))


class Socket:
    """As `socket.socket`. Its buffers have no limit."""

    network: Network

    def __init__(
        self, family: int = AF_INET, type: int = SOCK_STREAM, proto: int = 0, fileno: Any = None
    ) -> None:
        if family == socket.AF_INET6:  # Libraries try it, and do without.
            raise _error(errno.EAFNOSUPPORT)
        if family != AF_INET or type not in _PROTOCOLS or fileno is not None:
            _refuse("a real socket")
        self.family, self.type, self.proto = family, type, proto
        self.descriptor = next(self.network.descriptors)
        self.network.sockets[self.descriptor] = self
        self.host, self.port, self.error = _ANY, 0, 0
        self.stream: int | None = None
        self.peer: tuple[str, int] | None = None
        self.timeout: float | None = None
        self.options: dict[tuple[int, int], Any] = {}
        self.unread = bytearray()
        # Datagrams or new connections, each with its sender.
        self.arrivals: deque[tuple[Any, Any]] = deque()
        self.is_listening = self.is_open = self.is_at_end = self.is_shut_down = False

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or not hasattr(_RealSocket, name):
            raise AttributeError(name)
        return refusing(f"socket.{name}")

    def __enter__(self) -> Any:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def events(self) -> int:
        can_read = bool(self.unread or self.arrivals or self.is_at_end)
        can_write = self.type == SOCK_DGRAM or self.is_open or self.is_at_end
        return EVENT_READ * can_read | EVENT_WRITE * can_write

    def fileno(self) -> int:
        return self.descriptor

    def setblocking(self, flag: bool) -> None:
        self.timeout = None if flag else 0

    def settimeout(self, timeout: float | None) -> None:
        self.timeout = timeout

    def gettimeout(self) -> float | None:
        return self.timeout

    def getsockname(self) -> tuple[str, int]:
        return self.host, self.port

    def getpeername(self) -> tuple[str, int]:
        if self.peer is None:
            raise _error(errno.ENOTCONN)
        return self.peer

    def getsockopt(self, level: int, option: int) -> Any:
        if (level, option) == (SOL_SOCKET, socket.SO_ERROR):
            return self.error
        if (level, option) not in self.options:
            _refuse(f"the default of the socket option {option}")
        return self.options[level, option]

    def setsockopt(self, level: int, option: int, value: Any) -> None:
        self.options[level, option] = value
        if option == socket.SO_KEEPALIVE:
            self.keep_alive()

    def keep_alive(self) -> None:
        if self.stream is not None and self.options.get((SOL_SOCKET, socket.SO_KEEPALIVE)):
            self.network.do("keepalive", self.stream)

    def bind(self, place: tuple[str, int]) -> None:
        network, (host, port) = self.network, place
        if network.replica_at(host) != network.ctx.me:
            raise _error(errno.EADDRNOTAVAIL)
        if (self.type, port) in network.bound:
            raise _error(errno.EADDRINUSE)
        while port == 0 or (self.type, port) in network.bound:
            port = next(network.ports)
        self.host, self.port = numeric_host(host), port
        network.bound[self.type, port] = self

    def listen(self, backlog: int = 0) -> None:
        self._need_port()
        if not self.is_listening:
            self.network.do("listen", self.port)
        self.is_listening = True

    def accept(self) -> tuple[Any, Any]:
        if not self.arrivals:
            raise self._would_block()
        return self.arrivals.popleft()

    def connect(self, place: tuple[str, int]) -> None:
        network, replica = self.network, self.network.replica_at(place[0])
        self._need_port()
        self.host, self.peer = network.host, address(replica, place[1])
        if self.type == SOCK_STREAM:
            self.stream = next(network.dials)
            network.streams[self.stream] = self
            network.do("dial", self.stream, replica, place[1])
            self.keep_alive()
            raise self._would_block(errno.EINPROGRESS)

    def recv(self, count: int) -> bytes:
        if self.type == SOCK_DGRAM:
            return self.recvfrom(count)[0]
        if not self.unread and self.error:
            raise _error(self.error)
        if not self.unread and not self.is_at_end:
            raise self._would_block()
        data = bytes(self.unread[:count])
        del self.unread[:count]
        return data

    def recv_into(self, buffer: Any, count: int = 0) -> int:
        view = memoryview(buffer).cast("B")
        data = self.recv(count or len(view))
        view[: len(data)] = data
        return len(data)

    def recvfrom(self, count: int) -> tuple[bytes, Any]:
        data, sender = self.accept()
        return data[:count], sender

    def send(self, data: Any) -> int:
        if self.type == SOCK_DGRAM:
            return self.sendto(data, self.getpeername())
        if self.is_shut_down or self.stream is None:
            raise _error(self.error or errno.EPIPE)
        if not self.is_open:
            raise self._would_block()
        if data := bytes(data):
            self.network.do("write", self.stream, data.hex())
        return len(data)

    def sendmsg(self, buffers: Iterable[Any]) -> int:
        return self.send(b"".join(buffers))

    def sendto(self, data: Any, place: tuple[str, int]) -> int:
        if len(data := bytes(data)) > _MAX_DATAGRAM:
            raise _error(errno.EMSGSIZE)
        self._need_port()
        replica = self.network.replica_at(place[0])
        body = {"from": self.port, "to": place[1], "bytes": data.hex()}
        self.network.ctx.send(replica, DATAGRAM, body, size=_HEADER_BYTES + len(data))
        return len(data)

    def shutdown(self, how: int) -> None:
        if not self.is_open or self.error:
            raise _error(errno.ENOTCONN)
        if how != socket.SHUT_RD and not self.is_shut_down:
            self.is_shut_down = True
            self.network.do("shutdown", self.stream)
        self.is_at_end |= how != socket.SHUT_WR

    def close(self) -> None:
        network = self.network
        if not network.sockets.pop(self.descriptor, None):
            return
        if network.bound.get((self.type, self.port)) is self:
            del network.bound[self.type, self.port]
        if self.is_listening:
            network.do("unlisten", self.port)
            while self.arrivals:
                self.accept()[0].close()
        elif self.stream is not None:
            network.do("close", self.stream)
            del network.streams[self.stream]
        self.descriptor, self.stream, self.error = -1, None, errno.EBADF

    def _need_port(self) -> None:
        if self.descriptor < 0:
            raise _error(errno.EBADF)
        if not self.port:
            self.bind((_ANY, 0))

    def _would_block(self, number: int = errno.EAGAIN) -> OSError:
        if self.timeout != 0:
            _refuse("a blocking socket; use those of asyncio")
        return _error(number)
