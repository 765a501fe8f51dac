"""The ways to disable what a passing scenario tests."""

import copy
from dataclasses import dataclass, field

from support import count

CLIENTS = {"count": 2, "load": {"model": "closed", "commands": 3}}
ALL = ["run", "seed", "replay", "hunt", "saved", "saved in hunt", "capacity", "check"]
SIMULATIONS = ALL[:-1]
WHOLE = ["run", "replay", "hunt", "saved", "saved in hunt"]
# Only replica 0 serves, and it keeps its register in memory.
ONE_SERVER = {"replicas": {"recovers": False, "progress": {"dead": 0}}}


@dataclass
class Damage:
    good: dict
    bad: dict
    commands: list
    """Those that ask about the damaged part."""
    needs: list = field(default_factory=list)
    """Those of a saved failure."""


def among(*languages):
    def mark(way):
        way.languages = languages
        return way

    return mark


def base(language, draw):
    scenario = {
        "n": 4,
        "clients": copy.deepcopy(CLIENTS),
        "links": {"default": {"delay": f"{draw.randint(1, 9)} ms"}},
        "duration": "1 s",
        "check": {"timers": 0},
    }
    if language == "swift":
        return {**scenario, "system": "replicated-counter", "properties": ["Linearizable"]}
    scenario |= {"system": "server", "assumes": ONE_SERVER}
    if language == "async":
        # A stall lasts until the bound, and each of its seconds is dear in a debug build.
        scenario |= {"n": 2, "settle": count(32, quick=5)}
    # A formula that holds in any case must not stand in for the evidence.
    if draw.random() < 0.5:
        scenario["formulas"] = {"Idle": "G !crashed(node: 9)"}
    if draw.random() < 0.5:
        scenario["properties"] = ["NoPanic", *scenario.get("formulas", [])]
    return scenario


def with_roles():
    server = {"count": 3, "facts": {"ready": "ready to serve"}}
    attacker = {"byzantine": True, "environment": {"MODE": "attack"}}
    roles = {"server": server, "attacker": attacker, "app": {"client": True, "after": "ready"}}
    links = {"default": {"delay": "1 ms"}}
    return {"system": "roles", "duration": "100 ms", "links": links, "roles": roles}


def with_logs(language):
    """Its only formula forbids a line."""
    server = {"count": 1 if language == "binary" else 3, "facts": {"corrupt": "data is corrupt"}}
    return {
        "system": "server" if language == "binary" else "roles",
        "duration": "1 s",
        "roles": {"server": server, "app": {"client": True, "args": ["client"]}},
        "formulas": {"Intact": "G !corrupt"},
    }


def in_mode(scenario, role, mode):
    changed = copy.deepcopy(scenario)
    changed["roles"][role].setdefault("environment", {})["MODE"] = mode
    return changed


def with_failover(language, draw):
    """Any replica answers, and so the clients only read."""
    scenario = base(language, draw) | {"n": 3, "assumes": {"replicas": {"recovers": False}}}
    scenario.pop("properties", None)
    scenario["clients"] |= {"mix": {"read": 1}, "load": {"rate": "5/s"}}
    return scenario | {"parameters": {"failover": True}}


@among("python", "go", "swift", "async")
def mute_server(language, draw):
    good = base(language, draw)
    if language == "swift":
        lost = {"from": "replicas", "to": "clients", "loss": "100 %"}
        return Damage(good, {**good, "links": {**good["links"], "mute": lost}}, SIMULATIONS)
    # A bound that a mute server meets too is no excuse.
    good["expect"] = {draw.choice(["offered", "completed"]): "at most 1000000"}
    bad = {**good, "parameters": {"mute": True}}
    return Damage(good, bad, [*WHOLE, "seed"] if language == "async" else ALL)


@among("python", "go", "swift", "async")
def dead_attacker(language, draw):
    if language == "python":
        bad = in_mode(with_roles(), "attacker", "dead")
        return Damage(with_roles(), bad, [*WHOLE, "seed"], ["a Byzantine node"])
    good = base(language, draw) | {"n": 4}
    good["byzantine"] = [{"nodes": "replica 3", "behaviours": ["silent"]}]
    if draw.random() < 0.5:  # Another attacker must not stand in for it.
        good["n"] = 7
        good["byzantine"].append({"nodes": "replica 6", "behaviours": ["silent"]})
    good["unsafe"] = True
    bad = {**good, "crashes": [{"node": "replica 3", "at": "0 ms"}]}
    return Damage(good, bad, WHOLE, ["a Byzantine node"])


@among("python", "go", "swift", "async")
def idle_trigger(language, draw):
    good = base(language, draw)
    message = {"swift": "COMMIT", "async": "ack"}.get(language, "ACK")
    trigger = {"message": message, "fault": "pause", "for": "20 ms", "nth": 1}
    good["triggers"] = [trigger]
    # Another fault of the same kind must not stand in for it.
    if draw.random() < 0.5:
        good["pauses"] = [{"node": "replica 0", "at": "1 ms", "until": "30 ms"}]
    return Damage(good, {**good, "triggers": [{**trigger, "nth": 10**6}]}, WHOLE, ["a delay"])


