/** `why` explains what failed, and does not deny its cause. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { explain } from '../../../lib/explore/explore.ts';
import { chord, news, superpeer } from '../../../lib/systems.ts';
import { simulate } from '../../../lib/test.ts';
import { SECOND } from '../../../sim/index.ts';
import { runs } from '../../support/long.ts';

/** The joins cause wrong results too, which nothing forbids. */
const RING = {
  ...{ nodes: 10, duration: '90s', config: { stabilize: '10s' }, workload: [{ lookup: { rate: '2/s' } }] },
  faults: [
    { at: '10s', join: 5 },
    { at: '70s', crash: 'any 30%' },
  ],
};

test.each([
  { 'lookups correct': { 'at least': '99%', from: '70s' } },
  { 'lookups stale': { 'at most': '1%', from: '70s' } },
])('the command of the report leads to an operation in the window of %j', async (bound) => {
  const scenario = { ...RING, expect: [bound] };
  const run = simulate(chord, scenario).finish();
  const about = /lookups \w+/.exec(run.report.why)[0];
  const { summary } = await explain(chord, scenario, { about, events: 0 });
  const id = Number(/Example: Operation #(\d+)/.exec(summary.join())[1]);
  expect(run.operations.find((each) => each.id === id)?.startUs).toBeGreaterThanOrEqual(70 * SECOND);
});

test.each([
  ['ideal ring', 'stable within 1s of the last fault'],
  ['lookups', { 'at most': 1 }],
])('a failed expectation of "%s" comes before an earlier wrong result', async (name, requirement) => {
  const { question } = await explain(chord, { ...RING, expect: [{ [name]: requirement }] }, { events: 0 });
  expect(question).toContain(`"${name}`);
});

const STAR = {
  ...{ nodes: 3, duration: '80s', config: { superpeers: 1 }, workload: [{ search: { rate: '1/s', from: '2s' } }] },
  expect: [{ progress: 'stable after 40s' }],
};

test('a crash is necessary, although later requests had no process to go to', async () => {
  const { causes } = await explain(superpeer, { ...STAR, faults: [{ at: '10s', crash: 'superpeer-1' }] });
  expect(causes).toMatchObject([{ text: expect.stringContaining('crash superpeer-1 (at 10s)') }]);
});

test('"no fault is necessary" only if the scenario also fails without its faults', async () => {
  const fault = fc
    .tuple(
      fc.integer({ min: 0, max: 20 }),
      fc.constantFrom('crash', 'crashHost', 'isolate', 'pause', 'leave'),
      fc.constantFrom('superpeer-1', 'any 2', 'all'),
    )
    .map(([seconds, kind, who]) => ({ at: `${seconds}s`, [kind]: who }));
  const fails = (scenario: object) => simulate(superpeer, scenario).finish().report.result === 'failed';
  await fc.assert(
    fc.property(fc.array(fault, { minLength: 1, maxLength: 2 }), fc.nat(), async (faults, seed) => {
      fc.pre(fails({ ...STAR, seed, faults }) && !fails({ ...STAR, seed }));
      const { conditions } = await explain(superpeer, { ...STAR, seed, faults });
      expect(conditions.join(' ')).not.toContain('No fault');
    }),
    { numRuns: runs(9) },
  );
});

test.each([
  ['progress', news, 'database', 'read'],
  ['correct results', superpeer, 'superpeer-1', 'search'],
])('a violation of "%s" has its cause, and the steps of the failed client', async (name, system, crash, operation) => {
  const workload = [{ [operation]: { rate: '1/s', from: '2s' } }];
  const scenario = { nodes: 6, duration: '40s', workload, faults: [{ at: '10s', crash }] };
  const { summary, steps } = await explain(system, { ...scenario, expect: [{ [name]: 'stable after 25s' }] });
  const [, client] = /Violation: \w+ at (\S+)/.exec(summary.join('\n'));
  expect(summary.slice(0, 2).join()).toContain(`Cause: crash ${crash}`);
  expect(steps.some(({ text, details }) => text.includes(client) && /retry|shuts down/.test(text + details))).toBe(
    true,
  );
});
