name: mtr-throughput-10k
about: >-
  The paper measures 10,000 intents a second, of 0.8 KB each, on browsers, Pi Zeros and AI workers (FLATNET 3.1, 4.1).
  Every node verifies and forwards every intent. So more nodes add no capacity, and a slow node falls behind.
system: flatnet
n: 16
f: 1
topology: {kind: regular, degree: 4}

# 16 origins, each every 1.6 ms, offer 10,000 intents a second. A PUSH has 160 B besides its parameters.
parameters: {intents: 150, every: 1.6 ms, payload: 640 B, cut: 10 ms, start: 0 ms, summary: 1 s}
links:
  default: {delay: 1 ms}
stores:
  log: {delay: 100 us}
  wal: {delay: 100 us}
  ledger: {delay: 100 us}
classes:
  ai-worker: {nodes: nodes, cores: 1, costs: {verify.int: 100 us, verify.c: 100 us}, bandwidth: {in: 1 Gbit/s, out: 1 Gbit/s}}
warmup: 40 ms
duration: 240 ms
crypto: ideal
properties: [M1, M2, M5, M6, M7, M9, M12]

cases:
  - name: ai-workers
  - name: browsers
    set:
      classes:
        browser: {nodes: nodes, cores: 1, costs: {verify.int: 128 us, verify.c: 128 us}, bandwidth: {in: 1 Gbit/s, out: 1 Gbit/s}}
  - name: pi-zeros
    set:
      classes:
        pi-zero: {nodes: nodes, cores: 1, costs: {verify.int: 3 ms, verify.c: 3 ms}, bandwidth: {in: 20 Mbit/s, out: 20 Mbit/s}}
