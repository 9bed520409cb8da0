# Shows: a hunt (fuzzing with random faults) finds nothing in the hardened news service, with crashes, isolations,
#   pauses, slow links, loss and a full disk.
# Look at: ./peerscope hunt scenarios/hunt/news-hardened.yaml
# Expect: nothing is found.
system: news
variant: hardened
duration: 3m
config: { users: 6, agents: 2, services: 2, replicas: 2, areas: 3, standby: true }
network: { latency: { exponential: 20ms }, loss: 1%, calm: 2m, links: [ { between: [ database, standby ], bandwidth: 256kbit/s } ] }
workload:
  - publish: { rate: 1/s }
  - read: { rate: 1/s }
  - read: { rate: 1/s, unread: true }
  - deleteNews: { rate: 0.3/s }
  - addArea: { rate: 2/min }
  - deleteArea: { rate: 2/min }
  - listAreas: { rate: 0.2/s }
  - listSubscriptions: { rate: 0.2/s }
  - subscribe: { rate: 0.2/s }
  - unsubscribe: { rate: 0.2/s }
  - register: { rate: 0.2/s, by: user6 }
  - login: { rate: 0.2/s, by: user6 }
  - logout: { rate: 0.2/s, by: user6 }
  # Only user1 may change areas, so the rates above give too few such operations after the deadline.
  - addArea: { rate: 0.4/s, by: user1, from: 2m30s }
  - deleteArea: { rate: 0.3/s, by: user1, from: 2m30s }
supervise:
  - { nodes: all, after: 10s }
faults:
  - { at: 30s, crash: { nodes: any 2, restart: after 10s } }
  - { at: 30s, crash: { nodes: database, restart: after 10s } }
  - { at: 40s, degrade: { latency: { exponential: 1s }, loss: 5%, for: 30s } }
  - { at: 50s, isolate: { nodes: any 2, for: 20s } }
  - { at: 60s, pause: { nodes: any, for: 10s } }
  - { at: 80s, disk: { nodes: standby, writes: refused, for: 10s } }
  - { at: 95s, crash: { nodes: all, restart: after 5s } }
hunt: { up to: 2 }
errorBudget: 0%
expect:
  - no acknowledged publish is lost: always
  - no publish appears twice: always
  - only its author removes news: always
  - nothing outlives its area: always
  - clients read their writes: always
  - area histories are linearizable: always
  - no unread news is delivered twice: always
  - no unread news is lost: always
  - no assignment is overwritten: always
  - one database acknowledges: always
  - every area is served: stable within 1m of the last fault
  - progress: stable within 30s of the last fault
  - correct results: always
