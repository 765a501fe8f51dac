"""A server that leaves its clean-up to Python. With the argument `real`, it runs on Linux."""

import asyncio
import atexit
import logging
import os
import signal
import sys


async def work(steps):
    try:
        await asyncio.sleep(60)
    finally:
        await asyncio.sleep(0.01)
        steps.write("cancelled\n")


async def main(node):
    logging.basicConfig(filename="log", format="%(asctime)s")
    logging.error("")
    sys.stdout = steps = open("steps", "w")  # Python flushes it.
    atexit.register(steps.write, "at exit\n")
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, sys.exit)
    if node:
        assert not os.path.exists(__file__), "a role can read the folder of its script"
    else:
        os.kill(os.getpid(), signal.SIGTERM)
    await asyncio.create_task(work(steps))


if "real" in sys.argv:
    asyncio.run(main(None))
else:
    from nocturne import Fact, serve

    facts = [Fact("ready", "node", "port")]
    serve(main, "store", fault_model="crash", files=True, clients="register", facts=facts)
