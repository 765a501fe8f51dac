name: broken
system: ledger
about: "naïve — ☃"
clients: {payload: "5 €", count: 2, läden: 3}
