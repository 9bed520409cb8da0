# PHOLD: each node starts one job, and a node sends each job on to a random node.
system: phold
seed: 1
nodes: 10000
duration: 300s
sample: 1s
network: { latency: { exponential: 1s } }
