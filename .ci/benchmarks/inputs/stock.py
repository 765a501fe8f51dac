"""An application on the ledger: a warehouse that counts its articles."""

from typing import Any

from nocturne.ledger import Application, Discard, serve


class Stock(Application):
    def fold(self, state: Any, event: Any) -> None:
        article, count = event.payload["article"], event.payload["count"]
        left = state.get(article, 0) + (count if event.type == "deliver" else -count)
        if left < 0:
            raise Discard("out of stock")
        state[article] = left


serve(Stock, "stock")
