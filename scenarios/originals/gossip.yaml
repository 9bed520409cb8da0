# Shows: the original's three peers in a script of ours, with two design flaws fixed: a new file becomes known to all
#   peers, and a dead peer is forgotten.
# Look at: W does not know of song.mp3 at once, because X reads its folder every 30 s. With `--log` each peer logs what
#   it sends, and all that it knows.
# Expect: with every seed, all peers know of song.mp3 after a minute and a half. X and W forget Z five minutes after its
#   last version. `originals/gossip-as-it-was` is the same script with all flaws. There, they never forget Z.
title: A tour of the original, fixed
system: gossip
variant: described
traits: { ageTravels: true, deathCertificates: true } # they fix the zombie and the flicker
duration: 10m
pace: hops
participants:
  X: { files: [notes.txt, report.pdf] }
  W: { files: [notes.txt] }
  Z: { files: [photo.jpg] }
config: { t1: 30s, t2: 5s, t3: 5s, expiry: 5m }
network: { latency: 50ms }
script:
  - { at: 1m, whoIsThere: { node: W } }
  - { at: 1m10s, addFile: { node: X, file: song.mp3 } }
  - { at: 1m10s, whoHas: { node: W, file: song.mp3 } }
  - { at: 2m45s, whoHas: { node: [W, Z], file: song.mp3 } }
  - { at: 3m, crash: Z }
  - { at: 4m, whoHas: { node: X, file: photo.jpg } }
  - { at: 9m, whoHas: { node: X, file: photo.jpg } }
  - { at: 9m, whoIsThere: { node: X } }
expect:
  - all up to date: stable within 1m30s of 1m10s
  - no zombie: stable within 5m30s of 3m
  - dead entries: 0
