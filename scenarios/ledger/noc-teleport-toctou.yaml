name: noc-teleport-toctou
about: >-
  Clients contend for the same objects. The paper's teleport checks the source and then writes the target, so it can
  copy a stale object or run twice (FN-08). Here a teleport is one ordered command that names the owner and the version.
  One of the rivals gets the event, and the others get receipts.
system: nocturne
n: 4
f: 1
crypto: ideal

clients:
  count: 2
  load: {rate: 2/s, commands: 10, together: true}
links:
  default: {delay: {uniform: [1 ms, 10 ms]}}
stores:
  ledger: {delay: 10 ms}
parameters: {objects: 2, virtualNodes: 3}
duration: 20 s

cases:
  # In each of ten rounds both clients send the same move. One wins.
  - name: rivals
    expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds, completed: 10, rejected: 10}
  # The second client starts when the object is back on its first node, at version 9. Only the version shows that its
  # teleport is stale. It then reads the object, and its other two teleports succeed.
  - name: learns-by-reading
    set:
      clients:
        groups:
          early: {count: 1, load: {rate: 5/s, commands: 9}}
          late: {count: 1, load: {model: closed, think: 500 ms, commands: 3}}
      partitions: [{from: 0 s, until: 3 s, sides: [replicas, client 1]}]
      parameters: {objects: 1, reads: 1, trust: quorum}
    expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds, RYFW: holds, completed: 11, rejected: 1}
  # Each domain has its own two objects.
  - name: two-domains
    set: {parameters.domains: 2, parameters.sessions: 2}
    expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds, I2: holds, completed: 10, rejected: 10}
  # Lost replies make the clients retry. Clients and replicas crash with teleports in flight, and a replica replays them.
  - name: crash-and-retry
    set:
      links.replies: {from: replicas, to: clients, loss: 30 %}
      crashes:
        - {node: client 0, at: 520 ms, restart: 700 ms}
        - {node: replicas 0..2, at: 1530 ms, restart: 1800 ms}
      byzantine: [{nodes: replica 3, behaviours: [replay]}]
    expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds, L1: holds}
  # For 'check': two rivals for one object, and the replica crashes at any moment.
  - name: any-crash
    set:
      n: 1
      f: 0
      clients.load: {model: closed, commands: 1}
      parameters.objects: 1
      check: {commands: 0, views: 1, timers: {retry: 1}, budgets: {crash: 1, restart: 1, duplicate: 0}, crashing: replica 0}
      check.clock: frozen
      check.heals: true
      check.expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds}
    expect: {I1: holds, Conservation: holds, NoDoubleTeleport: holds, completed: 1, rejected: 1}

  # The teleport is atomic here, but the state is no longer a function of the events.
  - name: published-alone
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {commands: 1}}
      links.default.delay: 5 ms
      stores.ledger.delay: 20 ms
      parameters: {teleporters: 1}
    expect: {I1: holds, NoDoubleTeleport: holds, TeleportLogged: holds, S4: violated, completed: 1}

  # The teleport reads at 20 ms and writes at 30 ms. An event changes the source at 25 ms.
  - name: published-stale
    set:
      variant: published
      n: 1
      f: 0
      links.default.delay: 5 ms
      stores.ledger.delay: 20 ms
      clients: {groups: {writer: {load: {commands: 1}}, teleporter: {load: {commands: 1, start: 15 ms}}}}
      parameters: {teleporters: 1, proof: 10 ms}
      properties: [I1]
      check: {commands: 2, timers: {teleport: 1}, expect: {I1: violated}}
    expect: {I1: violated}

  # Two teleports in opposite directions swap the values. No serial order does that.
  - name: published-swap
    set:
      variant: published
      n: 1
      f: 0
      links.default.delay: 5 ms
      stores.ledger.delay: 20 ms
      clients: {count: 2, load: {commands: 1, together: true}}
      parameters: {teleporters: 2}
      properties: [I1]
    expect: {I1: violated}

  # The target is written at 5.064 ms, and the proof would be durable 20 ms later.
  - name: published-crash
    set:
      variant: published
      n: 1
      f: 0
      clients: {count: 1, load: {commands: 1}}
      links.default.delay: 5 ms
      stores.ledger.delay: 20 ms
      parameters: {teleporters: 1}
      crashes: [{node: replica 0, at: 15 ms, restart: 100 ms}]
      properties: [TeleportLogged]
    expect: {TeleportLogged: presumably-violated}

  # The client retries before the answer comes, and a second gateway teleports too.
  - name: published-retry
    set:
      variant: published
      f: 0
      clients: {count: 1, load: {commands: 1}}
      links.default.delay: 5 ms
      stores.ledger.delay: 20 ms
      n: 2
      parameters: {teleporters: 1, retry: 20 ms}
      properties: [NoDoubleTeleport]
    expect: {NoDoubleTeleport: violated}
