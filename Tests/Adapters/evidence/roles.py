"""Programs that pass a number around. Their role's variable MODE says how."""

import asyncio
import os

from nocturne import Fact, Property, address, serve


async def main(node):
    mode = os.environ.get("MODE")
    if mode == "dead":
        raise KeyError("a new setting")

    async def handle(reader, writer):
        if line := await reader.readline():
            node.emit("got", int(line))

    await asyncio.start_server(handle, "0.0.0.0", 7000)
    print("now serving" if mode == "reworded" else "ready to serve")
    await asyncio.sleep(0.01)
    try:
        _, writer = await asyncio.open_connection(*address((node.me + 1) % 3, 7000))
        writer.write(b"2\n" if mode == "attack" else b"1\n")
    except OSError:
        pass
    await asyncio.sleep(1000)


serve(
    main,
    "roles",
    facts=[Fact("got", "value"), Fact("ready")],
    properties=[Property("Sane", "forall v: G (got(value: v) -> v < 100)")],
)
