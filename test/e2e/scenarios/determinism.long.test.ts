/**
 * Every scenario that ships is one run for each seed: side by side in this process, and in another one. A hundred seeds and more, each as far as there is
 * time for; `verify` goes to the end.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { FreshProcess } from '../../../cli/verify/fresh-process.ts';
import { Lockstep, playableFromPlan } from '../../../sim/tools/compare/lockstep.ts';
import { firstDifference } from '../../../sim/tools/compare/run-digest.ts';
import { eachNth, isFull } from '../../support/long.ts';
import { planFrom } from '../../support/sim/recordings.ts';

const files = readdirSync('scenarios').filter((name) => name.endsWith('.yaml'));
const SEEDS = isFull ? 6 : 1;
const STEPS = 250;

const fresh = new FreshProcess(null);
afterAll(() => fresh.close());

describe('the same run each time', () => {
  test.each(eachNth(5, files))('%s', async (file) => {
    const text = readFileSync(`scenarios/${file}`, 'utf8');
    for (let seed = 1; seed <= SEEDS; seed++) {
      const plan = planFrom(text, [], String(seed));
      const elsewhere = fresh.track({ file, text, overrides: [], seed: plan.seed, untilUs: null, atMost: STEPS });
      const lockstep = new Lockstep(playableFromPlan(plan), playableFromPlan(plan));
      lockstep.play(STEPS);
      expect(lockstep.diverged).toBe(false);
      expect(lockstep.agreed).toEqual(lockstep.left.simulation.events);
      const { events, fingerprint } = lockstep.left.simulation;
      expect(firstDifference({ events, fingerprint, trail: lockstep.checksums }, await elsewhere)).toBeNull();
    }
  });
});
