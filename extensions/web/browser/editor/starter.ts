/** The run that the editor starts with. */
import type { RunData } from '../../../../player/recording/run-data.ts';

const text = `# Shows: a ring of eight peers, and how stabilization repairs it after a crash.
system: chord
nodes: 8
duration: 2m
config:
  idBits: 8
  routing: recursive
network: { latency: 50ms }
workload:
  - lookup: { rate: 1/s }
script:
  - { at: 20s, crash: n3 }
  - { at: 60s, restart: n3 }
expect:
  - ordered ring: always
  - lookups correct: { at least: 95% }
`;

export const starterRun: RunData = {
  engine: '',
  scenario: { file: 'my-scenario.yaml', text },
  seed: null,
  overrides: [],
  recording: null,
  event: null,
  fingerprint: null,
};
