# Shows: lists of files spread by gossip although a peer crashes.
#
# Run:   ./peerscope gossip.yaml --no-tui
# Sweep: ./peerscope study gossip.yaml --vary "config.fanout=1,2,4" --repeat 5
# Any path can vary: "nodes=8,32", "network.loss=0%,30%", "config.strategy=push,pull", "faults.0.crash=any 10%,any 50%".
system: gossip          # all settings, operations and metrics: docs/reference/settings.md#gossip
variant: hardened       # forgets dead peers, and notices restarts; "described" has design flaws
nodes: 16               # peers n0, n1, ...
config:
  strategy: push-pull   # anti-entropy: push, pull or push-pull. For rumor mongering, write "rumor",
                        # and add rumor: { stop: coin, k: 2 } to lose interest with probability 1/k
  files: 3              # of each peer, from file-0, file-1, ...
  copiesPerFile: 1      # holders of each; so more peers, or more files, mean more different files
  # listed: 40          # peers in the configuration file. More than `nodes` leave room for joins by hand
  fanout: 1             # peers contacted in each round
  t2: 1s                # the length of a round
  t1: 10s               # how often a peer publishes a new version of its list (an update)
  publishers: all       # 1: only n0 has updates (for many peers). The crash of n1 then leaves no ghost
  updates: periodic     # for the textbook's single epidemic and its residue: once, with publishers: 1, maxAge: 1h
  topology: full        # or ring, grid, line. In a line, the crash of n1 cuts n0 off
  suspicion: 30s        # suspect a peer after this long without an update (mean detection time, false suspicions)
  expiry: 40s           # delete its list after this long
seed: 1
duration: 2m
cool-down: 1m           # extra time without workload or churn; at least the deadline below plus any downtime
network:
  latency: 50ms         # or { uniform: [20ms, 80ms] }, or { exponential: 50ms }
  loss: 1%              # of datagrams, which are not sent again
workload:
  - whoHas: { rate: 2/s, from: 15s } # in total, unless you add per: node. Its metrics begin with "queries"
script:
  - { at: 25s, addFile: { node: any, file: song.mp3 } } # it spreads with that peer's next update
faults:
  - { at: 20s, crash: n1 } # or [n1, n2], any 25%, or { nodes: n1, restart: after 10s }
  # - { at: 25s, partition: { between: [any 50%, rest], for: 10s } }
# churn: { sessions: { length: { exponential: 5m }, downtime: 10s, crashes: 50% } }
measure:                # a study reports these metrics (the send rate is in bytes per peer), and what is expected
  metrics: [rounds to 100%, residue, send rate] # also: time to 90%, result age, mean detection time
expect:
  - queries good: { at least: 60% } # not 100%: results name a dead peer (ghost) until its list expires
  - all up to date: stable within 45s of the later of 25s and the last fault # until all peers know song.mp3
