# The usual size, for `npm run bench -- growth`. That sets the variant, and watches all properties.
system: gossip
seed: 1
nodes: 20
config: { strategy: described }
duration: 3m
network: { latency: { exponential: 20ms } }
faults:
  - { rate: 1/min, crash: { nodes: any, restart: after 10s } }
workload:
  - whoHas: { rate: 0.5/s }
  - addFile: { rate: 3/min }
  - removeFile: { rate: 3/min }
