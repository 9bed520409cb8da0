# Shows: how often peers must stabilize, so that lookups stay quick and correct under churn.
# Expect: with much churn, a longer period costs more timeouts and more wrong results. With little churn it hardly
#   matters up to 20s.
study: How does the stabilization period change lookups under churn?
scenario: ../chord-churn.yaml
set:
  duration: 5m
  nodes: 32
  churn.until: 5m
  workload: { lookup: { rate: 5/s, keys: uniform } }
warm-up: 1m
vary:
  period: { config.stabilize: [1s, 2s, 5s, 10s, 20s, 60s] }
  churn:
    low: { churn.joins: 0.02/s, churn.leaves: 0, churn.crashes: 0.02/s }
    high: { churn.joins: 0.2/s, churn.leaves: 0, churn.crashes: 0.2/s }
repeat: { until: 5%, at least: 10, at most: 20 }
measure: [lookups latency mean, lookups wrong, timeouts]
plot: { x: period, y: timeouts, lines: churn, scale: { x: log } }
