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

    if mode == "late":
        await asyncio.sleep(3)
    await asyncio.start_server(handle, "0.0.0.0", 7000)
    lines = ["an entry of the write-ahead log was recovered"] * int(os.environ.get("FLOOD", "0"))
    if mode == "corrupt":
        lines[len(lines) // 2] = "data is corrupt"
    if mode != "file":
        print(*lines, "now serving" if mode == "reworded" else "ready to serve", sep="\n")
    await asyncio.sleep(0.01)
    try:
        port = 7001 if mode == "wrong port" else 7000
        peer = ("nobody", port) if mode == "wrong host" else address((node.me + 1) % 3, port)
        _, writer = await asyncio.open_connection(*peer)
        writer.write(b"2\n" if mode == "attack" else b"1\n")
    except OSError:
        pass
    await asyncio.sleep(1000)


serve(
    main,
    "roles",
    facts=[Fact("got", "value"), Fact("ready"), Fact("corrupt")],
    properties=[Property("Sane", "forall v: G (got(value: v) -> v < 100)")],
)
