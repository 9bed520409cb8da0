study: Does a partner hide the crash of a superpeer?
scenario:
  superpeers in pairs: { file: common.yaml, set: { system: superpeer, config: { superpeers: 4, redundancy: 2 }, faults.crashHost: superpeer-1 } }
set: { duration: 2m, churn: null, faults.at: 90s, workload.request.rate: 1/s, workload.request.from: 78s }
repeat: 10
measure: { from: 80s, until: 2m, every: 2s, metrics: [hit rate, request latency] }
