system: own
nodes: 1
duration: 2s
