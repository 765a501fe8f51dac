"""A server and two clients, written as the guide says."""

from nocturne import Fact, Property, sandbox, serve

sandbox("aiohttp", "httpx", trusted=["aiohttp", "frozenlist", "multidict", "propcache", "yarl"])
import aiohttp
import httpx
from aiohttp import web


async def echo(request):
    return web.json_response(await request.json())


async def main(node):
    app = web.Application()
    app.router.add_post("/", echo)
    runner = web.AppRunner(app)
    await runner.setup()
    await web.TCPSite(runner, port=80).start()
    url = f"http://{node.hosts[1 - node.me]}/"
    async with aiohttp.ClientSession() as session, httpx.AsyncClient() as client:
        for number in range(3):
            async with session.post(url, json=number) as answer:
                assert await answer.json() == number
            assert (await client.post(url, json=number)).json() == number
    node.emit("done")


serve(
    main,
    "probe",
    fault_model="crash",
    facts=[Fact("done")],
    properties=[Property("Done", "F done")],
)
