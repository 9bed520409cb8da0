import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { isFault } from '../../../sim/faults/kinds.ts';
import { scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import { validateFaultTemplates } from '../../../sim/hunt/templates.ts';
import { suggestFaults, summarizeVariation } from '../../../sim/hunt/variation-summary.ts';
import { hunted, planOf, scenario, systems } from '../../support/cli/commands.ts';

const folderOfScenarios = new URL('../../../scenarios', import.meta.url);
const files = readdirSync(folderOfScenarios, { recursive: true, encoding: 'utf8' }).filter(
  (name) => name.endsWith('.yaml') && !/^(studies|hunt|check|papers)/.test(name),
);

describe('the proposed faults fit', () => {
  test.each(files)('%s', (file) => {
    const base = hunted(scenario(file));
    const { faults } = parse(suggestFaults(base, planOf(base.scenario).system).join('\n'));
    const braver = { ...base, settings: { ...base.settings, faults } };
    expect(validateFaultTemplates(braver, scenario(file), { file, systems })).toEqual([]);
    expect(summarizeVariation(braver).faults).toEqual(['crash', 'isolate']);
    const plans = ['1', '2', '3'].map((seed) => planOf(scenarioForSeed(braver, seed, systems)));
    expect(plans.flatMap(({ actions }) => actions.filter(({ action }) => isFault(action)))).not.toEqual([]);
  });
});
