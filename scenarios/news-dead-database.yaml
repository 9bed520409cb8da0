# Shows: the database is a single point of failure (design flaw 6, no failover), although a standby replicates all data.
# Look at: 10s, when the host of the database fails. Agents and nodes are up, but none of them can respond.
# Expect: in `described`, nothing works until the database is back. With `--set traits.promotesStandby=true` the standby
#   takes over within seconds, and these expectations fail.
title: The database is down
system: news
variant: described
duration: 40s
config: { areas: [ sport ], phase: together }
participants:
  ana: { subscriptions: [ sport ] }
  luis: {}
  database: { role: database, host: server1 }
  standby: { role: database, host: server2 }
faults:
  - { at: 10s, crashHost: server1 }
script:
  - { at: 5s, publish: { node: luis, area: sport, text: The final is on Sunday } }
  - { at: 15s, read: { node: ana, area: sport } }
  - { at: 15s, listAreas: { node: luis } }
expect:
  - no operation fails needlessly: violated
  - failed operations: { exactly: 2 }
