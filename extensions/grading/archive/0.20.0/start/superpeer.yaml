# Shows: peers move to another superpeer when theirs crashes.
#
# Run:   ./peerscope superpeer.yaml --no-tui
# Sweep: ./peerscope study superpeer.yaml --vary "config.superpeers=4,8,12" --repeat 5
# Any path can vary: "config.redundancy=1,2", "config.keepAliveEvery=2s,20s", "variant=described,hardened".
system: superpeer       # all settings, operations and metrics: docs/reference/settings.md#superpeer
variant: hardened       # peers fail over; in "described" they shut down with their superpeer
nodes: 20               # role "peer": peer-1, peer-2, ...
config:
  superpeers: 4         # role "superpeer": superpeer-1, superpeer-2, ... There is also a "balancer"
  topology: mesh        # all are neighbours; ring, line, tree, grid or random give the textbook's flooding
  ttl: 1                # the most hops of a search between superpeers; 1 is enough only in a mesh
  redundancy: 1         # 2: pairs of superpeers (an even number) share an index, so one crash needs no re-homing
  numFiles: 10          # files of each peer, from file-1, file-2, ...
  copiesPerFile: 3      # holders of each; so more peers, or more numFiles, mean more different files
  keepAliveEvery: 2s    # how often a peer checks its superpeer; more than pingTimeout (1s)
  phase: random         # each seed starts the servers' timers at other times, so a study averages over them
seed: 1
duration: 2m
cool-down: 1m           # extra time without workload or churn; at least the deadline below plus any downtime
network:
  latency: 50ms         # one way; a request takes four, as it connects first. Or { uniform: [20ms, 80ms] }
  loss: 1%              # of packets; TCP retransmits them, so loss only adds delay
workload:               # a rate is for all peers together, unless you add per: node. Also: download, upload
  - search: { rate: 1/s, from: 5s } # a random file: the peer's own superpeer often knows a holder
  - search: { rate: 0.5/s, from: 5s, resource: rare-1 } # it has one holder, so superpeers forward the search
  - search: { rate: 0.5/s, from: 5s, resource: rare-2 } # if its holder crashes, a quarter of all searches miss
script:                 # single steps; also { at: 15s, join: 1 }
  - { at: 2s, addResource: { node: peer-1, resource: rare-1 } }
  - { at: 2s, addResource: { node: peer-3, resource: rare-2 } }
faults:
  - { at: 20s, crash: superpeer-1 } # or any 25% of peer, or { nodes: superpeer-1, restart: after 10s }
  # - { at: 25s, partition: { between: [any 50%, rest], for: 10s } }
# churn: { sessions: { length: { exponential: 5m }, downtime: 10s, crashes: 50% } }
measure:                # a study reports these metrics, and what the scenario expects
  metrics: [messages per search, hit rate, re-homing time mean, messages sent] # also: load max, messages sent per node
  # every: 5s           # each metric over time; from: 25s and until: 35s measure only that window
expect:
  - searches correct: { at least: 80% } # "not found" can be correct; "hit rate" counts only found files
  - indexes accurate: stable within 45s of the last fault # healing or a restart is a fault too; or write: of 20s
  - every live peer registered: stable within 45s of the last fault
