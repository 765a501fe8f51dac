"""The blocks of Simplex, and the key-value store that their requests run on."""

import json
import zlib

from nocturne import Context

GENESIS = 0


def digest(block: dict) -> int:
    """31 bits fit an integer of TLA+. No node here searches for a collision."""
    return zlib.crc32(json.dumps(block, sort_keys=True).encode()) >> 1 or 1


class Ledger:
    def __init__(self) -> None:
        self.blocks: dict[int, dict] = {}
        self.chain = [GENESIS]  # The digests of the committed blocks.
        self.requests: dict[int, list] = {}  # Each is [client, request, operation], by request.
        self.waiting: dict[int, list] = {}  # Those that are not executed yet.
        self.executions = 0
        self.results: dict[int, object] = {}
        self.values: dict[str, int] = {}

    def add(self, block: dict) -> int:
        self.blocks[digest(block)] = block
        return digest(block)

    def branch(self, tip: int) -> tuple[list[int], int]:
        """Follows the known blocks from `tip` down to the chain. Returns them, and the next one."""
        path = []
        while tip != self.chain[-1] and tip in self.blocks:
            path.append(tip)
            tip = self.blocks[tip]["parent"]
        return path, tip

    def submit(self, ctx: Context, client: int, request: int, operation: dict) -> None:
        if request in self.results:
            ctx.reply(client, request, self.results[request])
        else:
            self.requests[request] = self.waiting[request] = [client, request, operation]
            ctx.gauge("waiting", len(self.waiting))

    def next_batch(self, ctx: Context, parent: int) -> list:
        """The waiting requests that no block up to `parent` has."""
        earlier = [self.blocks[each] for each in self.branch(parent)[0]]
        taken = {request for block in earlier for _, request, _ in block["batch"]}
        if ctx.mutant("noDedup"):
            taken = set()
        batch = [entry for request, entry in self.waiting.items() if request not in taken]
        return batch[: ctx.parameters["batch"]]

    def commit(self, ctx: Context, tip: int):
        """Executes the blocks up to `tip`. If one is missing, returns its digest instead."""
        path, end = self.branch(tip)
        if end == GENESIS:
            del self.chain[1:]  # If that removes a block, there is a fork: let Agreement see it.
        elif end != self.chain[-1]:
            return end
        for each in reversed(path):
            ctx.emit("committed", len(self.chain), each)
            self.chain.append(each)
            block = self.blocks[each]
            for client, request, operation in block["batch"]:
                if request not in self.results or ctx.mutant("noDedup"):
                    ctx.work("execute")
                    ctx.emit("executed", self.executions, request)
                    self.executions += 1
                    self.results[request] = self.execute(operation)
                self.waiting.pop(request, None)
                ctx.reply(client, request, self.results[request], slot=block["view"])
        ctx.gauge("waiting", len(self.waiting))
        return None

    def execute(self, operation: dict) -> object:
        old = self.values.get(operation["key"])
        if operation["op"] == "read":
            return old
        if operation["op"] == "write" or old == operation["expected"]:
            self.values[operation["key"]] = operation["value"]
        return None if operation["op"] == "write" else old == operation["expected"]
