name: broken
system: ledger
cases:
  - {name: a, set: {n: 7}}
  - {name: a, set: {m: 7}}
  - {set: {sweep: {}}}
  - {name: b c}
  - {name: d, set: {n: seven}}
  - {name: e, set: {crashes.0.at: 5 s}}
  - {name: g, set: {clients.load.rate.x: 5 s}}
clients: {load: {rate: 5/s}}
