name: noc-throughput
about: >-
  The offered load rises in steps until the cluster saturates. Each replica has one core, and a signature takes it
  2 ms to verify, as a BLS signature does. More replicas mean more votes to verify, so the knee comes earlier.
system: nocturne

let: {rate: 10/s}
sweep:
  n: [4, 7, 16, 64]
  rate: [50/s, 100/s, 200/s, 300/s, 500/s]

# Over 1,000 requests follow the warm-up at every rate, which is enough for a p99. All have time to finish.
clients: {lanes: 2000, payload: 0 B, load: {pattern: poisson, rate: $rate, commands: 2100}}
warmup: 2 s
duration: 120 s
links:
  default: {delay: 1 ms}
stores: {wal: {delay: 1 ms}, ledger: {delay: 2 ms}}
costs: {verify.cmd: 2 ms, verify.pp: 2 ms, verify.p: 2 ms, verify.c: 2 ms, verify.ck: 2 ms}
# A small window makes batches fill. Timeouts are long, because this is about queues and not about view changes.
parameters: {window: 2, checkpoint: 1, batch: 64, retry: 30 s, resend: 30 s, resendLimit: 30 s, requestTimeout: 30 s, congestionControl: false}
crypto: ideal
properties: [Agreement, L1]

expect: {Agreement: holds, L1: holds, censored: 0, final.count: at least 1000}
