# Shows: what is told of a machine that does what none may do.
system: greeters
seed: 3
duration: 20s
config: { breaksAtBeat: 3 }
