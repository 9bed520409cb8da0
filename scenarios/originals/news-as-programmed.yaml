# Shows: the login and the health check of the original's program, and a failover that the program does not have.
# Look at: 2s. As in the program, a login creates a new user. At 10s the agent checks comision2 before it sends a client
#   there, also as in the program. Its host failed a second before, and the next regular check is due at 30s. Our model
#   now follows the report, and sends the client to comision1. The program's agent exits instead, and serves no user
#   any more.
# Expect: every result is correct. With `--set config.healthAtRequest=false` the last two requests fail, and these
#   expectations fail. With `--set config.loginRegisters=false` nothing works for Usuario: there is no such user.
title: A health check per request
system: news
variant: described
duration: 30s
config: { areas: [ Deportivas, Politicas, Sociales, Del Mundo, Economicas ], healthEvery: 30s, loginRegisters: true, healthAtRequest: true, phase: together }
participants:
  Usuario: { registered: false }
  Admin: { admin: true, subscriptions: [ Del Mundo ] }
  agente: { role: agent, host: server }
  database: { role: database, host: server }
  comision1: { role: node, replicas: 3, host: laptop1 }
  comision2: { role: node, replicas: 3, host: laptop2 }
script:
  - { at: 2s, login: { node: Usuario } }
  - { at: 3s, listAreas: { node: Usuario } }
  - { at: 4s, subscribe: { node: Usuario, area: Del Mundo } }
  - { at: 5s, publish: { node: Usuario, area: Del Mundo, text: A comet comes near } }
  - { at: 9s, crashHost: laptop2 }
  - { at: 10s, read: { node: Admin, area: Del Mundo } }
  - { at: 11s, read: { node: Usuario, area: Del Mundo, unread: true } }
expect:
  - refused operations: 0
  - failed operations: 0
  - no operation fails needlessly: always
