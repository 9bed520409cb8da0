# Shows: the operations in the original's report, on two superpeers. When one of them crashes, its peers shut down.
# Look at: 10s. With `--set variant=hardened` ana and eva fail over to the other superpeer, and these expectations fail.
#   `originals/superpeer-deployment` has the four superpeers of the original's report. Its program would keep the
#   upload at ana, and never end the search for the missing nada.txt.
title: A tour of the original
system: superpeer
variant: described
duration: 30s
pace: hops
config: { phase: together }
participants:
  superpeer-1: { role: superpeer, host: rack-1 }
  superpeer-2: { role: superpeer, host: rack-2 }
  ana: { host: laptop, files: [tarea.txt, foto.jpg], via: superpeer-2 }
  eva: { files: [libro.pdf], via: superpeer-2 }
  bob: { files: 2 } # drawn from the catalogue; the balancer chooses his superpeer
script:
  - { at: 1s, whichSuperpeer: { node: [ana, eva, bob] } }
  - { at: 2s, listResources: { node: ana } }
  - { at: 3s, listSuperpeers: { node: ana } }
  - { at: 4s, download: { node: ana, resource: libro.pdf } }
  - { at: 5s, upload: { node: ana, resource: notas.txt } }
  - { at: 6s, search: { node: bob, resource: foto.jpg } }
  - { at: 7s, search: { node: bob, resource: nada.txt } }
  - { at: 10s, crash: superpeer-2 }
  - { at: 15s, whichSuperpeer: { node: ana } } # it has shut down
  - { at: 16s, listSuperpeers: { node: bob } }
  - { at: 17s, search: { node: bob, resource: foto.jpg } }
  - { at: 20s, restart: ana }
  - { at: 25s, whichSuperpeer: { node: ana } }
  - { at: 26s, search: { node: bob, resource: foto.jpg } }
expect:
  - found elsewhere: sometimes
  - no peer goes dark: violated
  - dark peers: 2
  - searches correct: 100%
  - downloads correct: 100%
