# Anti-entropy in both directions.
system: gossip
duration: 10s
nodes: 4
config: { strategy: push-pull }
