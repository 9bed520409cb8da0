# Shows: unread news is delivered twice (design flaw 4): a node reads it first and marks it as read afterwards.
# Look at: 10s. Ana asks for the unread news twice at the same time, perhaps on her phone and on her laptop. Both
#   responses have the same news.
# Expect: in `described`, the second response is wrong. With `--set traits.marksWhileReading=true` reading and marking
#   are one transaction, only one response has the news, and these expectations fail.
title: Unread news comes twice
system: news
variant: described
duration: 20s
config: { areas: [ sport ], phase: together }
participants:
  ana: { subscriptions: [ sport ] }
  luis: {}
script:
  - { at: 5s, publish: { node: luis, area: sport, text: Rain stops the race } }
  - { at: 10s, read: { node: ana, area: sport, unread: true } }
  - { at: 10s, read: { node: ana, area: sport, unread: true } }
expect:
  - no unread news is delivered twice: violated
  - readings duplicate: { exactly: 50% }
