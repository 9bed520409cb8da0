# Every peer needs 5ms for each message. One client meets almost no queue; 32 bring the busiest peer close to saturation.
study: What do replicas cost in Chord's write throughput?
scenario: common.yaml
set:
  { variant: paper, duration: 12s, cool-down: 2s, churn: null, measure: { from: 7s }, network.latency: 2ms, processing.time: 5ms,
    config.files.size: 100B, workload: { upload: { clients: 1, from: 5s } } }
vary:
  replicas: { config.replicas: [1, 3, 5] }
  clients: { workload.upload.clients: [1, 32] }
repeat: 5
measure: [uploads per second, uploads latency, uploads good, utilization max]
