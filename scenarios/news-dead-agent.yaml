# Shows: one agent that is down stops all its users (design flaw 6, no failover), although another agent is up.
# Look at: 12s. Ana's client keeps retrying agent2, which failed two seconds before. Luis uses agent1 and notices
#   nothing.
# Expect: in `described`, Ana's operation fails. With `--set traits.triesOtherAgents=true` her client fails over to the
#   other agent, and these expectations fail.
title: The agent is down
system: news
variant: described
duration: 40s
config: { areas: [ sport, politics ], phase: together }
participants:
  ana: {}
  luis: {}
  agent1: { role: agent, host: server1 }
  agent2: { role: agent, host: server2 }
faults:
  - { at: 10s, crashHost: server2 }
script:
  - { at: 12s, listAreas: { node: ana } }
  - { at: 12s, listAreas: { node: luis } }
expect:
  - no operation fails needlessly: violated
  - failed operations: { exactly: 1 }
