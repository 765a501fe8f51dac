"""Stands between Nocturne and a program, and appends each line of the wire to a file."""

import subprocess
import sys
import threading
from pathlib import Path

child = subprocess.Popen(sys.argv[2:], stdin=subprocess.PIPE, stdout=subprocess.PIPE)


def relay(source, target):
    with Path(sys.argv[1]).open("ab", buffering=0) as log:
        for line in source:
            log.write(line)
            target.write(line)
            target.flush()
    target.close()


threading.Thread(target=relay, args=(sys.stdin.buffer, child.stdin), daemon=True).start()
relay(child.stdout, sys.stdout.buffer)
sys.exit(child.wait())
