# Shows: how the time of push gossip depends on the number of peers.
# Expect: about log2 n + ln n rounds: ten times as many peers need only 5.6 more. The bands are the proved bounds.
study: How many rounds does push need to reach all?
source: "Pittel: On Spreading a Rumor, SIAM J. Appl. Math. 47, 1987; bounds of Doerr and Künnemann, 2014"
scenario: ../../papers/gossip-push-rounds.yaml
set: { duration: 60s, sample: 60s }
vary: { nodes: [100, 1000, 10000] }
repeat: 10
published:
  - [nodes, rounds to 100%, within]
  - [100,   11.25,          [9.49, 14.37]]
  - [1000,  16.87,          [14.79, 19.67]]
  - [10000, 22.50,          [21.09, 25.98]]
plot: { scale: { x: log } }
