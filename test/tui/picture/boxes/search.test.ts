/** What a reader must see of a search among indexes that do not fit on the screen. */
import { expect, it } from 'vitest';
import { at, openScenario } from '../../../support/ui/open-scenario.ts';

it.each(['superpeer-large', 'supernode-hardened'])('%s has its boxes in order, and cuts no entry', (scenario) => {
  const run = openScenario(scenario);
  for (const time of ['6s', '7s', '8s']) {
    run.press(...at(time));
    for (const size of [
      { columns: 80, rows: 24 },
      { columns: 120, rows: 40 },
    ]) {
      run.dashboard.resize(size);
      const rows = run.screen().split('\n');
      const numbers = [...run.screen().matchAll(/╭[─ ]*super\w+-(\d+)/g)].map(([, number]) => Number(number));
      expect(numbers.length).toBeGreaterThan(2);
      expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
      expect(rows.filter((row) => row.includes('…│'))).toEqual([]);
    }
  }
});

it('the response that names a dead holder is marked as stale', () => {
  const run = openScenario('supernode-dead-location');
  run.press('!');
  expect(run.screen()).toMatch(/found at node-1 +✗ stale/);
});
