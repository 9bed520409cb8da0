# The pre-vote of S2 reaches S1 after S2 has elected S3. The pause and the restarts let S1 time out first, at 8s.
system: raft
variant: fixed
duration: 12s
participants: { S1:, S2:, S3: }
config: { timeout: 4s }
network: { latency: 10ms }
expect: [ one leader in a term: always, no committed entry lost: always, linearizable: always ]
script:
  - { at: 0s, partition: { between: [ S1, S3 ] } }
  - { at: 0s, pause: { nodes: S1, for: 8s } }
  - { at: 3s, crash: { nodes: [ S2, S3 ], restart: after 4s } }
  - { at: 7s, delayMessage: { message: vote, from: S2, by: 1s } }
  - { at: 8.1s, partition: { between: [ S1, S2 ], one-way: true } }
  - { at: 8.2s, stand: { node: S1 } }
  - { at: 8.3s, stand: { node: S3 } }
