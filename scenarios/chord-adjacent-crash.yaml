# Shows: two neighbours crash at the same time. Without stabilization the ring stays broken, and downloads fail forever.
# Look at: peer 16 after one minute. Its successor 32 and the next peer, 48, are dead. It pings its other fingers and
#   chooses the nearest live one: 80. But 64 is live too, and no peer points to it any more.
# Expect: the files of 32 and 48 are lost, because no other peer had them. The files of 64 still exist, but peers that
#   ask for them are told that there is no such file. With `--set variant=paper` (chord-adjacent-crash-paper.yaml)
#   stabilization leads 16 to 64, and the replicas save the files of 32 and 48.
title: Two neighbours crash together
system: chord
variant: described
seed: 1
duration: 10m
config: { idBits: 8, ids: [0, 16, 32, 48, 64, 80, 96, 112, 128, 144, 160, 176, 192, 208, 224, 240], replicas: 3, files: { perPeer: 8 } }
network: { latency: { uniform: [10ms, 30ms] } }
workload:
  - download: { rate: 2/s, keys: uniform }
faults:
  - { at: 1m, crash: [32, 48] }
expect:
  - ideal ring: permanently violated
  - no stored key lost: violated
  - successor staleness: { at least: 1% }
  - downloads lost: { at least: 5% }
  - downloads false negative: { at least: 3% }
