name: mtr-algebra
about: >-
  Theorem 2.1 of the FLATNET paper says that intents form a ring. They do not, whichever timestamp a composition gets.
  Each law is tried on all intents with the effects x, y, z and the timestamps 1 to 3. x@1 has the effect x from time 1 on.
system: intent-algebra

let: {associates: violated, associatesInOrder: violated}
expect:
  NullAbsorbs: violated
  SumAssociates: holds
  SumCommutes: holds
  NullIsNeutral: holds
  SumHasInverses: violated
  Associates: $associates
  HasUnit: violated
  LeftDistributes: violated
  RightDistributes: holds
  AssociatesInOrder: $associatesInOrder
  NeverCommutes: violated
  StateIsSum: violated
  M11: holds

# The flaws in the signatures and the reconstruction of the paper's code are cases of mtr-mutants.

# Every step is exhaustive, so `check` expects the same. A state count makes it go on after a violation.
check:
  expect:
    {distinct: 14, NullAbsorbs: violated, SumAssociates: holds, SumCommutes: holds, NullIsNeutral: holds,
     SumHasInverses: violated, Associates: $associates, HasUnit: violated, LeftDistributes: violated,
     RightDistributes: holds, AssociatesInOrder: $associatesInOrder, NeverCommutes: violated, StateIsSum: violated,
     M11: holds}

# (a∘b)∘c turns from a to b at b's timestamp. a∘(b∘c) leaves a at the timestamp of b∘c.
# They agree if that is the earlier of b's and c's. Of the 27 orders, c is earlier in 9, and b in 9.
cases:
  - name: min
    set: {parameters.timestamp: min, associates: holds, associatesInOrder: holds}
    expect: {counters.orders: 27, counters.non-associative-orders: 0}
    paper:
      counters.non-associative-orders:
        {says: 0, source: FLATNET Theorem 2.1, mark: chosen, why: we chose the one timestamp with which it is true}
  - name: left
    set: {parameters.timestamp: left, associatesInOrder: holds}
    expect: {counters.orders: 27, counters.non-associative-orders: 9}
    paper:
      counters.non-associative-orders:
        {says: 0, source: FLATNET Theorem 2.1, mark: contradicted, why: it fails if c is earlier than b}
  - name: right
    set: {parameters.timestamp: right}
    expect: {counters.orders: 27, counters.non-associative-orders: 9}
    paper:
      counters.non-associative-orders:
        {says: 0, source: FLATNET Theorem 2.1, mark: contradicted, why: it fails if b is earlier than c}
  - name: max
    set: {parameters.timestamp: max}
    expect: {counters.orders: 27, counters.non-associative-orders: 18}
    paper:
      counters.non-associative-orders:
        {says: 0, source: FLATNET Theorem 2.1, mark: contradicted, why: it fails unless b and c have one timestamp}

  # The paper's code sorts by timestamp alone, so two nodes order x@1 and y@1 as they arrive.
  - name: ordersByTimeOnly
    set: {mutant: ordersByTimeOnly, properties: [M11], expect: {M11: violated}, check.expect: {M11: violated}}
  - name: keepsDuplicates
    set: {mutant: keepsDuplicates, properties: [M11], expect: {M11: violated}, check.expect: {M11: violated}}
