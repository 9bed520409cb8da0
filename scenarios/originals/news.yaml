# Shows: the requirements in the original's report, in a script of ours: a user registers, reads and publishes news, an
#   administrator adds and deletes an area, and a service takes over from one that failed.
# Look at: the name before each result. commission1 serves sport until its host fails at 20s. Then commission2 does.
#   The original's program has no such failover.
# Expect: every result is correct, and all news is still there.
title: A tour of the original
system: news
variant: described
duration: 30s
pace: hops
config: { areas: [ sport, politics ], phase: together }
participants:
  ana: { registered: false }
  luis: { subscriptions: [ sport ] }
  rosa: { admin: true }
  agent: { role: agent, host: server }
  database: { role: database, host: server }
  commission1: { role: node, replicas: 2, host: laptop1 }
  commission2: { role: node, replicas: 2, host: laptop2 }
script:
  - { at: 2s, register: { node: ana } }
  - { at: 3s, listAreas: { node: ana } }
  - { at: 4s, subscribe: { node: ana, area: sport } }
  - { at: 5s, publish: { node: ana, area: sport, text: The final is on Sunday } }
  - { at: 6s, publish: { node: luis, area: sport, text: Rain stops the race } }
  - { at: 7s, read: { node: ana, area: sport } }
  - { at: 8s, publish: { node: luis, area: sport, text: The race starts again } }
  - { at: 9s, read: { node: ana, area: sport, unread: true } }
  - { at: 10s, deleteNews: { node: ana, text: Rain stops the race } }
  - { at: 11s, deleteNews: { node: ana, text: The final is on Sunday } }
  - { at: 12s, logout: { node: ana } }
  - { at: 13s, addArea: { node: rosa, area: science } }
  - { at: 14s, listAreas: { node: rosa } }
  - { at: 15s, deleteArea: { node: rosa, area: science } }
  - { at: 20s, crashHost: laptop1 }
  - { at: 28s, read: { node: luis, area: sport } }
expect:
  - refused operations: 1
  - failed operations: 0
  - no acknowledged publish is lost: always
  - every area is served: stable within 7s of the last fault
