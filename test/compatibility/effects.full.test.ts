/**
 * The oracle of a refactoring: in random scenarios, each step has the same effects as in the commit
 * that `PEERSCOPE_AGAINST` names, or else in `HEAD`.
 */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { loadRevision, type Revision } from '../../cli/diff/revision.ts';
import { describeStepDifference } from '../../cli/diff/version-difference.ts';
import { systems } from '../../protocols/registry.ts';
import { Simulation } from '../../sim/index.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { compareEffects } from '../../sim/tools/compare/effects.ts';
import { CASE_FACTOR } from '../support/long.ts';
import { randomScenarios } from './random-scenarios.ts';

const against = process.env.PEERSCOPE_AGAINST ?? 'HEAD';

describe(`the effects of each step equal those of ${against}`, () => {
  let earlier: Revision;
  beforeAll(async () => {
    earlier = await loadRevision(against);
  });

  test.each([...systems.keys()])('%s', { timeout: 300_000 * Math.max(1, CASE_FACTOR) }, async (name) => {
    const property = fc.property(randomScenarios(name, earlier), (text) => {
      const [before, now] = [earlier, { systems, loadScenario, Simulation }].map((code) => {
        const { plan } = code.loadScenario(text, { file: 'random.json', systems: code.systems });
        return (observer) => new code.Simulation({ ...plan, expect: [] }, { observer, gauges: false });
      });
      const lockstep = compareEffects(before, now);
      lockstep.play();
      expect(describeStepDifference(lockstep), `Save this as a file for "diff --against":\n${text}\n`).toBeNull();
    });
    await fc.assert(property, { numRuns: Math.ceil(30 * CASE_FACTOR) });
  });
});
