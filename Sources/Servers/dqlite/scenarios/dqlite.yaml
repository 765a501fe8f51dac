name: dqlite
about: Three servers of dqlite's own demo, and curl. There are no faults; hunt adds them.
system: server
duration: 5 s
roles:
  first:
    args: ["--api={address}:8001", "--db={address}:9001", --dir=/node]
  other:
    count: 2
    args: ["--api={address}:8001", "--db={address}:9001", --dir=/node, "--join=10.0.0.1:9001"]
  app:
    client: true
    args: [first0, other0, other1]
    facts: {asked: "writes {number}", served: "has read {number}"}
assumes: {replicas: {dead: 0}}   # The others need the first one to join.
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  files: {delay: {uniform: [100 us, 1 ms]}}
formulas:
  Progress: "forall n: G (asked(number: n) -> F served(number: n))"
