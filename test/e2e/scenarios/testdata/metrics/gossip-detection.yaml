# All peers detect a crash, so that the longest detection ends.
system: gossip
variant: hardened
duration: 30s
nodes: 3
config: { t1: 2s, t2: 1s, suspicion: 8s }
faults: { at: 10s, crash: n1 }
