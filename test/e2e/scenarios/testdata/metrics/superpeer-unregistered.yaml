# Ana is isolated, so her new file is in no index when Bob searches for it.
system: superpeer
duration: 5s
config: { wanted: [new], strikes: 5 }
participants: { hub: { role: superpeer }, ana: { files: [old] }, bob: { files: [] } }
faults: { at: 2s, isolate: ana }
script:
  - { at: 2s, addResource: { node: ana, resource: new } }
  - { at: 3s, search: { node: bob, resource: new } }
