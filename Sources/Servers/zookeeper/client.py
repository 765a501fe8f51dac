"""Creates a few nodes in ZooKeeper, each through the next server that takes it."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import struct

from nocturne import Fact, Program, serve

PORT, CREATE, ALL_RIGHTS = 2181, 1, 31
OK, NODE_EXISTS = 0, -110


def counted(data: bytes) -> bytes:
    """ZooKeeper's form of a string, and also of a packet."""
    return struct.pack(">i", len(data)) + data


async def create(host: str, path: str) -> bool:
    """Opens a session, and returns whether the node exists afterwards."""
    reader, writer = await asyncio.open_connection(host, PORT)

    async def exchange(packet: bytes) -> bytes:
        writer.write(counted(packet))
        return await reader.readexactly(int.from_bytes(await reader.readexactly(4), "big"))

    try:
        await exchange(struct.pack(">iqiq", 0, 0, 1000, 0) + counted(bytes(16)))
        rights = struct.pack(">ii", 1, ALL_RIGHTS) + counted(b"world") + counted(b"anyone")
        node = counted(path.encode()) + counted(b"") + rights + struct.pack(">i", 0)
        answer = await exchange(struct.pack(">ii", 1, CREATE) + node)
        return struct.unpack_from(">iqi", answer)[2] in (OK, NODE_EXISTS)
    finally:
        writer.close()


async def main(node: Program) -> None:
    hosts = itertools.cycle(node.hosts[: node.n])
    for number in range(6):
        node.emit("asked", number)
        exists = False
        while not exists:
            await asyncio.sleep(0.3)
            with contextlib.suppress(OSError, EOFError, asyncio.TimeoutError):
                exists = await asyncio.wait_for(create(next(hosts), f"/n{number}"), 1)
        node.emit("served", number)


FACTS = [Fact("leading", "replica"), Fact("asked", "number"), Fact("served", "number")]
serve(main, "zookeeper", fault_model="crash", files=True, facts=FACTS, implements=["oneVoteEach"])
