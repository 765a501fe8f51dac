# The claims and flaws of the paper "RTAIOS MTOR", in our words. Sources/Guides/ShippedSystems.md explains the fields.
paper: RTAIOS MTOR

claims:
  RTA-001:
    section: abstract
    claim: Costs fall by 45 %.
    flaws: [FR-01]
    editorial: The paper's own table goes from $0.49 to $0.11, which is 77.6 %.
  RTA-002:
    section: abstract
    claim: GPUs are used 3.2 times as much.
    flaws: [FR-01]
    nearest: The paper gives no baseline. With 22 % as ours, and 3.2 times the load, the market keeps up.
    repaired:
      predicted: holds
      run rta-market pooled: counters.busy-ms/capacity-ms
  RTA-003:
    section: "6.1"
    claim: GPUs are used 143 % more than by a single owner.
    flaws: [FR-01]
    editorial: That is 2.43 times as much, and the abstract says 3.2. The paper gives neither baseline.
  RTA-004:
    section: abstract
    claim: "95 % of the requests take less than 100 ms."
    flaws: [FR-02]
    headline: "95 % of GPU tasks within 100 ms"
    nearest: Measured round trips between 14 regions and one router, with no GPU time. The figure appears only if we put it in as a link's delay.
    repaired:
      predicted: refuted
      run rta-latency measured: reply.p95
  RTA-005:
    section: "4.2"
    claim: A TFlop costs $0.11 against $0.49, which is 4.5 times less.
    untestable: The ratio is right. Both amounts are inputs that no simulation can confirm, and the unit of time is missing.
  RTA-006:
    section: "4.2"
    claim: The 99th percentile of the latency is 127 ms.
    flaws: [FR-02]
    nearest: Measured round trips between 14 regions and one router, with no GPU time. The figure appears only if we put it in as a link's delay.
    repaired:
      predicted: refuted
      run rta-latency measured: reply.p99
  RTA-007:
    section: "4.2"
    claim: Recovery from a fault takes 820 ms.
    flaws: [FR-05, FR-06]
    nearest: The paper gives no timeouts, so we chose some that add up to 820 ms. A spare tunnel is open.
    note: Without a spare one, FLATNET's 3 s for a new tunnel come on top; see the case cold. The paper does not say which it has.
    repaired:
      predicted: holds
      run rta-failover-820 warm: recovery.mean
      spec MCRtaFailover_repaired: R4
  RTA-008:
    section: "4.2"
    claim: A kWh emits 0.72 kg of CO2 against 1.85 kg, which is 61 % less.
    flaws: [FR-01]
    untestable: The ratio is right, and both amounts are inputs. 1.85 kg is more than a coal plant emits.
  RTA-009:
    section: "4.3"
    claim: Latency is below 150 ms in 89 % of the populated regions.
    flaws: [FR-02]
    nearest: It must fit the 99th percentile of RTA-006. It does not if the other regions send 11 % of the requests.
    repaired:
      predicted: refuted
      run rta-latency satellites: reply.p99
  RTA-010:
    section: "4.1"
    claim: The system was tested with 1,024 GPUs in 14 regions for 45 days.
    untestable: It is a report of a past event, without data. The scenario rta-latency has the same sizes.
  RTA-011:
    section: "1.1"
    claim: "412 million GPUs are idle, and demand worth $14 billion is unmet."
    untestable: It is market data.
  RTA-012:
    section: "1.1"
    claim: A market for tokens discovers the price.
    flaws: [FR-07]
    headline: the GPU market finds its price
    note: The paper gives no rule. Ours converges if its gain is below a bound, and oscillates above it.
    repaired:
      predicted: holds
      run rta-market gain-70: gauges.price.last
      run rta-market call-market: gauges.price.last 500000
  RTA-013:
    section: "1.1"
    claim: Tasks are routed so that they survive faults.
    flaws: [FR-05]
    nearest: The paper gives no mechanism. With our leases, a task must end, and be paid once.
    note: Without leases, a slow worker and its replacement are both paid; see the case slow-published.
    repaired:
      predicted: holds
      spec MCRtaTask_repaired: [R2, R3]
      spec MCRtaTask_repaired_R5: R5
      run rta-failover-820 slow: [R2, R3]
  RTA-014:
    section: "1.2"
    claim: The tunnels need no trust.
    flaws: [FR-03, FR-04]
    nearest: The paper names libssh, but gives no handshake. We test one that authenticates nobody. Checked host keys would be our repair.
    note: As published, a relay reads each session and answers in a worker's name. In the repair it can still drop messages.
    published:
      predicted: refuted
      check rta-small handshake-published: R11
      check rta-small attestation-published: R7
    repaired:
      predicted: holds
      check rta-small relay: [R7, R11]
  RTA-015:
    section: "1.2"
    claim: A mix of proof of work and proof of stake verifies each GPU.
    flaws: [FR-03, FR-08]
    nearest: The paper gives no mechanism but fingerprints. One GPU must not attest two identities. The repair assumes that a remote GPU misses the deadline.
    published:
      predicted: refuted
      spec MCRtaAttest_published_OneGpuEach: OneGpuEach
    repaired:
      predicted: holds
      spec MCRtaAttest_repaired: OneGpuEach
      run rta-security one-gpu-for-five: counters.attestations 46
  RTA-016:
    section: "3.2"
    claim: "The system has four layers: tunnels, attestation, token exchange and routing."
    flaws: [FR-07]
    nearest: "The paper has only a caption. We test that the layers work together: tokens are conserved, and tasks go to attested workers."
    note: Without our escrow, tokens are not conserved; see rta-small, case escrow-published.
    repaired:
      predicted: holds
      spec MCRtaTask_repaired: [R1, R6]
      check rta-small leases: [R1, R6]
  RTA-017:
    section: "5.1"
    claim: Zero-knowledge proofs, homomorphic encryption and a blockchain protect each task.
    flaws: [FR-08]
    untestable: The paper names the techniques, and gives no protocol. Their cost would decide whether RTA-004 can hold.
  RTA-018:
    section: "5.2"
    claim: Kyber-1024 stops 99.9999 % of the attacks by a man in the middle.
    flaws: [FR-04]
    headline: Kyber stops a man in the middle
    nearest: The paper gives no handshake. We test a key exchange alone, which is all that its table names.
    note: A key exchange does not authenticate. The relay reads every session until the handshake is signed. The published run has only that relay. The repaired run has a second, correct one, without which no task completes.
    published:
      predicted: refuted
      run rta-security man-in-the-middle-published: [counters.exposed/sessions, R11]
      spec MCRtaAttest_published_R11: R11
    repaired:
      predicted: holds
      run rta-security man-in-the-middle: R11
      spec MCRtaAttest_repaired: R11
  RTA-019:
    section: "5.2"
    claim: Hardware fingerprints stop 100 % of the spoofing of nodes.
    flaws: [FR-03]
    nearest: The paper gives no protocol. We test a fixed fingerprint that a relay can see.
    note: A relay sees a fingerprint, and can repeat it. The repair signs results; it catches a worker that cheats only with some probability.
    published:
      predicted: refuted
      run rta-security replayed-fingerprint-published: [counters.wrong-results, R7]
      spec MCRtaAttest_published_R7: R7
    repaired:
      predicted: holds
      run rta-security replayed-signature: R7
      spec MCRtaAttest_repaired: R7
  RTA-020:
    section: "5.2"
    claim: SGX enclaves stop 98.7 % of the leaks of data.
    flaws: [FR-08]
    untestable: The paper gives no attack and no method of measuring. SGX does not protect a GPU's memory.
  RTA-021:
    section: "5.2"
    claim: Rotating the tunnels stops 94.2 % of the floods.
    nearest: The share of heartbeats that get through. We chose the times of rotation, discovery and restart that give this figure.
    repaired:
      predicted: holds
      run rta-security flood: counters.beats-heard/beats-due
  RTA-022:
    section: "6.1"
    claim: GPUs worth $4,200 served 2.8 million users.
    untestable: The paper gives no load. With three GPUs and one request a day from each user, a request may take about 90 ms of GPU time.
  RTA-023:
    section: "6.2"
    claim: The system saves 28,000 t of CO2 a year.
    flaws: [FR-01]
    editorial: At the paper's saving for a kWh, 1,024 GPUs of 450 W save at most 4,561 t.
  RTA-024:
    section: "6.1, 6.2"
    claim: Electronic waste falls by 63 %, and 412 people have become operators.
    untestable: It is about the world outside the system, and the paper gives no data.
  RTA-025:
    section: "7"
    claim: Jitter lowers the quality of service by 5.7 % in regions with satellite links.
    untestable: The paper does not define the quality of service.
  RTA-026:
    section: "8"
    claim: Tunnels over light will have a latency of 10 µs.
    untestable: It is future work. Light travels 3 km in that time.
  RTA-027:
    section: abstract
    claim: The architecture is stateless, and its security is fit for enterprises.
    untestable: Neither term is defined. Balances and leases are state.
  RTA-028:
    section: "1.2"
    claim: The paper presents three innovations, and quantitative simulations.
    editorial: Our copy lists two innovations, and describes no simulation. Sections 2 and 3.1 are missing.

