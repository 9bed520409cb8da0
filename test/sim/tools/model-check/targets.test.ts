import { expect, test } from 'vitest';
import { SECOND, Simulation } from '../../../../sim/index.ts';
import { listTargets } from '../../../../sim/tools/model-check/targets.ts';
import { loadText } from '../../../support/load-text.ts';

test('`restart: any` chooses among the stopped processes', () => {
  const faults = "faults: [ { at: 1s, crash: '1-2' }, { at: 3s, restart: any } ]";
  const { plan } = loadText(`system: greeters\nduration: 5s\nnodes: 4\n${faults}`);
  const run = new Simulation(plan);
  run.runUntil(2 * SECOND);
  expect(listTargets(plan.actions[1].action, run.world, plan)).toEqual([[1], [2]]);
});
