name: store
system: store
duration: 2 s
roles:
  app: {client: true, count: 2, after: ready}
  store:
    args: ["/etc/store/{index}.conf"]
    environment: {SYNC: "yes", LD_PRELOAD: "{host}.so", GOMAXPROCS: 4}
    files: {/etc/store/0.conf: "{address}:80"}
    facts: {ready: "listening on port {port}."}
links: {default: {delay: {uniform: [1 ms, 3 ms]}}}
stores: {files: {delay: 1 ms}}
parameters: {retry: 200 ms, retryLimit: 200 ms}
clients:
  mix: {read: 2, write: 1}
  load: {model: closed, think: 50 ms, commands: 10}
formulas:
  Ready: "F ready(node: 0, port: 80)"
  Answers: "forall r: G (invoked(request: r) -> F answered(request: r))"
