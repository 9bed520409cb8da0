# Shows: lookups while peers join and leave all the time. Each rate is that of the joins, and also that of the leaves.
# Expect: the path is as long as in a stable ring. Timeouts grow with the rate, and wrong results with its square: a
#   lookup fails where two changes meet.
study: What do joins and leaves cost a lookup?
source: "Stoica et al.: Chord, IEEE/ACM Transactions on Networking 11(1), 2003, table III"
scenario: ../../papers/chord-stabilization.yaml
set: { workload.0.lookup.count: 3000, duration: 75m }
vary:
  rate:
    0.05: { churn.joins: 0.05/s, churn.leaves: 0.05/s }
    0.10: { churn.joins: 0.1/s, churn.leaves: 0.1/s }
    0.15: { churn.joins: 0.15/s, churn.leaves: 0.15/s }
    0.20: { churn.joins: 0.2/s, churn.leaves: 0.2/s }
    0.25: { churn.joins: 0.25/s, churn.leaves: 0.25/s }
    0.30: { churn.joins: 0.3/s, churn.leaves: 0.3/s }
    0.35: { churn.joins: 0.35/s, churn.leaves: 0.35/s }
    0.40: { churn.joins: 0.4/s, churn.leaves: 0.4/s }
# Incorrect lookups are rare: with fewer runs, their confidence intervals are wider than their bands.
repeat: 20
published:
  - [rate, path length, within, timeouts, within,         "incorrect lookups per 10,000", within]
  - [0.05, 3.90,        0.25,   0.05,      [0.035, 0.06],  0,                              [0, 1]]
  - [0.10, 3.83,        0.25,   0.11,      [0.077, 0.132], 0,                              [0, 2.3]]
  - [0.15, 3.84,        0.25,   0.16,      [0.112, 0.192], 2,                              [1.3, 5.2]]
  - [0.20, 3.81,        0.25,   0.23,      [0.161, 0.276], 5,                              [2.4, 9.2]]
  - [0.25, 3.83,        0.25,   0.30,      [0.21, 0.36],   6,                              [3.7, 14.4]]
  - [0.30, 3.91,        0.25,   0.34,      [0.238, 0.408], 8,                              [5.4, 20.7]]
  - [0.35, 3.94,        0.25,   0.42,      [0.294, 0.504], 16,                             [7.3, 28.2]]
  - [0.40, 4.06,        0.25,   0.46,      [0.322, 0.552], 15,                             [9.6, 36.8]]