@among("python", "go", "swift", "async")
def client_never_starts(language, draw):
    if language == "python" and draw.random() < 0.5:
        return Damage(with_roles(), in_mode(with_roles(), "server", "reworded"), [*WHOLE, "seed"])
    good = base(language, draw)
    good["unsafe"] = True
    return Damage(good, {**good, "crashes": [{"node": "clients", "at": "0 ms"}]}, [*WHOLE, "seed"])


@among("python", "go")
def unused_program(language, draw):
    commands = [each for each in ALL if each != "saved in hunt"]
    return Damage(base(language, draw), base("swift", draw), commands)


@among("python", "go", "swift", "async")
def links_lose_everything(language, draw):
    good = base(language, draw)
    bad = copy.deepcopy(good)
    bad["links"]["default"]["loss"] = "100 %"
    return Damage(good, bad, [*WHOLE, "seed"] if language == "async" else SIMULATIONS)


@among("binary", "python")
def wrong_port(language, _):
    good = with_logs(language)
    return Damage(good, in_mode(good, "app", "wrong port"), [*WHOLE, "seed"])


@among("binary", "python")
def wrong_host(language, _):
    good = with_logs(language)
    return Damage(good, in_mode(good, "app", "wrong host"), [*WHOLE, "seed"])


@among("async")
def servers_that_quit(language, draw):
    good = with_failover(language, draw) | {"n": 1, "roles": {"db": {"exitCodes": [0]}}}
    return Damage(good, {**good, "parameters": {"quits": True}}, ["hunt"])


@among("go", "async")
def refused_writes(language, draw):
    good = base(language, draw)
    good["clients"] |= {"lanes": 8, "mix": {"read": 2, "write": 1}, "load": {"rate": "8/s"}}
    bad = {**good, "parameters": {"refusesWrites": True}}
    return Damage(good, bad, ["run", "replay", "hunt"])


@among("binary", "python")
def log_in_a_file(language, _):
    good = with_logs(language)
    return Damage(good, in_mode(good, "server", "file"), [*WHOLE, "seed"])


@among("binary", "python")
def flood_of_lines(language, draw):
    good = with_logs(language)
    good["roles"]["server"]["environment"] = {"FLOOD": str(draw.randint(2_000, 3_000))}
    return Damage(good, in_mode(good, "server", "corrupt"), ["run", "seed", "replay", "hunt"])


@among("binary", "async", "python")
def late_start(language, draw):
    if language == "async":
        good = base(language, draw)
        good.pop("properties", None)
        return Damage(good, {**good, "parameters": {"startsLate": True}}, ["hunt"])
    good = with_logs(language)
    good["roles"]["server"]["facts"]["ready"] = "ready to serve"
    good["roles"]["app"]["after"] = "ready"
    good["formulas"]["Starts"] = "F ready"
    return Damage(good, in_mode(good, "server", "late"), ["hunt"])


@among("swift", "python", "go", "async")
def stage_after_the_end(language, draw):
    good = base(language, draw)
    stages = {"calm": {"duration": "600 ms", "rate": "3/s"}, "spike": {"duration": "400 ms"}}
    good["clients"]["load"] = {"stages": stages}
    bad = copy.deepcopy(good)
    if draw.random() < 0.5:
        bad["clients"]["load"]["stages"]["calm"]["duration"] = "2 s"
    else:
        bad["clients"]["load"]["commands"] = 1
    return Damage(good, bad, ["run", "replay", "hunt"])


@among("go", "async")
def no_failover(language, draw):
    good = with_failover(language, draw)
    good["crashes"] = [{"node": "replica 0", "at": f"{draw.randint(200, 600)} ms"}]
    return Damage(good, {**good, "parameters": {"failover": False}}, ["hunt"])


@among("async")
def only_errors_after_a_restart(language, draw):
    good = with_failover(language, draw) | {"n": 1, "assumes": {}}
    crash = draw.randint(300, 500)
    good["crashes"] = [{"node": "replica 0", "at": f"{crash} ms", "restart": f"{crash + 50} ms"}]
    return Damage(good, {**good, "parameters": {"breaksAtRestart": True}}, ["hunt"])


@among("binary")
def idle_disk_fault(language, draw):
    kind, assumed = draw.choice([("full", "full-disk"), ("unreadable", "read-errors")])
    good = with_logs(language) | {"assumes": {"storage": ["process-crash", assumed]}}
    good["roles"]["server"]["environment"] = {"DISK": "1"}
    good["stores"] = {"files": {"faults": [{"kind": kind, "until": "500 ms"}]}}
    return Damage(good, in_mode(good, "server", "no disk"), ["run", "replay", "hunt"])


WAYS = [
    mute_server,
    dead_attacker,
    idle_trigger,
    client_never_starts,
    unused_program,
    links_lose_everything,
    wrong_port,
    wrong_host,
    servers_that_quit,
    refused_writes,
    log_in_a_file,
    flood_of_lines,
    late_start,
    stage_after_the_end,
    no_failover,
    only_errors_after_a_restart,
    idle_disk_fault,
]
