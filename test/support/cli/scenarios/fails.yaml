# Shows: nothing good: two of its three expectations are too much to ask.
system: greeters
seed: 1
nodes: 2
duration: 10s
workload:
  - greet: { rate: 1/s }
faults:
  - { at: 4s, crash: greeter-1 }
expect:
  - greeter-0 has heard a beat: sometimes
  - all are up: always
  - greetings correct: { exactly: 100% }
