name: rta-one-router
about: >-
  One router, as in the paper, keeps four workers busy for 80 % of the time. The file has no faults: 'nocturne hunt' adds them. No
  other router corrects this one's clock, and a burst is far more than the workers can serve in time.
system: compute-market
n: 1
crypto: ideal
# A single router keeps no log, and the deadlines need every worker and every tunnel.
assumes:
  replicas: {recovers: false}
  others: {relays: {byzantine: 0, dead: 0}, workers: {byzantine: 0, dead: 0, recovers: false}}
parameters:
  workers: 4
  realms: 1
  capacity: 1
  service: 1 s
  funds: 100M
  audit: 0 %
  maxWait: 2 s
  lease: 8 s
  attempts: 2
  # R4 allows the 3 s until GST, and 2 s of waiting.
  flight: 5 s
  # R5 allows two attempts, each with 3 s of waiting and a lease of 8 s; and 3 s for retries.
  deadline: 25 s
clients: {count: 4, lanes: 40, load: {rate: 0.8/s, commands: 40}}
links: {default: {delay: {uniform: [1 ms, 5 ms]}}}
gst: 3 s
delta: 10 ms
duration: 80 s
properties: [R4, R5]
expect: {R5: holds}
