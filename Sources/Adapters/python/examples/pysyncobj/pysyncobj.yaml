name: pysyncobj
about: Three replicas of PySyncObj with its default settings, without faults. `hunt` adds the faults.
system: pysyncobj
n: 3
duration: 6 s
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
stores:
  files: {delay: 100 us}
clients:
  count: 3
  load: {model: closed, think: 100 ms}
formulas:
  ElectionSafety: "forall t: G (count r: elected(term: t, replica: r) <= 1)"
  NoLostCommand: "forall p: G (count r: applied(position: p, request: r) <= 1)"
