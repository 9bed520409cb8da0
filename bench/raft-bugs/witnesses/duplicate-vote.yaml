# A minority elects a leader with one vote and its duplicate.
system: raft
variant: fixed
duration: 12s
participants: { S1:, S2:, S3:, S4:, S5: }
config: { heartbeat: 30s, timeout: 1m }
network: { latency: 10ms }
expect: [ one leader in a term: always, no committed entry lost: always, linearizable: always ]
script:
  - { at: 0.5s, partition: { between: [ [ S1, S2 ], rest ] } }
  - { at: 0.5s, duplicateMessage: { message: vote, from: S2, by: 5ms } }
  - { at: 1s, stand: { node: S1 } }
  - { at: 2s, stand: { node: S3 } }
