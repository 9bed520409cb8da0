# Shows: snapshot complete fails: it does not hold
# Found: in snapshot.yaml. Shrunk from 20 faults and 394 operations to 1 fault and 2 operations.
# Expect: it fails.
# Run: version 0.22.0, seed 1, fingerprint 9d9b707138bb489d.
system: snapshot
seed: 1
duration: 20s
nodes: 3
faults:
  - { at: 0s, isolate: { nodes: bank-1, for: 20s } }
script:
  - { at: 0s, pay: { node: bank-2 } }
  - { at: 0s, snapshot: { node: bank-0 } }
expect:
  - { snapshot complete: eventually by 10s }
# Counterexample:
#     0us  isolate bank-1 for 20s
#     0us  client → bank-2: pay
#            bank-2: balance 100 → 90
#            bank-2 → client: done
#            code: onOperation at snapshot.ts:49; sends payment at snapshot.ts:50
#     0us  client → bank-0: snapshot
#            bank-0: recorded null → 100; waitsFor [] → [1, 2]
#            bank-0 → client: done
#            code: record at snapshot.ts:41 (from onOperation, line 48); sends marker at snapshot.ts:40 (from line 48)
#     0us  bank-0 → bank-1: marker, not acknowledged: the connection stalls
#    50ms  bank-0 → bank-2: marker
#            bank-2: recorded null → 90; waitsFor [] → [1]
#            code: record at snapshot.ts:41 (from onDatagram, line 55); sends marker at snapshot.ts:40 (from line 55)
#   100ms  bank-2 → bank-0: marker
#            bank-0: waitsFor [1, 2] → [1]
#            code: onDatagram at snapshot.ts:56; the message was sent at snapshot.ts:40 (from line 55)
#     10s  snapshot complete: it does not hold
