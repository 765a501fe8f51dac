name: broken
system: ledger
duration: soon
gst: 25
links:
  a: {delay: 1.5 us}
  b: {delay: 3 fortnights}
  c: {delay: 9999999 d}
  d: {delay: -1 ms}
  e: {delay: 1ex ms}
  f: {delay: .x ms}
