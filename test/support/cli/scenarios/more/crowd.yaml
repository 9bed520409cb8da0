# Shows: what is told of a scenario that only the system itself can see to be wrong.
system: greeters
duration: 20s
nodes: 2000
