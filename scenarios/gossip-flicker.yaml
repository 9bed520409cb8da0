# Shows: design flaw 3, the flicker: the entry of the dead n3 expires at one peer, is learned again from another, and
#   expires again.
# Look at: who has the list of n3 from 3 min on: it goes and comes back. The log shows "expired" and "learned" in turn.
# Expect: as described, expired entries come back. With `--set variant=hardened` a death certificate (tombstone) blocks
#   them, the log says so, and the expectation fails.
title: A dead peer comes back
system: gossip
variant: described
seed: 1
nodes: 8
duration: 15m
# Forwarding and expiring are rare, so that some peers have expired n3 while others still forward it.
config: { strategy: described, t3: 10s, t4: 40s, expiry: 2m }
network: { latency: { exponential: 50ms } }
faults:
  - { at: 3m, crash: n3 }
expect:
  - version monotonic: always
  - no fabrication: always
  - no flicker: violated
  - flickers: { at least: 1 }
