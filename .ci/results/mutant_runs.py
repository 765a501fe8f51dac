"""What the modes of `mutants.py` share."""

import argparse, collections, concurrent.futures, json, math, os, signal, subprocess, sys, tempfile

import data_files

# The command line, and the output of `nocturne list`. `mutants.py` fills them.
options, listing = argparse.Namespace(), {}
Answer = collections.namedtuple("Answer", "exit json cpu")


def nocturne(*words, sets=(), cpu_limit=None):
    """Runs a command. The system's limit ends it, because `--time` counts wall-clock time; its `json` is None then."""
    command = [
        options.program,
        *map(str, words),
        *(word for each in sets for word in ("--set", each)),
        "--json",
    ]
    if cpu_limit:
        command = ["prlimit", f"--cpu={cpu_limit}", *command]
    with tempfile.TemporaryDirectory() as folder, open(f"{folder}/errors", "w+") as errors:
        child = subprocess.Popen(
            command,
            stdout=subprocess.PIPE,
            stderr=errors,
            env={**os.environ, "NOCTURNE_RESULTS": folder},
        )
        output = child.stdout.read()
        _, status, used = os.wait4(child.pid, 0)
        code, cpu = os.waitstatus_to_exitcode(status), used.ru_utime + used.ru_stime
        # The system enforces the limit by whole ticks, which on a busy machine count too much.
        if cpu_limit and code == 128 + signal.SIGKILL and cpu >= cpu_limit / 3:
            return Answer(code, None, math.inf)
        if code not in (0, 1, 2):
            sys.exit(f"{' '.join(command)}: exit code {code}\n{open(errors.name).read()}")
    return Answer(code, json.loads(output), cpu)


def each(work, items):
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(work, items))


def mutants(system):
    return [
        m for m in listing["mutants"] if m["system"] == system and options.only in (None, m["name"])
    ]


def write(name, rows):
    data_files.write(name, rows, options.page or not (options.short or options.only))
