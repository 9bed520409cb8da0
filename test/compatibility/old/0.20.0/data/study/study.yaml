study: Does the size matter?
scenario: scenario.yaml
vary:
  nodes:
    - 5
    - 6
repeat: 2
measure:
  - messages sent
