name: stock
about: The warehouse of stock.py, with events from generate.py.
system: stock
events: events.jsonl
crypto: ideal
links: {default: {delay: {uniform: [3 ms, 11 ms]}}}
stores: {wal: {delay: 2 ms}, ledger: {delay: 5 ms}}
duration: 1 h
