import { expect, test } from 'vitest';
import { simulate } from '../../../../lib/test/simulate.ts';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { isLong } from '../../../support/long.ts';

/** Each peer that gets a rumor forwards it once, to five peers. The updates are made at 0 s, 9.95 s and 14 s. */
const SCENARIO = {
  nodes: 20,
  duration: '20s',
  config: {
    ...{ strategy: 'rumor', rumor: { direction: 'push', response: 'blind', stop: 'counter', k: 1 } },
    ...{ fanout: 5, publishers: 1, updates: 'once', t1: '1s', t2: '100ms' },
  },
  script: ['9950ms', '14s'].map((at) => ({ at, publish: { node: 'n0' } })),
};

test.each([
  ['after an update that still spreads', { measure: { from: '10s' } }],
  ['that ends while its update spreads', { measure: { from: '9s', until: '10s' } }],
  ['at the end of a run', { measure: { from: '10s' }, duration: '14100ms' }],
  ['after a crash of half of the peers', { measure: { from: '10s' }, faults: { at: '12s', crash: '10-19' } }],
])('a window %s has the traffic of its own update: five messages for each peer that it reached', (_, more) => {
  const run = simulate(gossip, { ...SCENARIO, ...more }).finish();
  expect(run.metric('traffic per site')).toBeCloseTo(5 * (1 - run.metric('residue')));
});

test.runIf(isLong).each([1, 2, 3, 4])(
  'a further window changes no digit of the whole traffic, with seed %d',
  (seed) => {
    const scenario = { seed, nodes: 12, duration: '40s', variant: 'hardened', config: { t1: '3s' } };
    const measure = (more) =>
      simulate(gossip, { ...scenario, ...more })
        .finish()
        .metric('traffic per site');
    const expected = ['7s', '19s'].map((from) => ({ 'traffic per site': { 'at least': 0, from } }));
    expect(measure({ expect: expected })).toBe(measure({}));
  },
);
