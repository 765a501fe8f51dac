"""The unmodified kademlia: each node publishes one key, and looks up that of its neighbour."""

import asyncio

from nocturne import SECOND, Fact, Property, address, sandbox, serve

sandbox("kademlia")  # This comes before the imports of the library.
from kademlia.network import Server  # noqa: E402

PORT = 8468


async def main(node):
    server = Server()
    await server.listen(PORT)
    peers = [address(replica, PORT) for replica in node.others]
    neighbour = (node.me + 1) % node.n
    while True:
        # The library forgets a peer after one lost datagram, so the node joins again and again.
        await server.bootstrap(peers)
        await server.set(f"key of {node.me}", node.me)
        value = await server.get(f"key of {neighbour}")
        if value is not None:
            assert value == neighbour
            node.emit("found", node.me)
        await asyncio.sleep(5)


PROPERTIES = [
    Property(
        "AllFind",
        "forall r in 0..3: F[<= within after healed] (found(replica: r) | crashed(node: r))",
        "each node finds its neighbour's key",
    ),
]
serve(
    main,
    "kademlia",
    fault_model="crash",
    implements=["oneVoteEach"],
    facts=[Fact("found", "replica")],
    properties=PROPERTIES,
    deadline=30 * SECOND,
)
