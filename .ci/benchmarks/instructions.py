#!/usr/bin/env python3
"""instructions.py NOCTURNE [--record]: counts the instructions of short kernels with cachegrind.

Fails if a count is more than 20 % above the one recorded for this toolchain. Unlike a time, the count does not depend
on other load. It shows when the compiler stops specialising an engine. --record replaces this toolchain's counts.
"""

import pathlib, platform, re, shutil, subprocess, sys, tempfile

KERNELS = {
    "simulator": "run Tests/Baselines/simulator.yaml --jobs 1",
    "ledger run": "run Tests/Baselines/ledger.yaml --jobs 1",
    "all faults": "run all-faults --case n4 --set canary=[] --seeds 1..12 --jobs 1",
    "all faults with specs": "run all-faults --case n4 --set canary=[] --seeds 1..5 --spec --jobs 1",
    "ledger hunt": "hunt all-faults --case n4 --runs 12 --jobs 1",
    # One strategy, or the count would follow the mix: a mutated run costs four plain ones.
    "HotStuff hunt": "hunt hotstuff --runs 40 --strategy mutations --jobs 1",
    "compiled model": "check two-phase-commit --bounds managers=6 --property Consistent --workers 1",
    "ledger model": "check noc-pipeline --case crashed-client --property Agreement --workers 1",
    "cluster model": "check atomic-commit --bounds managers=6 --property Consistent --workers 1",
}
TABLE = pathlib.Path("results/reference/instructions.tsv")


def count(command):
    with tempfile.TemporaryDirectory() as folder:
        # Older versions of valgrind cannot read Swift's debug information.
        subprocess.run(["strip", "-o", f"{folder}/nocturne", sys.argv[1]], check=True)
        # Valgrind would count only the supervisor of a worker process.
        valgrind = [
            "env",
            "NOCTURNE_WORKER=off",
            "valgrind",
            "--tool=cachegrind",
            "--cache-sim=no",
            f"--cachegrind-out-file={folder}/profile",
        ]
        run = subprocess.run(
            [*valgrind, f"{folder}/nocturne", *command.split(), "--out", folder],
            capture_output=True,
            text=True,
        )
    if run.returncode != 0:
        sys.exit(f"nocturne {command} exited with {run.returncode}\n{run.stdout}{run.stderr}")
    return sum(
        int(number.replace(",", "")) for number in re.findall(r"I +refs: +([\d,]+)", run.stderr)
    )


version = re.search(r"Swift version (\S+)", subprocess.getoutput("swift --version"))[1]
toolchain = f"Swift {version} {platform.system()} {platform.machine()}"
rows = [line.split("\t") for line in TABLE.read_text().splitlines()]
recorded = {kernel: int(value) for owner, kernel, value in rows if owner == toolchain}
if "--record" in sys.argv:
    rows = [row for row in rows if row[0] != toolchain]
    rows += [[toolchain, kernel, str(count(command))] for kernel, command in KERNELS.items()]
    TABLE.write_text("".join("\t".join(row) + "\n" for row in rows))
elif not recorded:
    print(f"SKIPPED: {TABLE} has no counts for {toolchain}; add them with --record")
elif not shutil.which("valgrind"):
    sys.exit("valgrind is missing: run '.ci/setup valgrind'")
else:
    ratios = {kernel: count(command) / recorded[kernel] for kernel, command in KERNELS.items()}
    for kernel, ratio in ratios.items():
        print(
            f"{'SLOWER' if ratio > 1.2 else 'met':8} {kernel}: {ratio:.2f} times the recorded instructions"
        )
    sys.exit(max(ratios.values()) > 1.2)
