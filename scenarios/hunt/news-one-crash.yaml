# Shows: a hunt (fuzzing with random faults) finds nothing in the hardened news service when one process crashes for good.
# Look at: ./peerscope hunt scenarios/hunt/news-one-crash.yaml --seeds 200
# Expect: nothing is found, and every operation succeeds. Each server has one spare, so only one may crash.
system: news
variant: hardened
duration: 1m
config: { users: 3, agents: 2, services: 2, replicas: 1, areas: 2, standby: true, readLimit: 3 }
network: { latency: { uniform: [2ms, 30ms] } }
workload:
  - publish: { rate: 1/s }
  - read: { rate: 0.5/s }
  - read: { rate: 0.5/s, unread: true }
hunt:
  until: 20s
  faults: [ { up to: 1, crash: any } ]
overdue: 30s
errorBudget: 0%
expect:
  - no acknowledged publish is lost: always
  - no unread news is delivered twice: always
  - no unread news is lost: always
  - one database acknowledges: always
  - progress: always
  - correct results: always
