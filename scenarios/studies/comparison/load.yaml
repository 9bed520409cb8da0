# Every process needs 5ms for each message. Each client waits for its result, and then thinks for 20ms on average.
study: How many requests can a system serve?
scenario:
  Chord: { file: common.yaml, set: { variant: paper, config.files.size: 100B } }
  1 superpeer: { file: common.yaml, set: { system: superpeer, variant: hardened, config.superpeers: 1 } }
  4 superpeers: { file: common.yaml, set: { system: superpeer, variant: hardened, config.superpeers: 4 } }
set:
  { duration: 15s, cool-down: 2s, churn: null, measure.from: 10s, network.latency: 2ms, processing.time: 5ms,
    workload.request: { clients: 1, think: { exponential: 20ms }, from: 8s } }
vary:
  clients: { workload.request.clients: [1, 2, 4, 8, 16, 32, 64] }
repeat: 5
measure: [requests per second, request latency, utilization max, hit rate]
plot: { scale: { x: log } }
