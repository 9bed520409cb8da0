# The standby takes over, and the old primary follows it.
system: news
variant: hardened
duration: 20s
nodes: 3
config: { standby: true }
faults: { at: 5s, crash: { nodes: database, restart: after 8s } }
workload: { publish: { rate: 2/s } }
