name: nats-stale-entry
about: In NATS 2.9.10, a deposed leader keeps a write that was never committed, in place of an acknowledged one.
system: nats
n: 3
roles:
  nats:
    count: 3
    args: ["--config", "/etc/nats.conf"]
    files:
      "/etc/nats.conf": "server_name: {host}\njetstream { store_dir: /node/data }\ncluster {\n  name: test\n  port: 6222\n  routes: [\"nats://nats0:6222\", \"nats://nats1:6222\", \"nats://nats2:6222\"]\n}\n"
    facts: {ready: JetStream cluster metadata leader, elected: new stream leader}
  app: {client: true, after: ready}
links: {default: {delay: {uniform: [1 ms, 5 ms]}}}
stores: {files: {delay: {uniform: [100 us, 2 ms]}}}
triggers:
  - {fact: elected, fault: isolate, from: replicas, delay: 200.496 ms, for: 8.712 s}
  - {fact: elected, nth: 2, fault: isolate, from: replicas, delay: 4580.483 ms}
duration: 25 s
seeds: 2288933491866158
properties: [ReadsAgree]
requireCoverage: false
bug: {property: ReadsAgree, needs: [a lost or late message], known: false}
