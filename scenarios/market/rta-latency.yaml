name: rta-latency
about: >-
  The paper's latencies, with 1,024 workers and no GPU time. They appear if we put them in as the delay of one link. With
  measured round trips between 14 regions they do not: a task crosses the distance to the router four times.
system: compute-market
crypto: ideal
parameters: {workers: 1024, relays: 14, service: 0 ms}
clients:
  groups:
    near: {count: 14, lanes: 64, load: {pattern: poisson, rate: 250/s, commands: 600, start: 1 s}}
duration: 6 s

cases:
  # A lognormal delay with this median and sigma has P95 = 100 ms and P99 = 127 ms. The tolerances are four standard errors.
  - name: chosen
    set:
      links.last-mile: {from: clients, to: routers, delay: {lognormal: {median: 56.16 ms, sigma: 0.3507}}}
      paper:
        reply.p95: {says: 100 ms +- 3.5 ms, source: RTAIOS abstract, mark: chosen, why: the delay's distribution is our input}
        reply.p99: {says: 127 ms +- 8 ms, source: RTAIOS 4.2, mark: chosen, why: the delay's distribution is our input}
    expect: {completed: 8400, reply.p95: 100 ms +- 3.5 ms, reply.p99: 127 ms +- 8 ms}

  # The paper also says that 11 % of the regions are above 150 ms. If those send 11 % of the requests, P99 is above 150 ms too.
  - name: satellites
    set:
      clients.groups.near.load.commands: 178
      clients.groups.satellite: {count: 2, lanes: 64, load: {pattern: poisson, rate: 100/s, commands: 154, start: 1 s}}
      links.last-mile: {from: clients, to: routers, delay: {lognormal: {median: 56.16 ms, sigma: 0.3507}}}
      links.satellite: {from: clients 14..15, to: routers, delay: {uniform: [150 ms, 300 ms]}}
      paper:
        reply.p99: {says: 127 ms +- 8 ms, source: RTAIOS 4.2 and 4.3, mark: contradicted, why: 11 % of the requests are above 150 ms}
    # The slowest 1 % are the slowest eleventh of the satellite requests: 300 ms - 150 ms / 11.
    expect: {completed: 2800, reply.p99: 286 ms +- 11 ms, satellite.min: at least 150 ms}

  # One client, one relay and 73 workers in each region. The table has no Poland and no Nigeria; Stockholm and Bahrain stand in.
  - name: measured
    set:
      let.world:
        [us-east-1, us-west-2, ca-central-1, sa-east-1, eu-west-2, eu-central-1, eu-north-1, me-south-1, af-south-1,
         me-central-1, ap-south-1, ap-southeast-1, ap-northeast-1, ap-southeast-2]
      regions: {routers: [us-east-1], relays: $world, workers: $world, clients: $world}
      clients.groups.near.load: {pattern: poisson, rate: 50/s, commands: 100, start: 1 s}
      paper:
        reply.p95: {says: at most 100 ms, source: RTAIOS abstract, mark: contradicted, why: measured round trips to one router}
        reply.p99: {says: 127 ms +- 8 ms, source: RTAIOS 4.2, mark: contradicted, why: measured round trips to one router}
        reply.p50: {says: below 150 ms, quote: "sub-150ms across 89% of populated regions", source: RTAIOS 4.3, mark: contradicted, why: 89 % of the regions would need it}
    expect: {completed: 1400, us-east-1.p50: below 50 ms, ap-southeast-2.p50: above 380 ms}
