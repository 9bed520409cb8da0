# 9,600 files, with the usual expectation. For `npm run bench -- superpeer-files`.
system: superpeer
variant: hardened
nodes: 24
duration: 1m
config: { numFiles: 400, catalogue: 4000 }
workload: { search: { rate: 2/s } }
expect: { indexes accurate: stable within 10s of the start }
