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
  ai-worker: {nodes: nodes, costs: {verify.int: 100 us, verify.c: 100 us}, bandwidth: {in: 1 Gbit/s, out: 1 Gbit/s}}
warmup: 60 ms
duration: 240 ms
crypto: ideal
# The load lasts to the end, so only the safety properties apply.
properties: [M1, M2, M5, M6, M7, M9, M12]

paper:
  throughput: {says: 10000/s +- 500/s, source: FLATNET 4.1}

# A node verifies the 15 of 16 intents that are not its own.
cases:
  # The cores are busy for 94 % of the time, and for 3 % more with certificates.
  - name: ai-workers
    paper:
      throughput: {mark: chosen, why: "we offer this load, and chose 100 us for a signature so that one core just keeps up"}
    # The 16 nodes send 3 * 16 + 1 PUSHes of 800 B for each intent; the last intents are still on their way.
    expect: {counters.pushes/intents: 48.5 +- 0.5}
  # 1 s / 128 us * 16 / 15
  - name: browsers
    set:
      classes:
        browser: {nodes: nodes, costs: {verify.int: 128 us, verify.c: 128 us}, bandwidth: {in: 1 Gbit/s, out: 1 Gbit/s}}
    paper:
      throughput: {mark: contradicted, why: "at 128 us for a signature, one core verifies 7,812 a second"}
    expect: {throughput: at most 8333/s}
  # 20 Mbit/s / 800 B, even with free signatures and a single copy.
  - name: pi-zero-links
    set:
      classes:
        pi-zero: {nodes: nodes, bandwidth: {in: 20 Mbit/s, out: 20 Mbit/s}}
    paper:
      throughput: {mark: contradicted, why: "20 Mbit/s carry 3,125 intents of 0.8 KB a second"}
    expect: {throughput: at most 3125/s, M7: vacuous}
  # Faster workers and browsers keep up. The two Pi Zeros verify 333 intents a second, so little becomes stable at them: 14 / 16 remain.
  - name: mixed
    set:
      classes:
        ai-worker: {nodes: nodes 0..9, costs: {verify.int: 40 us, verify.c: 40 us}}
        browser: {nodes: nodes 10..13, costs: {verify.int: 80 us, verify.c: 80 us}}
        pi-zero:
          nodes: nodes 14..15
          costs: {verify.int: 3 ms, verify.c: 3 ms}
          bandwidth: {in: 20 Mbit/s, out: 20 Mbit/s}
    paper:
      throughput: {mark: contradicted, why: "a Pi Zero takes 3 ms for a signature, and falls behind for ever"}
    expect: {throughput: at most 8750/s}
