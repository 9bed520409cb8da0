# Shows: an ordinary day of the news service as its report describes it, when nothing fails.
# Look at: the areas, each with its own node, and the requests, which the replicas of a node share.
# Expect: all operations succeed. The design flaws need a failure, a slow link or a race.
title: An ordinary day
system: news
variant: described
duration: 5m
config: { areas: [ sport, politics, science ] }
participants:
  editor: { admin: true, subscriptions: [ science ] }
  readers: { count: 12, subscriptions: [ sport, politics ] }
  agent: { role: agent, host: server }
  database: { role: database, host: server }
  commission1: { role: node, replicas: 2, host: laptop1 }
  commission2: { role: node, replicas: 2, host: laptop2 }
network: { latency: 10ms }
workload:
  - publish: { rate: 10/min }
  - read: { rate: 10/min }
  - read: { rate: 20/min, unread: true }
  - deleteNews: { rate: 2/min }
  - subscribe: { rate: 2/min }
  - unsubscribe: { rate: 1/min }
  - listAreas: { rate: 2/min }
script:
  - { at: 1m, addArea: { node: editor, area: music } }
  - { at: 4m, deleteArea: { node: editor, area: politics } }
expect:
  - failed operations: 0
  - no acknowledged publish is lost: always
  - no publish appears twice: always
  - area histories are linearizable: always
