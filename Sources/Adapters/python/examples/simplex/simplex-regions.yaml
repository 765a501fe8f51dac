name: simplex-regions
about: Simplex in Virginia, Ireland, Tokyo and São Paulo, with a client in each region, under rising load.
system: simplex
n: 4
regions:
  replicas: [us-east-1, eu-west-1, ap-northeast-1, sa-east-1]
  clients: [us-east-1, eu-west-1, ap-northeast-1, sa-east-1]
  bandwidth: 100 Mbit/s
clients: {count: 4, lanes: 200, payload: 200 B, load: {pattern: poisson, rate: $rate}}
parameters: {timeout: 600 ms, retry: 3 s, keys: 100}
costs: {work.sign: 30 us, work.verify: 80 us, work.execute: 1 ms}
stores:
  wal: {delay: 2 ms}
properties: [Agreement]
warmup: 2 s
duration: 8 s

let: {rate: 5/s}
sweep:
  rate: [5/s, 20/s, 40/s]
