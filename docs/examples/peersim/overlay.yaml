title: A thousand peers, for 20 cycles
system: averaging
duration: 20s
nodes: 1000
network: { latency: 0, requests: { transport: udp } }
