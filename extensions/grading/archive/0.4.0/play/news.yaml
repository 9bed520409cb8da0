# yaml-language-server: $schema=../scenario.schema.json
# Shows: a news service to play with, in which one node is down for a minute.
# Look at: the right answers when you move a control, and at how often clients try again.
title: Play with the news cluster
system: news
variant: described
traits: { goesBackToAgent: false }
duration: 5m
config: { users: 6, commissions: 2, replicas: 2, areas: 4, healthEvery: 5s, clientTimeout: 3s }
network: { latency: { exponential: 10ms } }
faults: { at: 1m, crash: { nodes: commission1, restart: after 1m } }
workload:
  - publish: { rate: 0.5/s, until: 4m30s }
  - read: { rate: 1/s, until: 4m30s }
expect:
  - readings correct: { at least: 95% }
play:
  controls:
    Mean delay: { set: network.latency.exponential, values: [10ms, 30ms, 50ms, 100ms, 200ms, 300ms] }
    Patience of a client: { set: config.clientTimeout, values: [300ms, 500ms, 1s, 2s, 3s] }
    Time between health checks: { set: config.healthEvery, values: [1s, 5s, 10s, 20s, 50s] }
    Nodes: { set: config.commissions, values: [1, 2] }
    After a failure, clients:
      values:
        - { label: try again, set: { traits.goesBackToAgent: false } }
        - { label: ask the agent, set: { traits.goesBackToAgent: true } }
  show: [failed operations, retried operations]
  challenges:
    Rare checks:
      task: Health checks cost messages. How rare may they be, if no operation is to fail?
      start: { Time between health checks: 50s }
      move: Time between health checks
      goal: { failed operations: 0 }
      solution: { Time between health checks: 20s }
    Another repair:
      task: The agent checks only every 50 seconds. Let no operation fail all the same.
      start: { Time between health checks: 50s }
      move: [Patience of a client, Nodes, 'After a failure, clients']
      goal: { failed operations: 0 }
      solution: { 'After a failure, clients': ask the agent }
    Ruin by impatience:
      task: The network is slow, but the service works. Make nine of ten readings go wrong.
      start: { Mean delay: 100ms }
      move: [Patience of a client, 'After a failure, clients']
      goal: { readings correct: { at most: 10% } }
      solution: { Patience of a client: 1s }
