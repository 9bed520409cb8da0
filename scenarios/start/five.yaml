# Shows: five systems meet the same fault, on the same hosts and with the same timers.
#
# Run:   ./peerscope five.yaml --vary system
# Sweep: ./peerscope study five.yaml --vary system --repeat 5
system: chord           # the system that runs without --vary system
variant: comparison     # one period of probes, one timeout and one number of strikes in all systems
seed: 1
duration: 70s
cool-down: 6s           # so that the last requests can end
overdue: 5s             # a later response is no result
network: { latency: { uniform: [10ms, 30ms] } }
participants:           # the clients, each on a host of its own
  ana: { host: west-1 }
  ben: { host: west-2 }
  cem: { host: west-3 }
  eva: { host: east-1 }
  fay: { host: east-2 }
  gus: { host: east-3 }
workload:               # these two operations exist in all systems, and one ledger rates them
  - publishFile: { every: 6s, per: node, from: 10s }
  - request: { every: 1s, per: node, from: 20s, latest: 12 } # one of the 12 newest files
faults:                 # name hosts, so that a fault is the same in all systems
  - { at: 40s, partition: { between: [[west-1, west-2, west-3], rest], for: 20s } }
  # - { at: 40s, crashHost: west-1 }
  # - { at: 40s, degrade: { latency: 400ms, for: 20s } } # or loss: 20%
measure: { from: 40s }  # the time that the rows count
expect: { requests correct: { at least: 80%, from: 20s, until: 35s } } # each system works before the fault
vary:
  system:               # a row for each level. Servers share the hosts of clients: move them, and the rows change
    chord: { system: chord }
    gossip: { system: gossip }
    supernode:
      { system: supernode, participants.s1: { role: supernode, host: west-1 }, participants.s2: { role: supernode, host: east-1 } }
    superpeer:
      { system: superpeer, participants.s1: { role: superpeer, host: west-1 }, participants.s2: { role: superpeer, host: east-1 },
        participants.balancer: { role: balancer, host: west-2 } }
    news:
      { system: news, config.areas: 1,
        participants.s1: { role: node, host: west-1, replicas: 1 }, participants.s2: { role: node, host: east-1, replicas: 1 },
        participants.agent: { role: agent, host: west-2 }, participants.database: { role: database, host: west-2 } }
