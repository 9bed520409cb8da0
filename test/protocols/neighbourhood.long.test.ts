/**
 * The map of the neighbourhood of the defaults. In each cell nearly all results are good. Only gossip may
 * need the remedy that a warning names. `--reporter=verbose` prints the share of good results in each cell.
 */
import { describe, expect, test } from 'vitest';
import { SECOND } from '../../sim/base/time.ts';
import { isFull, sample } from '../support/long.ts';
import { runWith } from '../support/protocols/advice.ts';
import { ROWS } from './neighbourhood.ts';

const NEARLY_ALL = 0.95;

describe.each(ROWS)(
  '$name gives 95 percent good results, as it is or with the settings that its warnings suggest',
  (row) => {
    const { system, scenario } = row;
    const cells = sample(row.cells, row, ROWS).filter((cell) => isFull || !/=(64|200)$/.test(cell[0]));

    test.each(cells.map((cell) => [cell.join(' '), cell] as const))('%s', { timeout: 600_000 }, (name, cell) => {
      const { good, advice, simulation } = runWith(scenario, cell);
      const advised = advice.length === 0 ? good : runWith(scenario, [...cell, ...advice]).good;
      console.log(`${system} ${name}\t${good}\t${advised}\t${advice.join(' ')}`);
      if (system !== 'gossip') expect(good).toBeGreaterThanOrEqual(NEARLY_ALL);
      expect(advised, `good results with the advice [${advice}]`).toBeGreaterThanOrEqual(NEARLY_ALL);
      if (good < NEARLY_ALL && cell[0] === 'nodes=16') {
        const lateCrash = `faults={ at: ${simulation.nowUs - SECOND}us, crash: any }`;
        expect(runWith(scenario, [...cell, lateCrash]).advice, 'the advice after a late crash').not.toEqual([]);
      }
    });
  },
);
