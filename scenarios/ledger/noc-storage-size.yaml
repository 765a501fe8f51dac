name: noc-storage-size
about: >-
  The bytes that a replica's ledger store holds, against the paper's 500 B an event and 5 MB for 10,000. An event takes
  162 B and its payload. A slot takes 235 B, mostly for three signatures. So 500 B holds for values of 319 B in full
  batches. No case compresses. These binary records do not reach the paper's 4:1, but its events are JSON.
  results/measurements.md has the measured ratios.
system: nocturne
n: 4
f: 1

let: {commands: 10000, outstanding: 256, value: 0 B}
clients: {lanes: 256, payload: $value, load: {model: closed, outstanding: $outstanding, commands: $commands}}
links:
  default: {delay: 1 ms}
# The first two slots hold one command each. Then the window is full, and batches fill.
parameters: {window: 2, checkpoint: 1, keys: 10, congestionControl: false}
duration: 120 s
crypto: ideal
properties: [Agreement, L1]

expect: {Agreement: holds, L1: holds, completed: $commands}

cases:
  # A put has a payload of 15 B and the value. 10,000 * (162 + 15 + 319) + 159 * 235.
  - name: paper
    set: {value: 319 B}
    expect: {stores.ledger.bytes: 4997365 B}
  # An addition has a payload of 19 B. 2,000 * (162 + 19) + 34 * 235, or 185 B an event.
  - name: smallest
    set: {commands: 2000}
    expect: {stores.ledger.bytes: 369990 B}
  # Without batching, each event has a certificate of its own. 200 * (162 + 19 + 235), or 416 B an event.
  - name: unbatched
    set: {commands: 200, outstanding: 1}
    expect: {stores.ledger.bytes: 83200 B}
  # The paper's value without batching: 200 * (162 + 15 + 319 + 235), or 731 B an event.
  - name: paper-unbatched
    set: {value: 319 B, commands: 200, outstanding: 1}
    expect: {stores.ledger.bytes: 146200 B}
