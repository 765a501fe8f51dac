name: noc-throughput-10k
about: >-
  The paper's target of 10,000 events a second, with its own costs: 128 us to verify, 64 us to sign, 100 ms to store.
  It does not follow from the design alone. It needs two cores, batches of 64, and many slots in flight.
system: nocturne
n: 4
f: 1

let: {rate: 10000/s, commands: 12000}
clients: {lanes: 4096, payload: 0 B, load: {rate: $rate, commands: $commands}}
links:
  default: {delay: 0 ms}
stores: {wal: {delay: 0 ms}, ledger: {delay: 100 ms}}
# A COMMIT also carries the cost of an ANCHOR. With 'verify.a', the one client would be the bottleneck.
costs:
  {verify.cmd: 128 us, verify.pp: 128 us, verify.p: 128 us, verify.c: 256 us, sign.pp: 64 us, sign.p: 64 us,
   sign.c: 64 us, sign.a: 64 us}
# Timeouts are long, because this is about queues and not about view changes.
parameters: {retry: 30 s, resend: 30 s, resendLimit: 30 s, requestTimeout: 30 s, congestionControl: false}
warmup: 600 ms
duration: 60 s
crypto: ideal
properties: [Agreement, L1]

expect: {Agreement: holds, L1: holds, censored: 0}
paper:
  throughput: {says: at least 10000/s, source: Nocturne 15.4}

cases:
  # A full slot costs a backup 64 * 128 us for its commands, and at least 960 us for votes: 6,993 events a second.
  - name: one-core
    expect: {throughput: at most 6993/s}
    paper: {throughput: {mark: contradicted, why: one core cannot verify that many signatures}}
  # Twice that rate is enough. The window holds 64 * 64 commands, or 410 ms of load, and no command waits longer.
  # Smaller batches fall short, because votes queue behind proposals: about 7,900/s with 32, and 6,400/s with 16.
  - name: two-cores
    set: {cores: 2}
    expect: {throughput: at least 9500/s, final.max: at most 410 ms}
    paper: {throughput: {mark: chosen, why: we offer this rate and chose cores and batches that keep up}}
  # One event at a time, as the paper describes its pipeline: each takes 100 ms in the store and 1 ms of CPU time.
  - name: sequential
    set: {cores: 2, rate: 20/s, commands: 100, parameters.batch: 1, parameters.window: 1, parameters.checkpoint: 1}
    expect: {throughput: 9.9/s +- 0.25/s}
    paper: {throughput: {mark: contradicted, why: each event waits 100 ms for the store}}