flaws:
  FR-01:
    section: abstract, 4.2, 6
    problem: The figures disagree. Costs fall by 45 % and by 77.6 %, and use rises 3.2 times and 2.43 times. 1,024 GPUs cannot save 28,000 t of CO2.
    repair: None. Reports mark such figures as inputs, or as contradicted.
  FR-02:
    section: "4.2, 4.3"
    problem: If 11 % of the regions are above 150 ms, a 99th percentile of 127 ms needs them to send less than 1 % of the requests.
    repair: State each region's share of the load, and report latency for each region too.
  FR-03:
    section: "1.2, 5.2"
    problem: A fingerprint can be recorded and repeated. One GPU can answer for many identities, or pass a challenge to another GPU.
    repair: Register keys, and send fresh challenges with a deadline to all workers at once. Audit a random share of the results. No method reaches 100 %.
  FR-04:
    section: "5.2"
    problem: A key exchange does not authenticate. A relay runs one with each side, and reads everything.
    repair: Sign the handshake with registered keys.
  FR-05:
    section: "1.1, 4.2"
    problem: After a failover, a worker that was only slow finishes too. Both workers are paid.
    repair: Number the leases of each task, and pay only the holder of the current one.
  FR-06:
    section: "4.2; FLATNET A.2"
    problem: Recovery is to take 820 ms, but a tunnel takes 3 s to start.
    repair: Keep a spare tunnel open.
  FR-07:
    section: "1.1, 3.2"
    problem: Nothing says that tokens are conserved, that balances stay positive, or what the price is without supply.
    repair: Use whole tokens and an escrow. Keep the price between a floor and a ceiling.
  FR-08:
    section: "1.2, 5.1, 5.2"
    problem: Proof of work, proof of stake, zero-knowledge proofs, homomorphic encryption and SGX are named without a mechanism.
    repair: None. The simulation treats a proof as a step with an assumed cost, and reports no result about these techniques.
