name: nats
about: Three NATS servers with one JetStream stream. There are no faults; hunt adds them.
system: nats
duration: 25 s
roles:
  nats:
    count: 3
    args: [--config, /etc/nats.conf]
    files:
      /etc/nats.conf: |
        server_name: {host}
        jetstream { store_dir: /node/data }
        cluster {
          name: test
          port: 6222
          routes: ["nats://nats0:6222", "nats://nats1:6222", "nats://nats2:6222"]
        }
    facts:
      ready: JetStream cluster metadata leader
      elected: new stream leader
  app: {client: true, after: ready}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  files: {delay: {uniform: [100 us, 2 ms]}}
