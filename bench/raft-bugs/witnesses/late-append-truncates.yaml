# A duplicate of the first append removes a committed write from S2, which then leads.
system: raft
variant: fixed
duration: 12s
participants: { S1:, S2:, S3: }
config: { heartbeat: 30s, timeout: 1m }
network: { latency: 10ms }
expect: [ one leader in a term: always, no committed entry lost: always, linearizable: always ]
script:
  - { at: 0.5s, partition: { between: [ S1, S3 ] } }
  - { at: 0.5s, duplicateMessage: { message: append, to: S2, by: 2s } }
  - { at: 1s, stand: { node: S1 } }
  - { at: 2s, write: { node: S1, value: 1 } }
  - { at: 4s, stand: { node: S2 } }
  - { at: 5s, read: { node: S2 } }
