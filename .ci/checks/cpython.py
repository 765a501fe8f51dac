#!/usr/bin/env python3
"""cpython.py PROGRAM [MODULE…]: runs CPython's own tests on Linux and under `--binary`.

Of those that pass on Linux and need no IPv6, 95 % must pass there too. It lists the others.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

PYTHON = "/usr/bin/python3"
DRIVER = Path(__file__).resolve().parents[2] / "Tests/Adapters/linux/cpython_tests.py"
MODULES = """
test_socket test_os test_posix test_shutil test_tempfile test_fileio test_threading test_select
test_poll test_epoll test_selectors test_signal test_time test_mmap test_fcntl
test_asyncio.test_streams test_asyncio.test_sock_lowlevel test_asyncio.test_server
test_asyncio.test_unix_events
"""
NEEDS_IPV6 = re.compile(r"(?i)ipv6|inet6|udp6|rfc3542")
LEAST_SHARE = 0.95


def outcomes(log: str) -> dict[str, str]:
    return dict(re.findall(r"result: (\S+) (.*)", log))


def on_linux(module: str) -> dict[str, str]:
    """The simulated user is not root, and so the real one must not be either."""
    with tempfile.TemporaryDirectory() as folder:
        user = 1000 if os.getuid() == 0 else None
        if user:
            os.chown(folder, user, user)
        done = subprocess.run(
            [PYTHON, "-B", shutil.copy(DRIVER, folder), module],
            cwd=folder,
            env={"HOME": folder, "PATH": os.defpath},
            user=user,
            group=user,
            extra_groups=[] if user else None,
            stdout=subprocess.PIPE,
            text=True,
            check=True,
        )
    return outcomes(done.stdout)


def simulated(program: str, module: str) -> dict[str, str]:
    role = {"args": ["-B", str(DRIVER), module], "exitCodes": [0]}
    scenario = {"name": "cpython", "system": "server", "duration": "2 h", "properties": []}
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "cpython.yaml")
        file.write_text(json.dumps({**scenario, "roles": {"python": role}}))
        options = [f"--binary=python={PYTHON}", f"--real={DRIVER.parent}", "--node-timeout=2min"]
        command = [program, "replay", str(file), "--trace=log", *options]
        return outcomes(subprocess.run(command, capture_output=True, text=True, check=False).stdout)


def compare(program: str, module: str) -> tuple[int, int]:
    """Returns the numbers of the tests that pass in the simulator and on Linux."""
    real, own = on_linux(module), simulated(program, module)
    wanted = [
        name
        for name, outcome in real.items()
        if outcome == "pass" and not NEEDS_IPV6.search(name + own.get(name, ""))
    ]
    missed = [f"  {name}: {own.get(name, 'not run')}" for name in wanted if own.get(name) != "pass"]
    print(f"{module}: {len(wanted) - len(missed)} of {len(wanted)}", *missed, sep="\n", flush=True)
    return len(wanted) - len(missed), len(wanted)


def main(program: str, *modules: str) -> int:
    with ThreadPoolExecutor(2) as pool:
        counts = list(pool.map(lambda each: compare(program, each), modules or MODULES.split()))
    passed, wanted = map(sum, zip(*counts))
    print(f"{passed} of {wanted} tests that pass on Linux pass under --binary")
    return 0 if wanted and passed >= LEAST_SHARE * wanted else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
