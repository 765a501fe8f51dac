#!/usr/bin/env python3
"""usage: .ci/docs/nightly.py PROGRAM

Runs the Slurm jobs of Hunting.md on a cluster of one machine, which it starts on loopback.
Checks that guide's workflow with actionlint. It needs Slurm, MUNGE and actionlint on the PATH.
"""

import getpass
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from tutorials import ROOT, STEP

# The guide has the jobs, and the transcript has the election that they hunt in.
PAGES = ["Sources/Guides/Hunting.md", "Tests/Documents/transcripts/SavedBugs.md"]
CONFIGURATION = """
ClusterName=nightly
SlurmctldHost={host}(127.0.0.1)
SlurmctldPort={ports[0]}
SlurmdPort={ports[1]}
SlurmUser={user}
SlurmdUser={user}
AuthInfo=socket={folder}/munge.socket
StateSaveLocation={folder}/state
SlurmdSpoolDir={folder}/spool
SlurmctldPidFile={folder}/slurmctld.pid
SlurmdPidFile={folder}/slurmd.pid
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
NodeName={host} NodeAddr=127.0.0.1 CPUs=8
PartitionName=all Nodes=ALL Default=YES
"""


def shell(command, status=0):
    result = subprocess.run(
        command, shell=True, stdout=subprocess.PIPE, text=True, timeout=300, check=False
    )
    assert result.returncode == status, f"{command}: exit {result.returncode}\n{result.stdout}"
    return result.stdout


def wait_until(condition, what):
    for _ in range(600):
        if condition():
            return
        time.sleep(0.1)
    sys.exit(f"error: waited in vain for {what}\n{Path('daemons.log').read_text()}")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def start_slurm(folder, stack):
    host, ports = socket.gethostname().split(".")[0], [free_port(), free_port()]
    text = CONFIGURATION.format(host=host, ports=ports, user=getpass.getuser(), folder=folder)
    Path("slurm.conf").write_text(text)
    Path("cgroup.conf").write_text("CgroupPlugin=cgroup/v1\n")  # The other one needs systemd.
    os.environ["SLURM_CONF"] = f"{folder}/slurm.conf"
    log = stack.enter_context(Path("daemons.log").open("w"))

    def start(*words):
        daemon = stack.enter_context(subprocess.Popen(words, stdout=log, stderr=log))
        stack.callback(daemon.terminate)

    shell(f"mkdir state spool && mungekey --keyfile={folder}/munge.key-file")
    files = ["socket", "key-file", "pid-file", "seed-file"]
    start("munged", "--foreground", "--force", *(f"--{x}={folder}/munge.{x}" for x in files))
    wait_until(Path("munge.socket").exists, "MUNGE")
    start("slurmctld", "-D")
    start("slurmd", "-D")
    wait_until(lambda: "idle" in shell("sinfo || true"), "Slurm")


def bugs_of(night):
    report = json.loads(shell(f"nocturne report {night} --json", status=1))
    assert not report["notChecked"], report["notChecked"]
    return sorted(report["violations"], key=lambda bug: bug["needs"])


def stop_shard(number, options):
    def has_runs():
        results = Path("night-1").glob(f"*/shards/*/shard-{number}-of-8/result.json")
        return any(json.loads(each.read_text())["runs"] for each in results)

    wait_until(has_runs, f"shard {number}")
    job = shell("squeue --noheader --name=hunt.sbatch --format=%F").split()[0]
    shell(f"scancel {options} {job}_{number}")


def first_night():
    """One shard is killed, and one is cancelled. Both resume, and two bugs are reported as two."""
    with subprocess.Popen(["sh", "nightly.sh", "1"]) as night:
        stop_shard(3, "--full --signal=KILL")
        stop_shard(5, "")
    answer = " ".join(Path("night-1.txt").read_text().split())
    assert night.returncode == 1 and "shards 3, 5 of 8 are unfinished" in answer, answer
    shell("rm slurm-*.out && sh nightly.sh 1", status=1)
    assert shell("cat slurm-*.out").count("resuming after") == 8
    print(Path("night-1.txt").read_text())
    bugs = bugs_of("night-1")
    assert [bug["needs"] for bug in bugs] == [["a duplicate"], ["a restart"]], bugs
    return Path(bugs[1]["original"]).read_text()


def second_night(failure):
    """With one bug marked as known, the other still fails the build."""
    Path("bugs/forgets.yaml").write_text(failure.replace("known: false", "known: true"))
    shell("sh nightly.sh 2", status=1)
    print(Path("night-2.txt").read_text())
    assert [bug["status"] for bug in bugs_of("night-2")] == ["new", "known"]


def main(program):
    with ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        os.chdir(folder)
        for block in STEP.finditer("".join((ROOT / page).read_text() for page in PAGES)):
            title = re.search(r'title="(.*)"', block["options"])
            if title and block["language"] != "diff":
                Path(title[1]).write_text(block["body"])
        Path("bugs").mkdir()
        Path("nocturne").symlink_to(program)
        os.environ.update(PATH=f"{folder}:{os.environ['PATH']}:/usr/sbin", HUNT_TIME="12 s")
        os.environ["PYTHONPATH"] = str(ROOT / "Sources/Adapters/python")
        shell("actionlint hunt.yml")
        start_slurm(folder, stack)
        second_night(first_night())


if __name__ == "__main__":
    main(os.path.abspath(sys.argv[1]) if len(sys.argv) == 2 else sys.exit(__doc__))
