# Shows: searches that no client makes, and a supernode that nothing happens to.
system: supernode
variant: hardened
duration: 1m
nodes: 4
expect:
  - no wrong location: always
  - live nodes kept: always from 30s
  - finds wrong: { at most: 5% }
  - finds: { at least: 0 }
  - indexes accurate: stable by 30s
  - no location of a removed node: always
