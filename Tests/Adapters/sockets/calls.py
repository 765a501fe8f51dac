"""Performs the cases in the file of its last argument, and prints a line of results for each."""

import asyncio
import errno
import socket
import struct
import sys
from pathlib import Path

HOSTS = {"lo": "127.0.0.1", "lo2": "127.0.0.2", "any": "0.0.0.0"}
ERRORS = {**errno.errorcode, errno.EOPNOTSUPP: "EOPNOTSUPP"}
# Loopback delivers at once, but it delays acknowledgements by 40 ms.
SHORT, LONG = 0.002, 0.3


class Case:
    def __init__(self):
        self.sockets, self.ports, self.unread = {}, {"0": 0}, 0

    def address(self, text):
        host, port = text.split(":")
        return HOSTS.get(host, host), self.ports[port]

    def text(self, address):
        parts = zip([HOSTS, self.ports], address)
        return ":".join(next(k for k in table if table[k] == value) for table, value in parts)

    async def until_blocked(self, call):
        """Returns the sum of the call's results."""
        total, before = 0, None
        while total != before:
            before = total
            await asyncio.sleep(LONG)
            try:
                while count := call():
                    total += count
            except BlockingIOError:
                pass
        return total

    async def perform(self, name, verb, word=None, to=None):
        own = self.sockets.get(name)
        if verb in ("tcp", "udp"):
            kind = socket.SOCK_STREAM if verb == "tcp" else socket.SOCK_DGRAM
            self.sockets[name] = socket.socket(type=kind)
            self.sockets[name].setblocking(False)
        elif verb == "accept":
            self.sockets[word] = own.accept()[0]
            self.sockets[word].setblocking(False)
        elif verb in ("bind", "connect"):
            try:
                getattr(own, verb)(self.address(word))
            finally:
                self.ports[name] = own.getsockname()[1]
        elif verb == "send":
            own.sendto(word.encode(), self.address(to)) if to else own.send(word.encode())
        elif verb == "recv":
            return own.recv(100).decode() or "EOF"
        elif verb == "sendmsg":
            own.sendmsg([word.encode()], *([[], 0, self.address(to)] if to else []))
        elif verb == "recvmsg":
            data, _, flags, sender = own.recvmsg(3, 64)
            return f"{data.decode()},{flags}" + (f",{self.text(sender)}" if sender else "")
        elif verb == "fill":
            self.unread = await self.until_blocked(lambda: own.send(bytes(1 << 16)))
        elif verb == "drain":
            return self.unread - await self.until_blocked(lambda: len(own.recv(1 << 16)))
        elif verb == "shutdown":
            own.shutdown(["read", "write", "both"].index(word))
        elif verb == "option":
            value = struct.pack("ii", 1, 0) if word == "SO_LINGER" else 1 << 16
            own.setsockopt(socket.SOL_SOCKET, getattr(socket, word), value)
        elif verb == "error":
            return ERRORS.get(own.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR))
        elif verb in ("name", "peer"):
            return self.text(own.getsockname() if verb == "name" else own.getpeername())
        else:
            getattr(own, verb)()
        return None


async def main(node=None):
    for line in Path(sys.argv[-1]).read_text().splitlines():
        case, results = Case(), []
        for call in line.split(";"):
            try:
                results.append(await case.perform(*call.split()) or "ok")
            except OSError as error:
                results.append(ERRORS[error.errno])
            await asyncio.sleep(SHORT)
        print("results:", *results)


if Path(sys.argv[-1]).is_absolute():  # A role names the file by a relative path.
    asyncio.run(main())
else:
    import nocturne

    nocturne.serve(main, "server", fault_model="crash", files=True)
