system: own
nodes: 1
duration: 10s
