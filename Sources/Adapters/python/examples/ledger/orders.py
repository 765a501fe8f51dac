"""An order book (Nocturne, section 14.2): limit orders match by price, and then by time.

nocturne --node 'python3 orders.py' run orders.yaml
"""

from nocturne.ledger import Application, Discard, Fact, Mutant, Property, serve


class OrderBook(Application):
    facts = (Fact("traded", "time", "price", "bid", "ask"),)
    properties = (
        Property(
            "WithinLimits",
            "forall p, b, a: G (traded(price: p, bid: b, ask: a) -> (a <= p & p <= b))",
            "No trade has a worse price than either order allows.",
        ),
    )
    mutants = (Mutant("checksFirstPriceOnly", breaks="WithinLimits"),)

    def fold(self, state, event):
        if event.type not in ("buy", "sell"):
            raise Discard("unknown type")
        limit, size = event.payload["price"], event.payload["size"]
        if limit <= 0 or size <= 0:
            raise Discard("price and size must be positive")
        is_buy = event.type == "buy"
        book = state.setdefault(event.session, {"buy": [], "sell": []})
        offers = book["sell" if is_buy else "buy"]
        while size and offers:
            best = offers[0]
            bid, ask = (limit, best["price"]) if is_buy else (best["price"], limit)
            has_traded = size < event.payload["size"]
            if bid < ask and not (has_traded and self.mutant("checksFirstPriceOnly")):
                break
            if best["client"] == event.client:
                raise Discard("a client may not trade with itself")
            amount = min(size, best["size"])
            size -= amount
            best["size"] -= amount
            if not best["size"]:
                offers.pop(0)
            self.emit("traded", event.time, best["price"], bid, ask)
        if size:
            book[event.type].append({"client": event.client, "price": limit, "size": size})
            # The sort is stable, so the older order stays ahead.
            book[event.type].sort(key=lambda order: order["price"], reverse=is_buy)

    def views(self, state):
        return {
            symbol: {side: orders[:1] for side, orders in book.items()}
            for symbol, book in state.items()
        }


serve(OrderBook, "orders")
