"""The client of main.go."""

import asyncio
import json

from nocturne import Fact, serve


async def main(node):
    while True:
        client, request, operation = await node.next()
        try:
            reader, writer = await asyncio.open_connection(node.hosts[0], 80)
            writer.write(str(operation.get("value", "")).encode())
            writer.write_eof()
            line = await asyncio.wait_for(reader.readuntil(), 0.1)
            writer.close()
        except (OSError, EOFError, asyncio.TimeoutError) as error:
            print("the client gets", type(error).__name__)
            node.fail(client, request)
        else:
            value = json.loads(line.strip(b"\0 \n") or "null")
            node.reply(client, request, None if "value" in operation else value)


facts = [Fact("ready", "node", "port")]
serve(main, "store", fault_model="crash", files=True, clients="register", facts=facts)
