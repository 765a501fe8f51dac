name: rta-security
about: >-
  The threats of the paper's section 5.2. As published, a relay reads every session and answers in any worker's name, and a worker
  needs no GPU. Signatures and challenges stop that. Audits catch a cheat with the probability 1 - (1 - ρ)^m, never with certainty.
system: compute-market
crypto: ideal
parameters: {workers: 50}
clients: {count: 2, lanes: 8, load: {rate: 50/s, commands: 100, start: 500 ms}}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
duration: 4 s

cases:
  - name: man-in-the-middle-published
    set:
      variant: {handshake: published}
      parameters.relays: 1
      byzantine: [{nodes: relay 0, behaviours: [interceptHandshake]}]
      paper:
        counters.exposed/sessions: {says: at most 0.0001 %, quote: "99.9999% against MITM attacks", source: RTAIOS 5.2, mark: contradicted, why: a KEM does not authenticate}
    expect: {R11: violated, completed: 200, counters.exposed/sessions: 100 %}
  - name: man-in-the-middle
    set: {byzantine: [{nodes: relay 0, behaviours: [interceptHandshake]}]}
    expect: {R11: holds, completed: 200, counters.exposed: 0, faults.interceptHandshake.effective: at least 200}

  # A worker shows its own key under the name of another. The routers' certificate does not fit.
  - name: forged-lease
    set: {byzantine: [{nodes: worker 0, behaviours: [forgeLeases]}]}
    expect: {R11: holds, completed: 200, counters.exposed: 0, faults.forgeLeases.effective: above 0}

  - name: replayed-fingerprint-published
    set:
      variant: {attestation: published}
      byzantine: [{nodes: relay 0, behaviours: [impersonateWorkers]}]
      paper:
        counters.wrong-results: {says: 0, quote: "100% against node spoofing", source: RTAIOS 5.2, mark: contradicted, why: a relay sees the fingerprint and can repeat it}
    expect: {R7: violated, counters.wrong-results: 200}
  - name: replayed-signature
    set: {byzantine: [{nodes: relay 0, behaviours: [impersonateWorkers]}]}
    expect: {R7: holds, completed: 200, counters.wrong-results: 0, faults.impersonateWorkers.effective: at least 200}

  # Five identities without a GPU of their own. The run has one challenge, and the deadline is 500 ms.
  - name: proxy-published
    set: {variant: {attestation: published}, byzantine: [{nodes: workers 0..4, behaviours: [{kind: proxyProofs, by: 300 ms}]}]}
    # The published design asks for no proof, so there is none to pass on.
    expect: {counters.attestations: 50, faults.proxyProofs.injected: 0}
  - name: proxy
    set: {costs.work.proof: 300 ms, byzantine: [{nodes: workers 0..4, behaviours: [{kind: proxyProofs, by: 300 ms}]}]}
    expect: {R6: holds, counters.attestations: 45}
  - name: guessed-proofs
    set: {byzantine: [{nodes: workers 0..4, behaviours: [guessProofs]}]}
    expect: {R6: holds, counters.attestations: 45}
  - name: one-gpu-for-five
    set: {costs.work.proof: 300 ms, byzantine: [{nodes: workers 0..4, behaviours: [{kind: shareGPU, each: 300 ms}]}]}
    expect: {R6: holds, counters.attestations: 46}

  # With every result audited, each cheat is caught at its first task, and loses its stake.
  - name: five-cheats
    set: {parameters.audit: 100 %, byzantine: [{nodes: workers 0..4, behaviours: [{kind: forgeResults, audits: false}]}]}
    expect: {FairSlashing: holds, counters.workers-caught: 5, counters.wrong-results: 0, completed: 200}
  # A limit of the repair: two workers that agree on a wrong result outvote a correct one.
  - name: colluding-cheats
    set:
      parameters.audit: 100 %
      clients.load: {rate: 1/s, commands: 2, start: 500 ms}
      byzantine: [{nodes: workers 0..1, behaviours: [{kind: forgeResults, together: true}]}]
    expect: {FairSlashing: violated, counters.wrong-results: above 0}
  # Another limit: a client that sends no input holds a worker for all four leases, and pays nothing.
  - name: withheld-input
    set:
      parameters.lease: 500 ms
      clients.load: {rate: 1/s, commands: 1, start: 500 ms}
      byzantine: [{nodes: client 0, behaviours: [{kind: silent, to: relays}]}]
    expect: {R1: holds, R5: holds, counters.leases: 5, counters.payments: 1}

  # R12: a tunnel is down for o = 1.3 s, is found after D = 48.4 s, and is replaced after P = 50 s. (D - o) / P = 94.2 %.
  - name: flood
    set:
      parameters: {workers: 20, relays: 1, heartbeat: 200 ms, rotation: 50 s, tunnelStart: 1300 ms}
      clients: {load: {commands: 1}}
      byzantine: [{nodes: client 0, behaviours: [{kind: floodTunnels, discovery: 48400 ms}]}]
      duration: 100 s
      paper:
        counters.beats-heard/beats-due: {says: 94.2 % +- 0.4 %, source: RTAIOS 5.2, mark: chosen, why: "D, o and P are our inputs"}
    expect: {counters.beats-heard/beats-due: 94.2 % +- 0.4 %}
  - name: flood-without-rotation
    set:
      parameters: {workers: 20, relays: 1, heartbeat: 200 ms}
      clients: {load: {commands: 1}}
      byzantine: [{nodes: client 0, behaviours: [{kind: floodTunnels, discovery: 48400 ms}]}]
      duration: 100 s
    expect: {counters.beats-heard/beats-due: 48.4 % +- 0.4 %}
  # Two tunnels that rotate in turn are never down together.
  - name: flood-with-standby
    set:
      parameters: {workers: 20, relays: 2, heartbeat: 200 ms, rotation: 50 s, tunnelStart: 1300 ms}
      clients: {load: {commands: 1}}
      byzantine: [{nodes: client 0, behaviours: [{kind: floodTunnels, discovery: 48400 ms}]}]
      duration: 100 s
    expect: {counters.beats-heard/beats-due: at least 99.9 %, faults.floodTunnels.effective: above 80}
