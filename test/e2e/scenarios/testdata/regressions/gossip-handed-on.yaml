# Shows: what had expired is handed on to peers that came back and have lost their death certificates, and is kept once more.
# Found: by hunting through scenarios/hunt/gossip-hardened.yaml, and shrunk.
# Mended: with death certificates, what is past expiry when it arrives is refused.
system: gossip
variant: hardened
seed: 1
duration: 2m54s
nodes: 5
config: { t1: 20s, t3: 1s, t4: 20s, expiry: 2m }
faults:
  - { at: 36.303s, crash: n4 }
  - { at: 2m29.341s, crash: { nodes: any 2, restart: after 1.5s } }
expect:
  - { no zombie: always }
