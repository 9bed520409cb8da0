# As `load`, but an index runs on a faster host: the superpeer needs 1ms for each message, and the peers still 5ms.
study: How many requests can a fast index serve?
scenario: common.yaml
set:
  { system: superpeer, variant: hardened, config.superpeers: 1, duration: 15s, cool-down: 2s, churn: null, measure.from: 10s,
    network.latency: 2ms, processing: [{ time: 5ms }, { nodes: superpeer, time: 1ms }],
    workload.request: { clients: 1, think: { exponential: 20ms }, from: 8s } }
vary:
  clients: { workload.request.clients: [1, 64] }
repeat: 5
measure: [requests per second, request latency, utilization max, hit rate]
