/**
 * What a hunt makes of a scenario:
 *
 *     > seed 7      the scenario of that seed
 *     > varied      what differs from seed to seed, and faults to add
 *     > run         the failures of the scenario itself
 *     > finding     the first of them as a scenario
 */
import { counterexampleName, counterexampleYaml } from '../../../sim/hunt/counterexamples.ts';
import { planFromRaw, runPlan } from '../../../sim/hunt/run.ts';
import { createHuntBase, scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import { suggestFaults, summarizeVariation } from '../../../sim/hunt/variation-summary.ts';
import { plainOf } from '../../support/cli/commands.ts';
import { inLine, linesOf } from '../../support/lines-of.ts';
import { SYSTEMS } from '../../support/load-text.ts';
import { testTranscripts } from '../../support/transcripts.ts';

testTranscripts('test/sim/hunt/testdata/seeds', (text) => {
  const scenario = plainOf(text);
  const plan = planFromRaw(scenario, SYSTEMS);
  const base = createHuntBase(scenario, plan);
  return (question) => {
    const [word, seed] = question.split(' ');
    if (word === 'seed')
      return Object.entries(scenarioForSeed(base, seed, SYSTEMS)).map(([key, value]) => `${key}: ${inLine(value)}`);
    if (word === 'varied') return [...linesOf('varied', summarizeVariation(base)), ...suggestFaults(base, plan.system)];
    const { failures, ...trial } = runPlan(plan, { strict: word === 'strict', toTheEnd: word === 'whole' });
    if (word !== 'finding') return [inLine(trial), ...failures.flatMap((failure) => linesOf('failure', failure))];
    const [first] = failures;
    return [
      `${counterexampleName(plan.system, first)}.yaml`,
      ...counterexampleYaml(scenario, first, 'Found by a test.').split('\n'),
    ];
  };
});
