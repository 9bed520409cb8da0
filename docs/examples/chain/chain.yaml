title: The tail of a chain is cut off from its master
system: chain
duration: 20s
participants:
  master: { role: master }
  s: { role: server, count: 3 }
  ana: { role: client }
  bea: { role: client }
script:
  - { at: 1s, write: { node: ana, key: 0, value: 1 } }
  - { at: 8s, write: { node: ana, key: 0, value: 2 } }
  - { at: 12s, read: { node: bea, key: 0 } }
faults:
  - { at: 5s, partition: { between: [[s-3, bea], rest], for: 10s } }
expect:
  - linearizable: always
