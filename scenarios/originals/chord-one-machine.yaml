# Shows: the eight peers of the original, with its addresses and files. All run on one host, so they also fail together.
#   The visitor and the script are ours.
# Look at: 50s. nodo3 can upload only what is in its directory, and it has no thesis.pdf. At 80s the host fails.
# Expect: visitor, on another host, is the last peer. The uploaded file that it asks for is lost. With
#   `--set variant=paper` files have replicas on different hosts, so visitor has one, and these expectations fail.
title: Eight peers, one host
system: chord
variant: described
duration: 2m
config: { idBits: 8, files: { shared: by upload } }
participants:
  nodo1: { address: '172.31.82.121:12341', files: [1.txt, 1A.txt] }
  nodo2: { address: '172.31.82.121:12342', files: [2.txt], via: nodo1 }
  nodo3: { address: '172.31.82.121:12343', files: [3.txt], via: nodo1 }
  nodo4: { address: '172.31.82.121:12344', files: [4.txt], via: nodo1 }
  nodo5: { address: '172.31.82.121:12345', via: nodo1 }
  nodo6: { address: '172.31.82.121:12346', via: nodo1 }
  nodo7: { address: '172.31.82.121:12347', via: nodo1 }
  nodo8: { address: '172.31.82.121:12348', via: nodo1 }
  visitor: { address: '10.0.0.1:5000', via: nodo1 }
script:
  - { at: 50s, upload: { node: nodo3, file: thesis.pdf } }
  - { at: 52s, upload: { node: nodo3, file: 3.txt } }
  - { at: 54s, upload: { node: nodo1, file: 1A.txt } }
  - { at: 60s, download: { node: visitor, file: 3.txt } }
  - { at: 62s, info: { node: visitor } }
  - { at: 80s, crashHost: 172.31.82.121 }
  - { at: 100s, download: { node: visitor, file: 1A.txt } }
  - { at: 102s, info: { node: visitor } }
expect:
  - uploads correct: 100%
  - downloads lost: 50%
