"""Two servers that use their role's settings, a file and a socket."""

import asyncio
import os
from pathlib import Path

from nocturne import address, serve


async def answer(reader, writer):
    writer.write(await reader.readline())
    writer.close()


async def main(node):
    Path("greeting").write_text(os.environ["GREETING"])
    await asyncio.start_server(answer, "0.0.0.0", 7000)
    while node.me == 1:
        await asyncio.sleep(0.1)
        reader, writer = await asyncio.open_connection(*address(0, 7000))
        writer.write(Path("greeting").read_bytes() + b"\n")
        assert await reader.readline() == b"hello\n"
        writer.close()
    await asyncio.sleep(9)


serve(main, "echo", fault_model="crash", files=True)
