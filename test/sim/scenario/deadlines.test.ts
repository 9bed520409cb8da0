import { expect, test } from 'vitest';
import { simulate } from '../../../lib/test.ts';
import { SECOND } from '../../../sim/base/time.ts';
import { saboteurs } from '../../support/systems/saboteurs.ts';

const faults = [{ at: '10s', pause: { nodes: 0, for: '2s' } }];
const asks = (more: object) => [{ ask: { every: '1s', ...more } }];
/** The property always holds, so it meets its requirement when the deadline starts. */
const run = (since: string, more: object) =>
  simulate(saboteurs, { nodes: 2, expect: [{ safe: `stable within 5s of ${since}` }], ...more }).finish();

test.each([
  ['quiescence', 0, {}],
  ['quiescence', 12, { faults, workload: asks({}) }],
  ['quiescence', 12, { faults, workload: asks({ until: '5s' }) }],
  ['quiescence', 30, { faults, workload: asks({ until: '30s' }) }],
  ['quiescence', 40, { faults, script: [{ at: '40s', ask: { node: 0 } }] }],
  ['the last fault', 12, { faults, workload: asks({ until: '30s' }) }],
  ['the later of 20s and the last fault', 20, { faults }],
  ['the later of 5s and the last fault', 12, { faults }],
])('%s is at %is with %j', (since, seconds, more) => {
  expect(run(since, more).report.expectations[0].trueSinceUs).toBe(seconds * SECOND);
});

test('a workload with a count ends with its last operation', () => {
  const { report, operations } = run('quiescence', { faults, workload: asks({ count: 20 }) });
  expect(report.expectations[0].trueSinceUs).toBe(operations[19].startUs);
});

test('a workload that leaves no time for the deadline is refused', () => {
  expect(() => run('quiescence', { workload: asks({ until: '58s' }) })).toThrow(/no later than the end/);
});
