"""A child for `--node` that speaks the wire protocol by hand, and misbehaves as its argument says.

Replica 0 draws a number below 8 and sends it to the others. Replica 2 misbehaves if it gets a 7. The others forward the
number to replica 0, which emits `done` at the second copy.
"""

import json
import os
import subprocess
import sys
import time

MODE = sys.argv[1]
SEEN = []
INVALID = {
    "type": ["send", 0, "NUMBR", 1],
    "receiver": ["send", 3, "NUMBER", 1],
    "effect": ["shout"],
    "arity": ["timer", "late"],
    "fact": ["fact", "done", 0.5],
    "retract": ["retract", "done", 1],
    "store": ["write", "disk", 1],
    "ticket": ["truncate", "log", 0],
    "client": ["reply", 0, 1, None],
    "forge": ["forge", "NUMBER", 1],
    "repeated": ["send", [0, 0], "NUMBER", 1],
}


def say(text):
    print(text if isinstance(text, str) else json.dumps(text), flush=True)


def misbehave(seq):
    """Returns the fields of the reply, if there is one."""
    print("last words", file=sys.stderr, flush=True)
    if MODE in ("orphan", "hang"):
        # The marker lets a test look for processes that are left.
        subprocess.Popen([sys.executable, "-c", "import time; time.sleep(600)", sys.argv[2]])
    if MODE in ("exit", "orphan"):
        os._exit(3)
    if MODE == "hang":
        time.sleep(600)
    while MODE in ("flood", "errors"):
        (sys.stdout if MODE == "flood" else sys.stderr).write("x" * 65536)
    while MODE == "choices":
        say({"seq": seq, "choose": 1})
        input()
    if MODE == "nonsense":
        say("hello \x1b[2J world")
    if MODE == "twice":
        say({"seq": seq - 1, "do": []})
    if MODE == "panic":
        return {"panic": "division by zero"}
    if MODE == "global":
        SEEN.append(1)
        return {"do": [["work", min(len(SEEN), 2)]]}
    if MODE == "random":
        return {"do": [["work", os.getpid()]]}
    return {"do": [INVALID[MODE]]} if MODE in INVALID else None


say(
    {
        "nocturne": 1,
        "release": "0.3.0",
        "name": "child",
        "messages": ["NUMBER"],
        "timers": ["late"],
        "stores": ["log"],
        "facts": [{"name": "done", "fields": ["number"]}],
    }
)
nodes = {}
for line in sys.stdin:
    step = json.loads(line)
    for instance in step.get("drop", []):
        del nodes[instance]
    assert len(nodes) <= 2000, "Nocturne must free the instances"
    reply = {"do": []}
    if step["in"] == "start":
        nodes[step["id"]] = {"me": step["me"], "copies": 0}
    node = nodes[step["id"]]
    if step["in"] == "start" and node["me"] == 0:
        say({"seq": step["seq"], "choose": 8})
        reply["do"] = [["send", [1, 2], "NUMBER", json.loads(input())["chosen"]]]
    elif step["in"] == "message" and node["me"] == 0:
        node["copies"] += 1
        reply["do"] = [["fact", "done", step["body"]]] if node["copies"] == 2 else []
    elif step["in"] == "message":
        reply = (
            (node["me"], step["body"]) == (2, 7)
            and misbehave(step["seq"])
            or {"do": [["send", 0, "NUMBER", step["body"]]]}
        )
    if MODE == "coin" and step["in"] == "message":
        say({"seq": step["seq"], "choose": 2})
        reply["do"] += [["fact", "done", 8]] * json.loads(input())["chosen"]
    if MODE == "late" and reply["do"] == [["send", [1, 2], "NUMBER", 7]]:
        os._exit(200)
    if step.get("describe") and MODE != "secretive":
        reply["state"] = "the same" if MODE == "forgetful" else node
    say({"seq": step["seq"], **reply})
