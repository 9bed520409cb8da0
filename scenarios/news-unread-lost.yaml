# Shows: unread news is lost (design flaw 4): it is marked as read, and then the node crashes before it can respond.
# Look at: 10s. Ana asks for the unread news. Her client gets an error and retries, but now nothing is unread.
# Expect: in `described`, Ana never receives the news as unread. With `--set variant=hardened` the read is one
#   transaction with an idempotency key, so a retry gets the news, and these expectations fail.
title: Unread news is lost
system: news
variant: described
duration: 30s
config: { areas: [ sport ], phase: together }
participants:
  ana: { subscriptions: [ sport ] }
  luis: {}
  commission1: { role: node, replicas: 2 }
supervise: { nodes: node, after: 2s }
script:
  - { at: 5s, publish: { node: luis, area: sport, text: Rain stops the race } }
  - { at: 10s, read: { node: ana, area: sport, unread: true } }
  - { at: 10.87s, crash: node }
expect:
  - no unread news is lost: violated
