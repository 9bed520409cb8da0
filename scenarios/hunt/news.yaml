# Shows: a hunt (fuzzing with random faults) finds that the news service as described publishes twice, loses updates and
#   leaves orphaned news.
# Look at: ./peerscope hunt scenarios/hunt/news.yaml --seeds 200
# Expect: duplicate publications, histories that are not linearizable, unread news that is delivered twice or lost,
#   areas at two nodes.
system: news
variant: described
duration: 3m
check: 1s
config: { users: 6, agents: 2, services: 2, replicas: 2, areas: 3 }
network: { latency: { exponential: 20ms }, loss: 1% }
workload:
  - publish: { rate: 1/s }
  - read: { rate: 1/s }
  - read: { rate: 1/s, unread: true }
  - addArea: { rate: 2/min }
  - deleteArea: { rate: 2/min }
faults:
  - { at: 30s, crash: { nodes: any, restart: after 10s } }
  - { at: 40s, degrade: { latency: { exponential: 1s }, for: 30s } }
  - { at: 50s, isolate: { nodes: any, for: 10s } }
hunt: { up to: 2 }
