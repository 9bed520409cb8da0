# Shows: rumor mongering by push. A site stops spreading a rumor after k contacts in a row that knew it already.
# Expect: a larger k leaves out far fewer sites, for more traffic. The printed t_ave of push fits no known definition,
#   so it is only shown.
study: How many sites does a rumor miss? (push, feedback, counter)
source: "Demers et al.: Epidemic Algorithms for Replicated Database Maintenance, PODC 1987, table 1"
scenario: ../../papers/gossip-rumor-k1.yaml
set: { config.updates: once, sample: 1m }
vary: { k: { config.rumor.k: [1, 2, 3, 4, 5] } }
repeat: 300
published:
  - [k, residue, within, traffic per site, within, t_ave in rounds, t_last in rounds, within]
  - [1, 0.18,    5%,     1.7,              0.06,   11.0,            16.8,             0.3]
  - [2, 0.037,   5%,     3.3,              0.06,   12.1,            16.9,             0.3]
  - [3, 0.011,   5%,     4.5,              0.06,   12.5,            17.4,             0.3]
  - [4, 0.0036,  12%,    5.6,              0.06,   12.7,            17.5,             0.3]
  - [5, 0.0012,  12%,    6.7,              0.06,   12.8,            17.7,             0.3]
