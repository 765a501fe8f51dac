name: valkey
about: A Valkey cluster of three primaries and three replicas. There are no faults; hunt adds them.
system: valkey
duration: 8 s
roles:
  valkey:
    count: 6
    args: [/etc/valkey.conf]
    files:
      /etc/valkey.conf: |
        protected-mode no
        cluster-enabled yes
        cluster-node-timeout 1000
        appendonly yes
        appendfsync always
        repl-diskless-sync-delay 0
    facts:
      ready: Ready to accept connections
      promoted: Failover election won
  app: {client: true, after: ready}
assumes: {replicas: {dead: 0}}   # The client needs all six to form the cluster.
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  files: {delay: {uniform: [100 us, 1 ms]}}
parameters: {keys: 3, retry: 1 s, retryLimit: 1 s}
clients:
  lanes: 3
  mix: {read: 2, write: 1, cas: 1}
  load: {model: closed, outstanding: 3, think: 200 ms, commands: 60}
formulas:
  Progress: "forall n: G (asked(number: n) -> F served(number: n))"
