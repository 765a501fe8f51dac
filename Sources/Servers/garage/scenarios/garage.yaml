name: garage
about: Three Garage servers, each with a copy of everything. There are no faults; hunt adds them.
system: garage
duration: 3 s
roles:
  garage:
    count: 3
    args: [server]
    files:
      /etc/garage.toml: |
        metadata_dir = "/node/meta"
        data_dir = "/node/data"
        db_engine = "lmdb"
        replication_factor = 3
        rpc_bind_addr = "{address}:3901"
        rpc_public_addr = "{address}:3901"
        rpc_secret = "0000000000000000000000000000000000000000000000000000000000000001"
        [s3_api]
        s3_region = "garage"
        api_bind_addr = "{address}:3900"
        [admin]
        api_bind_addr = "{address}:3903"
        admin_token = "test"
    facts: {ready: Admin API server listening}
  app: {client: true, after: ready}
assumes: {replicas: {dead: 0}}   # The client needs all three to form the cluster.
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  files: {delay: {uniform: [100 us, 1 ms]}}
formulas:
  Progress: "forall n: G (asked(number: n) -> F served(number: n))"
