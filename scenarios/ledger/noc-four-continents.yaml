name: noc-four-continents
about: >-
  Four replicas and four clients on four continents, with the leader in Oregon. The expected values were measured
  on a real deployment of BFT-SMaRt (Berger, Toumia and Reiser, arXiv 2208.14745). The simulator knows only the
  round trips between the regions.
system: nocturne
n: 4
regions:
  replicas: [us-west-2, eu-west-1, sa-east-1, ap-southeast-2]
  clients: [us-west-2, eu-west-1, sa-east-1, ap-southeast-2]
clients: {count: 4, load: {rate: 1/s, commands: 51}}
warmup: 1 s
# As in that deployment: nothing waits for a disk, and clients send to all replicas.
stores: {wal: {delay: 0 ms}, ledger: {delay: 0 ms}}
parameters: {askAll: true}

# Each tolerance is 1 %.
expect:
  throughput: 4/s +- 0.04/s
  consensus.mean: 237.142 ms +- 2.371 ms
  us-west-2.mean: 353.938 ms +- 3.539 ms
  eu-west-1.mean: 415.892 ms +- 4.158 ms
  sa-east-1.mean: 414.534 ms +- 4.145 ms
  ap-southeast-2.mean: 437.612 ms +- 4.376 ms
