"""Forms a Garage cluster through its admin API. Then it makes buckets, and finds each elsewhere."""

from __future__ import annotations

import asyncio
import json
from typing import Any

from nocturne import Fact, Program, address, serve

RPC_PORT, ADMIN_PORT = 3901, 3903


async def call(host: str, name: str, body: object = None) -> Any:
    """Returns the answer of the admin API, or None after any error."""

    async def exchange() -> bytes:
        reader, writer = await asyncio.open_connection(host, ADMIN_PORT)
        try:
            text = "" if body is None else json.dumps(body)
            writer.write(
                f"{'POST' if text else 'GET'} /v2/{name} HTTP/1.0\r\nHost: {host}\r\n"
                f"Authorization: Bearer test\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode()
            )
            return await reader.read()
        finally:
            writer.close()

    try:
        head, _, answer = (await asyncio.wait_for(exchange(), 1)).partition(b"\r\n\r\n")
        return json.loads(answer) if head.split()[1:2] == [b"200"] else None
    except (OSError, ValueError, asyncio.TimeoutError):
        return None


async def form_cluster(hosts: list[str]) -> bool:
    """Does what is still missing. Returns whether all servers have answered."""
    nodes = [await call(host, "GetNodeInfo?node=self") for host in hosts]
    if not all(node and node["success"] for node in nodes):
        return False
    names = [next(iter(node["success"])) for node in nodes]
    for host in hosts:
        peers = [f"{name}@{other}:{RPC_PORT}" for name, other in zip(names, hosts) if other != host]
        await call(host, "ConnectClusterNodes", peers)
    roles = [{"id": name, "zone": "one", "capacity": 10**9, "tags": []} for name in names]
    await call(hosts[0], "UpdateClusterLayout", {"roles": roles})
    await call(hosts[0], "ApplyClusterLayout", {"version": 1})
    await asyncio.sleep(0.1)
    return True


async def main(node: Program) -> None:
    hosts = [address(index, ADMIN_PORT)[0] for index in range(node.n)]
    is_formed = False
    for number, (writer, reader) in enumerate(zip(hosts, [*hosts[1:], hosts[0]])):
        node.emit("asked", number)
        while True:
            if is_formed or await form_cluster(hosts):
                await call(writer, "CreateBucket", {"globalAlias": f"bucket{number}"})
                if is_formed := await call(reader, f"GetBucketInfo?globalAlias=bucket{number}"):
                    break
            await asyncio.sleep(0.5)
        node.emit("served", number)
        await asyncio.sleep(0.5)


FACTS = [Fact("ready", "replica"), Fact("asked", "number"), Fact("served", "number")]
serve(main, "garage", fault_model="crash", files=True, facts=FACTS, implements=["oneVoteEach"])
