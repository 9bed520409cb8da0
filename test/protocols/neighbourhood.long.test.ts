/**
 * The map of the neighbourhood of the defaults. In each cell nearly all results are good, or a warning
 * names a remedy that makes them so. `PEERSCOPE_MAP=1` prints the share of good results in each cell.
 */
import { describe, expect, test } from 'vitest';
import { SECOND } from '../../sim/base/time.ts';
import { CORRECTIONS } from '../../sim/contract/corrections.ts';
import { isFull, sample } from '../support/long.ts';
import { runWith } from '../support/protocols/advice.ts';
import { ROWS } from './neighbourhood.ts';

const NEARLY_ALL = 0.95;
const CLEARLY_WORSE = 0.05;
const EARLIER = ['0.5.0', '0.6.0', '0.8.0', '0.9.0'];
/** A cell that looks worse is repeated with these seeds, since a correction changes the random draws. */
const SEEDS = [2, 3, 4, 5, 6, 7, 8, 9];

/** Without a later correction of the system, a version gives today's run. */
function listVersions(system: string): string[] {
  const rows = Object.values(CORRECTIONS).filter(({ systems }) => systems?.includes(system));
  return EARLIER.filter((version) =>
    rows.some(({ since }) => since.localeCompare(version, 'en', { numeric: true }) > 0),
  );
}

describe.each(ROWS)(
  '$name gives 95 percent good results, as it is or with the settings that its warnings suggest',
  (row) => {
    const { system, scenario } = row;
    const cells = sample(row.cells, row, ROWS).filter((cell) => isFull || !/=(64|200)$/.test(cell[0]));
    const meanGood = (edits: readonly string[]) =>
      SEEDS.reduce((sum, seed) => sum + runWith(scenario, [...edits, `seed=${seed}`]).good, 0) / SEEDS.length;

    test.each(cells.map((cell) => [cell.join(' '), cell] as const))('%s', { timeout: 600_000 }, (name, cell) => {
      const { good, advice, simulation } = runWith(scenario, cell);
      const advised = advice.length === 0 ? good : runWith(scenario, [...cell, ...advice]).good;
      if (process.env.PEERSCOPE_MAP)
        process.stdout.write(`${system} ${name}\t${good}\t${advised}\t${advice.join(' ')}\n`);
      expect(advised, `good results with the advice [${advice}]`).toBeGreaterThanOrEqual(NEARLY_ALL);
      if (good < NEARLY_ALL && cell[0] === 'nodes=16') {
        const lateCrash = `faults={ at: ${simulation.nowUs - SECOND}us, crash: any }`;
        expect(runWith(scenario, [...cell, lateCrash]).advice, 'the advice after a late crash').not.toEqual([]);
      }

      for (const version of good < 1 - CLEARLY_WORSE ? listVersions(system) : []) {
        const earlier = [...cell, `version=${version}`];
        if (runWith(scenario, earlier).good - good > CLEARLY_WORSE)
          expect(meanGood(earlier) - meanGood(cell), `the lead of ${version}`).toBeLessThanOrEqual(CLEARLY_WORSE);
      }
    });
  },
);
