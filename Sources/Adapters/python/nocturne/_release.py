"""The first fields of every hello."""

# The version of the wire protocol, and the release of Nocturne that this adapter belongs to.
HELLO_HEAD: dict[str, object] = {"nocturne": 1, "release": "0.4.0-dev"}
