"""Forms a Valkey cluster, and performs Nocturne's reads and writes on it."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

from nocturne import Fact, Program, Request, address, serve

PORT, SLOTS = 6379, 16384
LOST = (OSError, EOFError, asyncio.TimeoutError)


class Refused(Exception):
    """The server has answered with an error, so the command has had no effect."""


async def ask(host: str, *words: object) -> str | None:
    """Sends one command on a new connection, and returns its result."""

    async def exchange() -> str | None:
        reader, writer = await asyncio.open_connection(host, PORT)
        try:
            writer.write(" ".join(map(str, words)).encode() + b"\r\n")
            line = (await reader.readuntil(b"\r\n")).decode().strip()
            if line.startswith("-"):
                raise Refused(line[1:])
            if not line.startswith("$"):
                return line[1:]
            return None if line == "$-1" else (await reader.readexactly(int(line[1:]))).decode()
        finally:
            writer.close()

    return await asyncio.wait_for(exchange(), 0.5)


async def ask_owner(host: str, *words: object) -> str | None:
    """Follows one redirection to the primary of the key."""
    try:
        return await ask(host, *words)
    except Refused as refusal:
        if not str(refusal).startswith("MOVED "):
            raise
        return await ask(str(refusal).split()[2].partition(":")[0], *words)


async def insist(command: Callable[[], Awaitable[str | None]]) -> str | None:
    while True:
        try:
            return await command()
        except Refused as refusal:
            if "already busy" in str(refusal):  # Only the answer to an earlier try was lost.
                return None
        except LOST:
            pass
        await asyncio.sleep(0.1)


async def form_cluster(hosts: list[str]) -> None:
    half = len(hosts) // 2
    for index, host in enumerate(hosts[:half]):
        slots = index * SLOTS // half, (index + 1) * SLOTS // half - 1
        await insist(partial(ask, host, "CLUSTER ADDSLOTSRANGE", *slots))
    for host in hosts:
        # A server forgets a meeting that is not complete, so repeat it until all know each other.
        while len(
            (await insist(partial(ask, host, "CLUSTER NODES")) or "").split("connected")
        ) <= len(hosts):
            for other in hosts:
                await insist(partial(ask, host, "CLUSTER MEET", other, PORT))
            await asyncio.sleep(0.1)
    for primary, replica in zip(hosts, hosts[half:]):
        name = await insist(partial(ask, primary, "CLUSTER MYID"))
        await insist(partial(ask, replica, "CLUSTER REPLICATE", name))


async def perform(host: str, operation: dict[str, Any]) -> int | bool | None:
    if operation["op"] == "read":
        value = await ask_owner(host, "GET", operation["key"])
        return None if value is None else int(value)
    words = "SET", operation["key"], operation["value"]
    if operation["op"] == "write":
        await ask_owner(host, *words)
        return None
    condition = "NX" if operation["expected"] is None else f"IFEQ {operation['expected']}"
    return await ask_owner(host, *words, condition) is not None


async def answer(node: Program, host: str, request: Request) -> None:
    try:
        node.reply(request.client, request.request, await perform(host, request.operation))
    except Refused:
        node.fail(request.client, request.request, "failed")
    except LOST:
        node.fail(request.client, request.request)


async def probe(node: Program, hosts: list[str]) -> None:
    """Writes through each server in turn. The formula `Progress` demands that each write ends."""
    for number, host in enumerate(hosts):
        node.emit("asked", number)
        await insist(partial(ask_owner, host, "SET", f"probe{number}", number))
        node.emit("served", number)
        await asyncio.sleep(0.5)


async def main(node: Program) -> None:
    hosts = [address(index, PORT)[0] for index in range(node.n)]
    node.emit("asked", 0)
    await form_cluster(hosts)
    tasks = [asyncio.create_task(probe(node, hosts))]
    while isinstance(request := await node.next(), Request):
        host = hosts[len(tasks) % len(hosts)]
        tasks.append(asyncio.create_task(answer(node, host, request)))


FACTS = [
    Fact("ready", "replica"),
    Fact("promoted", "replica"),
    Fact("asked", "number"),
    Fact("served", "number"),
]
serve(
    main,
    "valkey",
    fault_model="crash",
    files=True,
    clients="kv",
    facts=FACTS,
    implements=["oneVoteEach"],
)
