/**
 * What the shrinker tries. A question is the name of a step; the answer has its candidates, each with
 * what it changes in the scenario.
 *
 *     > safety 12s     the failure, from now on: when it was seen, and since when it lasts
 *     > patience 2     from now on
 *     > cost           how much there is to read
 *     > limits         the smaller numbers that would fail for another reason
 */
import { findDifferences } from '../../../sim/compare/differences.ts';
import type { Failure } from '../../../sim/hunt/failure.ts';
import { planFromRaw } from '../../../sim/hunt/run.ts';
import { parseDuration } from '../../../sim/protocol.ts';
import type { RawMap } from '../../../sim/scenario/raw.ts';
import type { FailingScenario } from '../../../sim/shrink/candidate.ts';
import { integerSettings, Limits } from '../../../sim/shrink/limits.ts';
import { readingCost } from '../../../sim/shrink/shrinker.ts';
import { stepsFor } from '../../../sim/shrink/steps.ts';
import { plainOf } from '../../support/cli/commands.ts';
import { inLine } from '../../support/lines-of.ts';
import { SYSTEMS } from '../../support/load-text.ts';
import { testTranscripts } from '../../support/transcripts.ts';

/** More candidates of a step are only counted. */
const MOST = 60;

testTranscripts('test/sim/shrink/testdata/steps', (text) => {
  const scenario = plainOf(text);
  const plan = planFromRaw(scenario, SYSTEMS);
  const limits = new Limits(scenario, plan);
  let patience = 1;
  let failing = failingAt(scenario, 'safety', 12_000_000);
  return (question) => {
    const [word, value = ''] = question.split(' ');
    if (word === 'patience') {
      patience = Number(value);
      return [];
    }
    if (word === 'safety' || word === 'liveness') {
      failing = failingAt(scenario, word, parseDuration(value) ?? 0);
      return [];
    }
    if (word === 'cost') return [String(readingCost(scenario, 10))];
    if (word === 'limits') return [inLine(Object.fromEntries(integerSettings(plan.system)))];
    const setting = { systems: SYSTEMS, original: scenario, patience, hasTime: () => true };
    const steps = stepsFor(failing, setting);
    const step = steps.find(({ name }) => name === question);
    if (step === undefined) return steps.map(({ name }) => name);
    const candidates = [...step.candidates(failing)];
    const lines = candidates.slice(0, MOST).map(({ scenario: smaller, seeds }) => {
      const changes = findDifferences(scenario, smaller).map(
        ({ path, left, right }) => `${path}: ${inLine(left)} → ${inLine(right)}`,
      );
      const allowed = limits.allows(smaller) ? '' : ' (not allowed)';
      return `seeds ${seeds.from} to ${seeds.from + seeds.count - 1}${allowed}: ${changes.join('; ')}`;
    });
    return [...lines, `${candidates.length} candidates`];
  };
});

function failingAt(scenario: RawMap, kind: Failure['kind'], us: number): FailingScenario {
  const failure = { key: '', property: '', message: '', text: '', us, event: 3_000, sinceUs: us - 2_000_000, kind };
  return { scenario, failure, events: 3_000, cost: 1e9 };
}
