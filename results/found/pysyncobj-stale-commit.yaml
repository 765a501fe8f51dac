# A run that 'nocturne hunt' found, before shrinking. It fails until the bug is fixed.

name: pysyncobj
system: pysyncobj
n: 3
parameters: {appendEntriesBatchSizeBytes: 755, logCompactionMinEntries: 7}
clients: {count: 3, load: {model: closed, think: 100 ms}}
links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
stores: {files: {delay: 100 us}}
partitions: [{from: 2250.228 ms, until: 5967.534 ms, sides: [[replica 0, replica 2], replica 1]}]
pauses: [{node: replicas, at: 950.107 ms, until: 2925.487 ms}]
duration: 6 s
limits: {events: 50000}
seeds: 247
crypto: ideal
formulas:
  ElectionSafety: "forall t: G (count r: elected(term: t, replica: r) <= 1)"
  NoLostCommand: "forall p: G (count r: applied(position: p, request: r) <= 1)"
properties: [NoLostCommand]
requireCoverage: false
# seal b394b33842de8c726e1068490a59326575f006c589974d77171d39098081855b
