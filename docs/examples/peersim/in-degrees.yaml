study: How are the in-degrees of Cyclon distributed?
scenario: overlay.yaml
set: { system: cyclon, duration: 100s }
repeat: 5
measure: [in-degree histogram]
