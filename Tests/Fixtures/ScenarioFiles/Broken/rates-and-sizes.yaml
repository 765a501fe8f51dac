name: broken
system: ledger
clients:
  payload: 65 KiB
  load: {rate: 200, start: 1 s}
limits: {memory: 4 gigs, events: 0}
links:
  a: {bandwidth: 20 Mbit}
  b: {bandwidth: 4 bit/s}
