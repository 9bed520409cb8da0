# Every client operation, while a commission, and then the database, is down. Queues are short.
system: news
variant: described
duration: 40s
nodes: 6
config: { agents: 2, queueLimit: 1, giveUpAfter: 3s }
network: { loss: 5% }
faults:
  - { at: 10s, crash: { nodes: commission1, restart: after 8s } }
  - { at: 25s, crash: { nodes: database, restart: after 5s } }
  - { at: 35s, leave: commission1-1 }
workload:
  - read: { rate: 1/s }
  - read: { rate: 2/s, unread: true }
  - publish: { rate: 2/s }
  - subscribe: { rate: 1/s }
  - unsubscribe: { rate: 1/s }
  - listAreas: { rate: 1/s }
  - listSubscriptions: { rate: 1/s }
  - addArea: { rate: 1/5s, by: user1 }
  - deleteArea: { rate: 1/10s, by: user1 }
  - deleteNews: { rate: 1/2s }
  - logout: { rate: 1/10s }
  - login: { rate: 1/5s }
  - register: { rate: 1/10s }
measure: { metrics: request latency }
