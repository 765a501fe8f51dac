name: broken
system: ledger
let: {d: 25 ms}
expect:
  Agreement: refuted
  S1: {verdict: violated, step: 4}
  S2: [holds, maybe]
  visible.p50: 160 ms * 3 ms
  visible.p90: 160
  visible.p95: 160 ms + 3 * $e
  visible.p99: {value: 1.0005 ms, tolerance: -1 ms}
  visible.max: 1.0005 us
  final.p50: [1 ms]
  final.max: 1 ms +
  completed: at least ten
  throughput: 200
  slots: 10 / 2
