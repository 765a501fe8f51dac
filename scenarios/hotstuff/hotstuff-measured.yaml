name: hotstuff-measured
about: >-
  HotStuff beside its authors' measurements on EC2: one data centre with 10 ms added to the replicas' links, and one with
  requests and replies of 1 KiB. One set of costs serves all cases. For another size, add `--case delay-4 --set n=64 --set paper=off`.
system: hotstuff

# Given: a stable leader, blocks of 400 requests, the delays and the payloads (Yin et al., PODC 2019, section 8).
# The measured values are those that Berger, Toumia and Reiser quote (arXiv 2208.14745).
#
# Fitted:
# - verify, 33 µs: from the growth of latency between 4 and 128 replicas. A view verifies two quorums in a row.
#   It is less than a real secp256k1 verification, because one core here stands for a pool of threads.
# - bandwidth, 8.2 Gbit/s of payload on a card of 10 Gbit/s: from the throughput with 1 KiB. Two client machines send
#   each request to 32 replicas, so 2 x 8.2 Gbit/s / (32 x 1,039 B) = 61,700 requests/s.
# - outstanding requests, 1,600 and 2,400: throughput times latency, by Little's law.
#
# Assumed, since these rows bound only their sum: sign, work.request, work.execute, and 0.1 ms for a link without added delay.
# They matter most with 1 KiB and fewer than 16 replicas, where no row here checks them.
costs:
  verify.vote: 33 us
  verify.block: 33 us
  sign.vote: 33 us
  sign.block: 33 us
  work.request: 1 us
  work.execute: 0.5 us
bandwidth:
  default: {in: 8.2 Gbit/s, out: 8.2 Gbit/s}
parameters: {tenure: 1000000, batch: 400, timeout: 5 s, batchWait: 1 s, retry: 5 s, signRequests: false, congestionControl: false}
crypto: ideal
properties: [Agreement]
limits: {events: 100M}

# With 1 KiB and more than 32 replicas, a request takes longer: also set `warmup=400 ms` and `duration=600 ms`.

# A view is one round trip, and a request takes four views.
clients: {count: 4, lanes: 400, payload: 0 B, load: {model: closed, outstanding: 400}}
links:
  default: {delay: 100 us, fifo: true}
  added: {from: replicas, delay: 10.1 ms}
# Requests complete in blocks of 400, so the throughput of one second is exact only to 3 %.
warmup: 200 ms
duration: 1200 ms

cases:
  - name: delay-4
    set: {n: 4}
    paper:
      reply.mean: {says: 84.178 ms +- 4.2 ms, source: HotStuff 8.3, mark: chosen, why: the added delay is most of it}
      throughput: {says: 19174/s +- 958/s, source: HotStuff 8.3, mark: chosen, why: the load is fitted}
  - name: delay-128
    set: {n: 128}
    paper:
      reply.mean: {says: 106.037 ms +- 5.3 ms, source: HotStuff 8.3, mark: chosen, why: the cost of verifying is fitted}
      throughput: {says: 15114/s +- 755/s, source: HotStuff 8.3, mark: chosen, why: the load is fitted}
  - name: large-payload
    set:
      n: 32
      clients: {count: 2, lanes: 1200, payload: 1024 B, load: {model: closed, outstanding: 1200}}
      parameters.replyBytes: 1024
      links: {default: {delay: 1 ms, fifo: true}}
      warmup: 100 ms
      duration: 180 ms
    paper:
      reply.mean: {says: 39.284 ms +- 1.96 ms, source: HotStuff 8.3, mark: chosen, why: the load is fitted}
      throughput: {says: 61385/s +- 3069/s, source: HotStuff 8.3, mark: chosen, why: the bandwidth is fitted}
