name: noc-read-56
about: >-
  The paper's read path: a round trip of 50 ms, 1 ms in the cache and 5 ms in the view. The paper calls the sum of
  56 ms "cached". It is the cost of a cache miss; a hit takes 51 ms. Both trust a single replica.
system: nocturne
n: 1
f: 0

clients:
  count: 1
  load: {rate: 1/s, commands: 20}
links:
  clients-to-replicas: {from: clients, to: replicas, delay: 25 ms}
  replicas-to-clients: {from: replicas, to: clients, delay: 25 ms}
stores:
  wal: {delay: 0 ms}
  ledger: {delay: 100 ms}
  views: {delay: 2 ms}
costs: {work.cache: 1 ms, work.view: 5 ms}
# Every command changes the same counter, and so invalidates its cached row.
parameters: {reads: 1, keys: 1}
duration: 30 s

cases:
  - name: miss
    expect: {read.count: at least 20, read.min: 56 ms, read.max: 56 ms, final.max: 150 ms}
    paper:
      read.min: {says: 56 ms, source: Nocturne 11.1, mark: chosen, why: the three delays are the paper's own}
  # Of four reads after each write, the first misses: (56 + 3 × 51) / 4 = 52.25 ms.
  - name: hit
    set: {parameters.reads: 4}
    expect: {read.count: at least 80, read.min: 51 ms, read.mean: 52.25 ms, read.max: 56 ms, final.max: 150 ms}
    paper:
      read.min: {says: 56 ms, source: Nocturne 11.1, mark: contradicted, why: a cached read does not go to the view}
  # The first client's query takes the core from 175 ms to 181 ms. The second client's command arrives at 177 ms, and waits.
  - name: shared-core
    set:
      clients:
        groups:
          first: {load: {rate: 1/s, commands: 10}}
          second: {load: {rate: 1/s, commands: 10, start: 152 ms}}
    expect: {final.min: 150 ms, final.max: 154 ms}
  # A quorum read waits for the second of four answers. Each link adds up to 5 ms.
  - name: quorum
    set:
      n: 4
      f: 1
      parameters.trust: quorum
      links.clients-to-replicas.delay: {uniform: [25 ms, 30 ms]}
      links.replicas-to-clients.delay: {uniform: [25 ms, 30 ms]}
    expect: {read.count: at least 20, read.min: at least 56.001 ms, read.max: at most 66 ms, TrueAnswer: holds}
  # A proof comes from one replica, and bypasses the cache.
  - name: proof
    set: {n: 4, f: 1, parameters.trust: proof}
    expect: {read.count: at least 20, read.min: 55 ms, read.max: 55 ms, TrueAnswer: holds}

expect:
  RYFW: holds
  NoSilentDrop: holds
  ReadsComplete: holds
  completed: 20
