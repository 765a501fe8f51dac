name: hotstuff-faults
about: >-
  HotStuff orders 60 requests despite a lost leader, an unstable network, restarts and a Byzantine replica. The last cases
  show that Validity, AtMostOnce and Progress can fail.
system: hotstuff
n: 4
parameters: {timeout: 200 ms, timeoutLimit: 2 s, batchWait: 50 ms, values: 2, retryLimit: 1 s}
clients: {count: 2, lanes: 2, load: {model: closed, outstanding: 2, commands: 30}}
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  wal: {delay: 2 ms}
duration: 15 s
seeds: 1..10
let:
  lostLeader: [{node: replica 0, at: 100 ms}]
  correct: {Agreement: holds, Validity: holds, AtMostOnce: holds, Progress: holds, completed: 60}
  silent: [{nodes: replica 0, behaviours: [silent]}]
  # Replica 0 goes on alone, while the others are down.
  longOutage: [{node: replica 3, at: 100 ms}, {node: replicas 1..2, at: 200 ms, restart: 30 s}]
  halves: [{sides: [client 0, replicas 2..3]}, {sides: [client 1, replicas 0..1]}]
  takeOver: [{round: 2..4, leader: replica 1}]
  # A proposal for view 1 with request 999 (03e7), which no client sends.
  invented: "00000000010000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000100000000000003e7000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000"
  invent:
    - {say: {type: PROPOSE, from: replica 0, to: replica 1, message: $invented}}
    - {say: {type: PROPOSE, from: replica 0, to: replica 2, message: $invented}}
    - {say: {type: PROPOSE, from: replica 0, to: replica 3, message: $invented}}
    - {then: run}

cases:
  - {name: lost-leader, set: {crashes: $lostLeader}, expect: $correct}
  - name: after-gst
    set:
      links.default: {delay: {uniform: [1 ms, 300 ms]}, loss: 30 %, duplicate: 10 %}
      partitions: [{from: 1 s, until: 4 s, sides: [[replica 1], [replica 0, replicas 2..3]]}]
      byzantine: [{nodes: replica 3, behaviours: [silent]}]
      gst: 4 s
      delta: 10 ms
    expect: $correct
  - {name: all-restart, set: {crashes: [{node: replicas, at: 500 ms, restart: 700 ms}]}, expect: $correct}
  - name: byzantine
    set: {byzantine: [{nodes: replica 0, behaviours: [equivocate, mutate, replay]}]}
    expect: $correct
  - {name: long-outage, set: {crashes: $longOutage, duration: 60 s}, expect: $correct}
  - {name: half-connected, set: {partitions: $halves, duration: 30 s}, expect: $correct}
  # The clients repeat their requests before these commit, so two blocks have the same request.
  - {name: early-retries, set: {parameters.retry: 100 ms}, expect: $correct}
  - {name: invented-request, set: {byzantine: $silent, rounds: $takeOver, schedule: $invent}, expect: $correct}

  # With a new leader in each view, three replicas never have four good views in a row.
  - {name: tenure-1, set: {parameters.tenure: 1, crashes: $lostLeader, properties: [Progress]}, expect: {Progress: presumably-violated}}
  - {name: neverTimesOut, set: {mutant: neverTimesOut, crashes: $lostLeader}, expect: {Progress: presumably-violated}}
  - {name: runsAhead, set: {mutant: runsAhead, crashes: $longOutage, duration: 60 s}, expect: {Progress: presumably-violated}}
  - {name: neverFetchesRequests, set: {mutant: neverFetchesRequests, partitions: $halves}, expect: {Progress: presumably-violated}}
  - {name: executesTwice, set: {mutant: executesTwice, parameters.retry: 100 ms}, expect: {AtMostOnce: violated}}
  - name: skipsRequestCheck
    set: {mutant: skipsRequestCheck, byzantine: $silent, rounds: $takeOver, schedule: $invent, properties: [Validity]}
    expect: {Validity: violated}
