"""A key-value store on the unmodified PySyncObj. The guide "Nodes in Python" explains it."""

from types import SimpleNamespace

from nocturne import MILLISECOND, Fact, Node, Parameter, Tuning, message, sandbox, serve, timer

# This comes before the imports of the library. A gzip header holds the time.
sandbox("pysyncobj", "gzip", trusted=["cryptography", "ctypes"])
import pysyncobj  # noqa: E402
from pysyncobj.node import Node as Peer  # noqa: E402
from pysyncobj.transport import Transport  # noqa: E402

# There are no sockets to wait for.
pysyncobj.syncobj.createPoller = lambda kind: SimpleNamespace(poll=lambda wait: None)

SETTINGS = [
    Parameter("logCompactionMinEntries", 5000, "the log's length at which a snapshot is taken"),
    Parameter("appendEntriesBatchSizeBytes", 65536, "the most bytes of entries in a message"),
]


class Store(pysyncobj.SyncObj):
    """The application. Every operation goes through the log, and applies once."""

    def __init__(self, ctx, conf, wire):
        self.ctx = ctx  # A snapshot has only the attributes that follow the next line.
        super().__init__(Peer(ctx.me), map(Peer, ctx.others), conf, transport=wire)
        self.values, self.results = {}, {}

    @pysyncobj.replicated
    def execute(self, request, op, key, value=None, expected=None):
        if request not in self.results:
            self.ctx.emit("applied", len(self.results), request)
            old = self.values.get(key)
            if op == "write" or op == "cas" and old == expected:
                self.values[key] = value
            self.results[request] = {"read": old, "write": None, "cas": old == expected}[op]
        return self.results[request]


def convert(value, kind, change):
    """Changes all values of one type in a message, because JSON has no bytes."""
    if isinstance(value, (list, tuple)):
        return [convert(each, kind, change) for each in value]
    return change(value) if isinstance(value, kind) else value


class Replica(Node):
    def on_start(self, ctx):
        def send(peer, fields):
            body = {
                name: convert(each, bytes, lambda data: "0x" + data.hex())
                for name, each in fields.items()
            }
            ctx.send(peer.id, "raft", body, round=fields.get("term", 0))
            return True

        def changed(old, new):
            if self.raft._isLeader():
                ctx.emit("elected", self.raft._getTerm(), ctx.me)

        self.wire = Transport(None, None, None)
        self.wire.send = send
        conf = pysyncobj.SyncObjConf(
            autoTick=False,
            useFork=False,
            journalFile="journal",
            fullDumpFile="dump",
            onStateChanged=changed,
            **{each.name: ctx.parameters[each.name] for each in SETTINGS},
        )
        self.raft = Store(ctx, conf, self.wire)
        self.tick(ctx)

    @timer("tick")
    def tick(self, ctx, key=0):
        self.raft.doTick()
        ctx.set_timer("tick", 50 * MILLISECOND)

    def on_connected(self, ctx, peer):
        self.wire._onNodeConnected(Peer(peer))

    def on_disconnected(self, ctx, peer):
        self.wire._onNodeDisconnected(Peer(peer))

    @message("raft")
    def receive(self, ctx, peer, body):
        fields = {
            name: convert(each, str, lambda s: bytes.fromhex(s[2:]) if s[:2] == "0x" else s)
            for name, each in body.items()
        }
        self.wire._onMessageReceived(Peer(peer), fields)
        self.raft.doTick()

    def on_request(self, ctx, client, request, operation):
        def done(result, error):
            if error == pysyncobj.FAIL_REASON.SUCCESS:
                ctx.reply(client, request, result)

        self.raft.execute(request, **operation, callback=done)
        self.raft.doTick()


RANGES = {"logCompactionMinEntries": (2, 20), "appendEntriesBatchSizeBytes": (200, 800)}
FACTS = [Fact("elected", "term", "replica"), Fact("applied", "position", "request")]
# The library never syncs, so it does not survive a power loss.
ASSUMES = {"storage": ["process-crash"]}
serve(
    Replica,
    "pysyncobj",
    fault_model="crash",
    implements=["oneVoteEach"],
    connections=True,
    files=True,
    clients="kv",
    facts=FACTS,
    parameters=SETTINGS,
    tuning=Tuning(RANGES),
    assumes=ASSUMES,
)
