# Shows: the deployment in the original's report: four superpeers behind a load balancer, each started by a service
#   manager. The peers and their operations are ours.
# Look at: the balancer gives each superpeer one peer. At 10s the superpeer of ana crashes, and is restarted 5 s later.
#   But ana has shut down by then, so her file is unavailable until she is started again at 25s. The original's
#   program would never end the search for it at 21s.
# Expect: every result is correct, and one peer shuts down.
title: Four superpeers, as deployed
system: superpeer
variant: described
duration: 30s
config: { phase: together }
participants:
  superpeer-1: { role: superpeer, address: '10.0.1.225:8080' }
  superpeer-2: { role: superpeer, address: '10.0.1.174:8080' }
  superpeer-3: { role: superpeer, address: '10.0.1.165:8080' }
  superpeer-4: { role: superpeer, address: '10.0.1.216:8080' }
  ana: { files: [foto.jpg] }
  bob: { files: [libro.pdf] }
  eva: { files: [mapa.png] }
  leo: { files: [tarea.txt] }
supervise: { nodes: superpeer, after: 5s }
script:
  - { at: 2s, whichSuperpeer: { node: [ana, bob, eva, leo] } }
  - { at: 3s, listSuperpeers: { node: bob } }
  - { at: 4s, search: { node: bob, resource: foto.jpg } }
  - { at: 5s, download: { node: eva, resource: tarea.txt } }
  - { at: 10s, crash: superpeer-1 }
  - { at: 20s, listSuperpeers: { node: bob } }
  - { at: 21s, search: { node: bob, resource: foto.jpg } }
  - { at: 25s, restart: ana }
  - { at: 27s, search: { node: bob, resource: foto.jpg } }
expect:
  - hands out evenly: always
  - dark peers: 1
  - searches correct: 100%
  - downloads correct: 100%
