title: Guesses about data files
system: gossip
duration: 6s
nodes: 5
network: { matrix: { file: pings.md } }
churn: { trace: sessions.csv }
config: { t1: 1s, t2: 500ms, topology: { file: links.csv } }
data:
  "pings.md": |2
    Our measurements
    
    | from | to | ping us to peer |
    |---|---|--:|
    | **a** | b | 20 |
    | b | c | ３０ |
    | a | c | 90 |
  "links.csv": |2
    from,to
    hub,#1
    #1,#2
    #2,Rack #A
    hub,Rack #B
    hub,x
  "sessions.csv": |2
    user,start,end,failed
    ana,0,,no
    bob,0,2,yes
    Bob,3,4,no
    ana,40,50,no
