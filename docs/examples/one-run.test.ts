import { chord } from 'peerscope/systems';
import { simulate } from 'peerscope/test';
import { expect, test } from 'vitest';

test('the ring repairs a crash', () => {
  const run = simulate(chord, {
    nodes: 8,
    config: { idBits: 8 },
    duration: '3m',
    faults: [{ at: '10s', crash: 'any' }],
    script: [{ at: '2m', lookup: { node: 'any', key: 7 } }],
  }).finish();
  expect(run.violation('ideal ring')).toBeNull();
  expect(run.operations[0]?.judgement?.verdict).toBe('correct');
  expect(run.metric('lookups latency')).toBeLessThan(1_000_000); // microseconds
});
