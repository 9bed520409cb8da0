# Shows: two neighbours crash at the same time, and the successor list repairs the ring. Compare
#   chord-adjacent-crash.yaml.
# Look at: peer 16 after one minute. Its successor 32 and the next peer, 48, are dead. Stabilization goes on to the
#   third entry of its list, 64. The peers 64 and 80 already have replicas of the files of the dead peers.
# Expect: an ideal ring within a minute, and no file lost. Here no download fails, not even during the repair.
title: Two neighbours crash, replicas help
system: chord
variant: paper
seed: 1
duration: 10m
config: { idBits: 8, ids: [0, 16, 32, 48, 64, 80, 96, 112, 128, 144, 160, 176, 192, 208, 224, 240], replicas: 3, files: { perPeer: 8 } }
network: { latency: { uniform: [10ms, 30ms] } }
workload:
  - download: { rate: 2/s, keys: uniform }
faults:
  - { at: 1m, crash: [32, 48] }
expect:
  - valid ring: always
  - ideal ring: stable within 1m of the last fault
  - keys in place: stable within 1m30s of the last fault
  - no stored key lost: always
  - successor staleness: { exactly: 0% }
  - downloads correct: { at least: 99.5% }
