# Shows: nodes find files although a supernode crashes.
#
# Run:   ./peerscope supernode.yaml --no-tui
# Sweep: ./peerscope study supernode.yaml --vary "config.supernodes=3,5,9" --repeat 5
# Any path can vary: "network.loss=0%,20%", "config.healthEvery=2s,10s", "variant=described,hardened".
system: supernode       # all settings, operations and metrics: docs/reference/settings.md#supernode
variant: hardened       # retries and fails over, as textbooks assume; "described" does neither
nodes: 20               # role "node": node-1, node-2, ...
config:
  supernodes: 3         # role "supernode": supernode-1, supernode-2, ...
  filesPerNode: 10      # from file-1.txt, file-2.txt, ...; a node finds its own files at once
  copiesPerFile: 3      # holders of each; so more nodes, or more filesPerNode, mean more different files
  healthEvery: 5s       # how often a supernode checks its nodes; a report of a dead holder causes an extra check
  phase: random         # each seed starts the servers' timers at other times, so a study averages over them
  forgottenAfter: 15s   # an unchecked node registers again after this long; keep it above healthEvery
  strikes: 2            # missed checks until a node is removed; with high loss, too few cause "false removals"
  searchTimeout: 1s     # how long a supernode waits for the others
  retries: 2            # how often it repeats an unanswered multicast query; with 0, loss lowers the hit rate
seed: 1
duration: 2m
cool-down: 1m           # extra time without workload or churn; at least the deadline below plus any downtime
network:
  latency: 50ms         # or { uniform: [20ms, 80ms] }, or { exponential: 50ms }
  loss: 1%              # of packets; TCP sends them again, but multicast does not
workload:               # a rate is for all nodes together, unless you add per: node
  - find: { rate: 1/s, from: 5s } # a random file: the node's own supernode often knows a holder
  - find: { rate: 0.5/s, from: 5s, resource: rare-1.txt } # it has one holder, so supernodes multicast a query
  - find: { rate: 0.5/s, from: 5s, resource: rare-2.txt } # if its holder crashes, a quarter of all finds miss
script:                 # single steps; also { at: 15s, join: 1 }
  - { at: 2s, addResource: { node: node-1, resource: rare-1.txt } } # a node of supernode-1
  - { at: 2s, addResource: { node: node-3, resource: rare-2.txt } }
faults:
  - { at: 20s, crash: supernode-1 } # or { nodes: supernode-1, restart: after 10s }
  - { at: 20s, crash: node-2 } # a node of supernode-2; or any 25% of node
  # - { at: 25s, partition: { between: [any 50%, rest], for: 10s } }
# churn: { sessions: { length: { exponential: 5m }, downtime: 10s, crashes: 50%, return: true } } # false: new nodes, without the rare files
measure:                # a study reports these metrics, and what the scenario expects
  metrics: [datagrams per search, hit rate, detection time mean] # also: finds latency p99, messages sent per node
expect:
  - finds correct: { at least: 80% } # "not found" can be correct; "hit rate" counts only found files
  - indexes accurate: stable within 45s of the last fault # a restart is a fault too; or write: of 20s
  - every live node registered: stable within 45s of the last fault
