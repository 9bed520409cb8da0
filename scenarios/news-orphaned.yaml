# Shows: news without an area (design flaw 5): an administrator deletes an area while a user publishes to it.
# Look at: 10s. The node asks the database whether sport exists. Before it stores the news, the agent has deleted
#   sport.
# Expect: in `described`, the news stays in the database without an area. With `--set traits.foreignKeys=true` the
#   database refuses it, and these expectations fail.
title: News without an area
system: news
variant: described
duration: 20s
config: { areas: [ sport, politics ], phase: together }
participants:
  luis: {}
  rosa: { admin: true }
script:
  - { at: 10s, publish: { node: luis, area: sport, text: Rain stops the race } }
  - { at: 10.3s, deleteArea: { node: rosa, area: sport } }
expect:
  - nothing outlives its area: permanently violated
