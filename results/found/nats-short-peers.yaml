name: nats-short-peers
about: NATS 2.9.10 panics at its restart, because a power loss has cut the file peers.idx.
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
crashes: [{node: replica 2, at: 8007.585 ms, restart: 8007.735 ms}]
duration: 25 s
seeds: 5
properties: [NoPanic]
requireCoverage: false
bug:
  property: NoPanic
  panic: "runtime error slice bounds out of range in server.decodePeerState (+16) < server.readPeerState (+5) < server.(*jetStream).setupMetaGroup (+26)"
  needs: [a restart]
  known: false
