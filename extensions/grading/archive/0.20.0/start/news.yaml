# Shows: users read and publish news although a service crashes.
#
# Run:   ./peerscope news.yaml --no-tui
# Sweep: ./peerscope study news.yaml --vary "config.healthEvery=1s,5s,20s" --repeat 10
# Any path can vary: "config.replicas=1,3", "workload.read.rate=2/s,50/s", "faults.0.crash=busiest,primary".
system: news            # all settings, operations and metrics: docs/reference/settings.md#news
variant: hardened       # failover and idempotent retries, as in textbooks; "described" has design flaws
nodes: 10               # users, role "client": user1, user2, ...
config:
  areas: [sport, politics, science, culture]
  agents: 2             # they direct clients to services; role "agent". To see why two help, crash agent1
  services: 2           # commission1, commission2, ...
  replicas: 3           # of each service; role "node": commission1-1, commission1-2, ...
  standby: true         # a second database, which takes over after "crash: primary". Writes and reads wait for it
  healthEvery: 5s       # how often an agent checks the services
  retryAfter: 8s        # a client retries after 4 to 8 s. In "hardened" that causes a check, so less hides healthEvery
  phase: random         # each seed starts the servers' timers at other times, so a study averages over them
  clientTimeout: 6s     # how long a client waits for a response; a crashed service refuses at once
  gatewayTimeout: 4s    # how long a service waits for a replica
  databaseTimeout: 2s   # how long a replica or an agent waits for the database
  shipTimeout: 1s       # how long the database waits for its standby
  workTime: 50ms        # service time: a replica serves at most 20 requests a second, and further ones queue
  # readLimit: 20       # for long runs: without it, each read returns all news of its area
seed: 1
duration: 2m
cool-down: 1m           # extra time without workload or churn; at least the deadline below plus any downtime
network:
  latency: 10ms         # one way; an operation takes about 30. Above 100ms, raise the timeouts too
  loss: 1%              # of packets; TCP retransmits them, so loss only adds delay
workload:
  - publish: { rate: 1/s } # its metrics begin with "publications"
  - read: { rate: 4/s } # "readings"; a rate is for all users together, unless you add per: node
# script: [{ at: 10s, publish: { node: any, area: sport, text: Goal } }] # single steps
faults:
  - { at: 20s, crash: busiest } # the service with the most areas; or commission1-1, agent1, primary
  # - { every: 40s, crash: { nodes: busiest, restart: after 10s } } # in place of that crash. Areas do not return
  # - { at: 25s, partition: { between: [any 50% of client, rest], for: 10s } }
# churn: { sessions: { length: { exponential: 5m }, downtime: 10s, crashes: 50% } }
measure:                # a study reports these metrics, and what the scenario expects
  metrics: [mean failover time, retries] # also: readings latency p99, failed operations, messages sent per node
expect:
  - availability: { at least: 90% } # the share of operations with a response
  - no acknowledged publish is lost: always
  - no publish appears twice: always
  - every area is served: stable within 45s of the last fault # a restart is a fault too; or write: of 20s
