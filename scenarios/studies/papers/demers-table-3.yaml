# Shows: rumor mongering by pull, with feedback and a counter.
# Expect: with the same traffic, pull leaves out far fewer sites than push. With k = 3 it misses one site in 250 runs,
#   which is too rare to compare.
study: How many sites does a rumor miss? (pull, feedback, counter)
source: "Demers et al.: Epidemic Algorithms for Replicated Database Maintenance, PODC 1987, table 3"
scenario: ../../papers/gossip-rumor-pull.yaml
set: { config.updates: once, sample: 1m }
vary: { k: { config.rumor.k: [1, 2, 3] } }
repeat: 300
published:
  - [k, residue,  within, traffic per site, within, t_ave in rounds, within, t_last in rounds, within]
  - [1, 0.031,    6%,     2.7,              0.06,   9.97,            0.3,    17.6,             0.4]
  - [2, 0.00058,  20%,    4.49,             0.06,   10.07,           0.3,    15.4,             0.4]
  - [3, 0.000004, ~,      6.09,             0.06,   10.08,           0.3,    14.0,             0.4]
