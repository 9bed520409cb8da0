# Shows: rumor mongering by push, where a site stops after each cycle with probability 1/k, whatever the others know.
# Expect: the same traffic reaches fewer sites than with feedback and a counter, and takes twice as long. With k = 1 most
#   rumors end at once and a few run long, so the last cycle has a wide band.
study: How many sites does a rumor miss? (push, blind, coin)
source: "Demers et al.: Epidemic Algorithms for Replicated Database Maintenance, PODC 1987, table 2"
scenario: ../../papers/gossip-rumor-blind-coin.yaml
set: { config.updates: once, duration: 400s, sample: 400s }
vary: { k: { config.rumor.k: [1, 2, 3, 4, 5] } }
repeat: 300
published:
  - [k, residue, within, traffic per site, within, t_ave in rounds, t_last in rounds, within]
  - [1, 0.96,    0.01,   0.04,             0.01,   19,              38,               5]
  - [2, 0.20,    10%,    1.6,              0.1,    17,              33,               1.5]
  - [3, 0.060,   10%,    2.8,              0.1,    15,              32,               1.5]
  - [4, 0.021,   10%,    3.9,              0.1,    14.1,            32,               1.5]
  - [5, 0.008,   0.0015, 4.9,              0.1,    13.8,            32,               1.5]
