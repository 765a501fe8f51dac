name: nats-lost-stream
about: NATS 2.9.10 loses a stream with an acknowledged write, when two of three servers lose power.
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
crashes: [{node: replicas, at: 1069.647 ms, restart: 1069.797 ms}]
duration: 25 s
seeds: 18
properties: [NoLostWrite]
requireCoverage: false
bug: {property: NoLostWrite, needs: [a restart], known: false}
