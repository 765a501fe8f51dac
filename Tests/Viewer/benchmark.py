"""The size of a page of 10,000 steps, and the time in which it opens. `.ci/checks/pages PROGRAM --bench` runs it."""

import os
import re
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from playwright.sync_api import sync_playwright

MAX_BYTES, MAX_SECONDS = 5_000_000, 2
# The ledger has the largest states. It forks after more than 10,000 steps.
SCENARIO = """
name: long-fork
system: nocturne
quorum: 2
unsafe: true
crypto: ideal
links: {default: {delay: 60 ms}}
clients: {count: 2, lanes: 50, load: {pattern: poisson, rate: 20/s}}
partitions: [{from: 8 s, until: 12 s, sides: [[replicas 0..1, client 0], [replicas 2..3, client 1]]}]
duration: 14 s
"""

with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
    Path(folder, "long-fork.yaml").write_text(SCENARIO)
    command = [os.environ["NOCTURNE"], "replay", "long-fork.yaml", "--out", folder]
    errors = subprocess.run(command, cwd=folder, capture_output=True, text=True).stderr
    writing = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
    path = Path(re.search("^page: (.*)", errors, re.M)[1])
    browser, times = playwright.chromium.launch(executable_path=shutil.which("chromium")), []
    for _ in range(5):
        page, start = browser.new_page(), time.monotonic()
        page.goto(path.as_uri())
        page.wait_for_selector(".row.selected")
        times.append(time.monotonic() - start)
        steps = page.evaluate("steps.length")
        page.close()
    size, seconds = path.stat().st_size, statistics.median(times)

print(f"{steps:,} steps: {size:,} bytes, written in {writing:.1f} CPU s, opened in {seconds:.2f} s")
sys.exit(steps < 10_000 or size > MAX_BYTES or seconds > MAX_SECONDS)
