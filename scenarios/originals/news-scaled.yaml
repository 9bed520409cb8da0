# Shows: the deployment in the original's report: one agent, one database, and a service of three replicas, which is
#   then scaled to five. The users and their requests are ours.
# Look at: 20s. Two new replicas enrol with the service, and get their turn of the requests from then on.
# Expect: no operation fails while the service grows, and no news is lost.
title: From three replicas to five
system: news
variant: described
duration: 40s
config: { areas: [ sport ], phase: together }
participants:
  readers: { count: 4, subscriptions: [ sport ] }
  agente: { role: agent }
  database: { role: database }
  nodo: { role: node, replicas: 3 }
workload:
  - publish: { rate: 1/s, from: 2s }
  - read: { rate: 2/s, from: 2s }
faults: { at: 20s, scale: { nodo: 5 } }
expect:
  - failed operations: 0
  - no acknowledged publish is lost: always
