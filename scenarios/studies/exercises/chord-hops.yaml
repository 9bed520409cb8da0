# Shows: the mean path of a lookup in Chord grows by one hop when the number of peers grows four times: it is half of
#   log2 N, so 2, 3, 4 and 5 hops for 16, 64, 256 and 1,024 peers.
# Look at: the rows "complete". Then at "just joined", and at the share of correct lookups.
# Common mistakes:
# - The last contact, with the peer that has the key, counts as a hop. This adds one.
# - Lookups begin right after the joins. The paths look better than they should, because most of them end at a wrong
#   peer.
# - The result is compared with log2 N. That is the bound for almost all lookups, and not the mean.
study: How many hops does a lookup in Chord take?
scenario: ../../papers/chord-path-length.yaml
set:
  duration: 3m10s
  workload: { lookup: { rate: 20/s, from: 2m, until: 3m, keys: uniform } }
vary:
  nodes: { from: 16, to: 1024, times: 4 }
  ring:
    complete: { config.start: ideal }
    just joined: { config.start: staggered, config.joinEvery: 100ms, config.maintenance: 'on' }
repeat: 5
measure: [path length mean, path length p99, lookups correct]
plot: { scale: { x: log } }
