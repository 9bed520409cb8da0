import { expect, test } from 'vitest';
import { modify } from '../../../../lib/modify/modify.ts';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';
import { only } from '../../../support/sim/tools.ts';

const withHandler = (healthy) => modify(supernode, { name: 'changed', messages: { supernode: { healthy } } });
const keepsStrikes = withHandler((state, input, ctx, original) => ({
  ...original(state, input, ctx),
  strikes: state.strikes,
}));
const ignoresResponses = withHandler((state) => state);

/** The checks are at each multiple of 5s. */
const pause = (at: string, length: string) => `{ at: ${at}, pause: { nodes: node-1, for: ${length} } }`;
const APART = `[${pause('9s', '4s')}, ${pause('29s', '4s')}]`;

test.each([
  ['the correct system', 'far apart', supernode, APART, 0, true],
  ['the correct system', 'in a row', supernode, pause('9s', '9s'), 1, true],
  ['one that never resets its count', 'far apart', keepsStrikes, APART, 1, false],
  ['one that ignores good responses', 'far apart', ignoresResponses, APART, 1, false],
])('%s, with two missed checks %s', (_, __, system, faults, removals, holds) => {
  const text = `system: ${system.name}\nduration: 40s\nconfig: { phase: together }\nfaults: ${faults}
expect: { removed only after strikes: always }`;
  const run = new Simulation(loadText(text, { systems: only(system) }).plan);
  run.run();
  expect([run.summary().judged.falseRemovals, run.monitors[0].firstViolation === null]).toEqual([removals, holds]);
});
