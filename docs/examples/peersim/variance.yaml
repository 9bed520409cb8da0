study: How fast does push-pull averaging reduce the variance?
scenario: overlay.yaml
vary: { config.degree: [3, 20, 200] }
repeat: 5
measure: { metrics: [variance], every: 1s }
plot: { scale: { y: log } }
