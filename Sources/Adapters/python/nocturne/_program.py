"""What an asyncio program sees of Nocturne. This module must not import asyncio."""

from __future__ import annotations

import errno
import os
from collections.abc import Callable, Coroutine, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

from ._context import Context
from ._system import Fact, Node, System, _check_name

if TYPE_CHECKING:
    import asyncio

Main = Callable[["Program"], Coroutine[Any, Any, object]]

# This timer stands for the first of the event loop's timers.
WAKE = "wake"


def address(replica: int, port: int) -> tuple[str, int]:
    """The host and the port for asyncio. Replica 0 has the host 10.0.0.1."""
    high, low = divmod(replica + 1, 256)
    return f"10.0.{high}.{low}", port


class Request(NamedTuple):
    """A client's request. Answer it with `Program.reply` or `Program.fail`."""

    client: int
    request: int
    operation: Any


class OperatorRequest(NamedTuple):
    """One of `serve(operator=...)`."""

    name: str
    member: int | None


class Received(NamedTuple):
    """A message from `Program.send`."""

    sender: int
    type: str
    body: Any


class Program(Context):
    """The argument of `main`. The node is a process. If `main` returns, a role exits; others go on.

    The event loop, sockets, clocks, random numbers and files are simulated.
    """

    _loop: asyncio.AbstractEventLoop
    _inputs: asyncio.Queue[Request | OperatorRequest | Received]
    _pending: dict[int, asyncio.Future[bool]]

    @property
    def hosts(self) -> list[str]:
        """The host names of the replicas, and then those of the clients that run a program."""
        return list(self._start.get("hosts") or (f"replica{index}" for index in range(self.n)))

    async def next(self) -> Request | OperatorRequest | Received:
        """Waits for the next request or message."""
        return await self._inputs.get()

    async def persist(self, store: str, record: Any) -> int:
        """Appends to a store, waits until that is durable, and returns a ticket for `truncate`.

        After an `OSError`, a restart may find the record all the same.
        """
        ticket = super().write(store, record)
        self._pending[ticket] = self._loop.create_future()
        if not await self._pending[ticket]:
            raise OSError(errno.EIO, os.strerror(errno.EIO))
        return ticket

    def write(self, store: str, record: Any, *, wait: bool = False) -> int:
        """Only for a subclass of `Node`."""
        raise TypeError("a program writes with `await node.persist(store, record)`")

    def durable(self, store: str) -> list[Any]:
        """The records that survived the last crash, oldest first."""
        self._store(store)
        return self._records(store)

    def _take(self, given: dict[str, Any]) -> None:
        kind, put = given["in"], self._inputs.put_nowait
        if kind == "request":
            put(Request(given["client"], given["request"], given["operation"]))
        elif kind == "operator":
            put(OperatorRequest(given["name"], given.get("member")))
        elif kind == "message":
            put(Received(given["from"], given["type"], given["body"]))
        elif (write := self._pending.pop(given["of"], None)) and not write.cancelled():
            write.set_result(kind == "stored")


class _NoHandlers(Node):
    def on_request(self, ctx: Context, client: int, request: int, operation: Any) -> None:
        """Lets a program have clients."""


class ProgramSystem(System):
    """The declarations of a program, which has no handlers to take them from."""

    def __init__(
        self,
        main: Main,
        facts: Sequence[Fact],
        stores: Sequence[str],
        clients: object,
        messages: Sequence[str],
        operator: Mapping[str, bool],
    ) -> None:
        from inspect import iscoroutinefunction  # Slow to import.

        if not iscoroutinefunction(main):
            raise TypeError("serve needs a subclass of Node, or an `async def main(node)`")
        if isinstance(messages, str):
            raise TypeError("messages is a list of names")
        super().__init__(_NoHandlers, facts, stores, clients)
        self.main: Main = main
        self.messages = dict.fromkeys(map(_check_name, messages), "")
        self.timers = {WAKE: ""}
        self.operator = [{"name": name, "member": member} for name, member in operator.items()]
