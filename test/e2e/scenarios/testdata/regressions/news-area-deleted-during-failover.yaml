# Shows: a request is under way when its service crashes, and its area is deleted. The client retried the dead service until it gave up.
# Found: in scenarios/news-failover.yaml, with more deletions of areas.
# Fixed: the agent offers a live service, which learns from the database whether the request was executed.
system: news
variant: hardened
duration: 40s
nodes: 2
config: { services: 2, areas: 1 }
network: { latency: 50ms }
script:
  - { at: 10s, publish: { node: user2, area: sport, text: Rain stops the race } }
  - { at: 10.3s, deleteArea: { node: user1, area: sport } }
faults:
  - { at: 10.6s, crash: [commission1, commission1-1, commission1-2] }
expect:
  - { no operation fails needlessly: always }
