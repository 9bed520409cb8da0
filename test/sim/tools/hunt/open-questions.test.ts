import { expect, test, vi } from 'vitest';
import { search } from '../../../../lib/index.ts';
import { chord } from '../../../../lib/systems.ts';

const FROM_START = { 'ideal ring': 'stable within 10s of the start' };
const FROM_FAULT = { 'ideal ring': 'stable within 10s of the last fault' };

test.each([
  [[FROM_START], 'passed'],
  [[FROM_START, FROM_FAULT], 'undecided'],
  [[FROM_FAULT, FROM_START], 'undecided'],
])('each deadline of a property needs a run that decides it: %j', async (expectations, result) => {
  vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const needless = { at: '5s', restart: 'n1' };
  const scenario = { nodes: 3, duration: '20s', faults: [needless], expect: expectations };
  expect((await search(chord, scenario, { runs: 2 })).result).toBe(result);
});
