# A vote of term 1 reaches S1 in term 2, which S3 has won.
system: raft
variant: fixed
duration: 12s
participants: { S1:, S2:, S3: }
config: { heartbeat: 30s, timeout: 1m }
network: { latency: 10ms }
expect: [ one leader in a term: always, no committed entry lost: always, linearizable: always ]
script:
  - { at: 0.5s, delayMessage: { message: vote, from: S2, by: 3s } }
  - { at: 0.5s, partition: { between: [ S1, S3 ] } }
  - { at: 1s, stand: { node: S1 } }
  - { at: 1.5s, partition: { between: [ S1, S2 ], one-way: true } }
  - { at: 2s, stand: { node: S1 } }
  - { at: 2s, stand: { node: S3 } }
  - { at: 3s, stand: { node: S3 } }
