"""Tiny asyncio programs with known verdicts. The arguments are a name, and one word for it."""

import asyncio
import os
import random
import sys
import time
import uuid
from pathlib import Path

from nocturne import Fact, Property, address, serve

NAME, WORD = sys.argv[1:]
STARTS = []


class Peer(asyncio.DatagramProtocol):
    def __init__(self):
        self.got = asyncio.Queue()

    def datagram_received(self, data, sender):
        self.got.put_nowait((data, sender))


async def echo(node):
    async def answer(reader, writer):
        writer.writelines([await reader.read(), b"!"])
        writer.close()

    await asyncio.start_server(answer, port=80)
    reader, writer = await asyncio.open_connection(*address(1 - node.me, 80))
    data = os.urandom(20_000)
    writer.write(data)
    writer.write_eof()
    assert await reader.read() == data + b"!"
    writer.close()
    await writer.wait_closed()
    try:
        await asyncio.open_connection(*address(1 - node.me, 81))
    except ConnectionRefusedError:
        node.emit("done", node.me)


async def reset(node):
    writers = []
    await asyncio.start_server(lambda reader, writer: writers.append(writer), port=80)
    if node.me == 0:
        _, writer = await asyncio.open_connection(*address(1, 80))
        try:
            while True:
                writer.write(b"x")
                await writer.drain()
                await asyncio.sleep(0.05)
        except ConnectionError:
            pass
    node.emit("done", node.me)


async def transfer(node):
    """Two streams share a link. The word is the most seconds that their 600 kB may take."""
    data = bytes(range(250)) * 1_200

    def answer(reader, writer):
        writer.write(data)
        writer.close()

    async def download():
        reader, _writer = await asyncio.open_connection("replica0", 80)
        assert await reader.read() == data

    await asyncio.start_server(answer, port=80)
    if node.me == 1:
        await asyncio.wait_for(asyncio.gather(download(), download()), float(WORD))


async def everyday(node):
    import everyday_files

    assert everyday_files.work() == WORD
    node.emit("done", node.me)


async def plain(node):
    import plain_calls

    assert await plain_calls.calls() == WORD
    node.emit("done", node.me)


async def timed_loop(node):
    end, readings = time.monotonic() + 0.11, 0
    while time.monotonic() < end:
        readings += 1
    assert 10_900 < readings < 11_100
    node.emit("done", node.me)


def create_in_c():
    return __import__("ctypes").CDLL(None).creat(b"real", 0o600)


async def datagrams(node):
    loop, other = asyncio.get_running_loop(), address(1 - node.me, 53)
    transport, peer = await loop.create_datagram_endpoint(Peer, address(node.me, 53))
    transport.sendto(b"hello", other)
    before = node.now
    time.sleep(0.1)  # noqa: ASYNC251
    assert node.now - before >= 99_000 and peer.got.empty()
    assert await peer.got.get() == (b"hello", other)
    node.emit("done", node.me)


async def chance(node):
    STARTS.append(node.me)
    assert len(STARTS) == 1
    peers = {Peer(): number for number in range(50)}
    done, _ = await asyncio.wait([asyncio.create_task(asyncio.sleep(0, k)) for k in range(50)])
    orders = [task.result() for task in done], [peers[each] for each in set(peers)]
    own = str(uuid.uuid4())
    node.send(node.others, "NOTE", [own, random.random(), time.time(), os.getpid(), orders])
    arrival = asyncio.create_task(node.next())
    while not arrival.done():
        await asyncio.sleep(0)
    assert arrival.result().body[0] != own
    node.emit("done", node.me)


def save():
    with open("data", "w") as file:
        file.write("kept")
        file.flush()
        if WORD != "unsynced":
            os.fsync(file.fileno())
    os.fsync(os.open(".", os.O_RDONLY))


async def files(node):
    if node.durable("log"):
        assert Path("data").exists() and Path("data").read_text() == "kept"
        node.emit("done", node.me)
        return
    other = asyncio.create_task(asyncio.sleep(0.0005))
    await asyncio.to_thread(save) if WORD == "job" else save()
    assert other.done() == (WORD == "job")
    await node.persist("log", "saved")


async def register(node):
    """Replica 0 has the value. It reports an error after each write."""
    value = None
    while True:
        client, request, operation = await node.next()
        if node.me != 0:
            node.fail(client, request, "failed")
        elif operation["op"] == "read":
            node.reply(client, request, value)
        else:
            value = operation["value"]
            node.fail(client, request, WORD)


async def in_order(node):
    jobs = [asyncio.sleep(0, number) for number in range(200)]
    assert [await each for each in asyncio.as_completed(jobs)] == list(range(200))
    node.emit("done", node.me)


def spin():
    print("spinning")
    while True:
        pass


async def fail_in_cycle():
    task = asyncio.current_task()
    raise KeyError(task.done())


async def evaluate(node):
    if asyncio.iscoroutine(result := eval(node.parameters.get("code", WORD))):
        await result


serve(
    globals()[NAME],
    "probe",
    fault_model="crash",
    facts=[Fact("done", "replica")],
    properties=[Property("Done", "F[<= 1s] (done(replica: 0) && done(replica: 1))", "both end")],
    messages=["NOTE"],
    stores=["log"],
    files=NAME in ("files", "everyday", "plain"),
    clients="register" if NAME == "register" else None,
    once=NAME == "register",
)
