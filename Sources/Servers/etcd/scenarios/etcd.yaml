name: etcd
about: Three etcd servers, and their client library. There are no faults; hunt adds them.
system: etcd
duration: 5 s
roles:
  etcd:
    count: 3
    args:
      - --name={host}
      - --data-dir=data
      - --election-timeout=500
      - --snapshot-count=10
      - --listen-peer-urls=http://0.0.0.0:2380
      - --initial-advertise-peer-urls=http://{host}:2380
      - --listen-client-urls=http://{address}:2379,http://127.0.0.1:2379
      - --advertise-client-urls=http://{host}:2379
    environment:
      ETCD_INITIAL_CLUSTER: etcd0=http://etcd0:2380,etcd1=http://etcd1:2380,etcd2=http://etcd2:2380
    facts:
      elected: became leader at term {term}
      ready: ready to serve client requests
  app: {client: true, after: ready}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  files: {delay: {uniform: [100 us, 2 ms]}}
parameters: {keys: 1, retry: 1 s, retryLimit: 1 s}
clients:
  lanes: 3
  mix: {read: 2, write: 1, cas: 1}
  load: {model: closed, outstanding: 3, think: 250 ms, commands: 30}
