# Shows: greetings are answered while everybody is there.
# Look at: the greetings of the three seconds in which greeter-2 is down.
system: greeters
seed: 7
nodes: 3
duration: 20s
network: { latency: { exponential: 20ms } }
workload:
  - greet: { rate: 5/s }
faults:
  - { at: 5s, crash: { nodes: greeter-2, restart: after 3s } }
  - { at: 9s, restart: greeter-1 }
expect:
  - all are up: violated
  - all are up: stable within 5s of the last fault
  - greeter-0 has heard a beat: sometimes
  - greetings correct: { at least: 80% }
  - greetings latency: { p99: { at most: 1s } }
