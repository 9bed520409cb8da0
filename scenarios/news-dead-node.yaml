# Shows: clients are sent to a dead node (design flaw 1), because the agent has not checked it since its host failed.
# Look at: 12s. The agent still names commission2, which failed two seconds before. The client tries only this node
#   until it gives up, although commission1 could serve it.
# Expect: in `described`, the publication fails. With `--set traits.goesBackToAgent=true` the client asks the agent for
#   another node, and these expectations fail.
title: Sent to a dead node
system: news
variant: described
duration: 1m
config: { areas: [ sport ], healthEvery: 30s, phase: together }
participants:
  ana: { subscriptions: [ sport ] }
  commission1: { role: node, host: laptop1 }
  commission2: { role: node, host: laptop2 }
faults:
  - { at: 10s, crashHost: laptop2 }
script:
  - { at: 5s, publish: { node: ana, area: sport, text: The final is on Sunday } }
  - { at: 12s, publish: { node: ana, area: sport, text: The final is sold out } }
expect:
  - no operation fails needlessly: violated
  - failed operations: { exactly: 1 }
