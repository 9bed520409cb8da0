import { describe, expect, test } from 'vitest';
import { planFromRaw, runPlan } from '../../../sim/hunt/run.ts';
import { type Plan, SECOND } from '../../../sim/index.ts';
import { CounterfactualRunner } from '../../../sim/why/counterfactual-runner.ts';
import { causalChain, findNecessaryMessages, relevantMessages } from '../../../sim/why/messages.ts';
import { type ExplainedStep, failureQuestion, runToCompletion } from '../../../sim/why/question.ts';
import { plainOf } from '../../support/cli/commands.ts';
import { systems } from './relays.ts';
import { planWith, runnerFor } from './timed-relays.ts';

const call = (at: string, node = 1, hops = 1) => `{ at: ${at}, call: { node: ${node}, hops: ${hops} } }`;
const crash = (at: string, node: number) => `{ at: ${at}, crash: ${node} }`;
const skew = (at: string) => `{ at: ${at}, skew: { nodes: 3, by: 1s } }`;

const FEW_DOWN = 'expect: { few are down: always }';
const FEW_CALLS = 'expect: { few calls: always }';

describe('the necessary messages', () => {
  const BEATS = `config: { beat: 1s, limit: 3 }, ${FEW_CALLS}`;

  /** When they arrive, in milliseconds. */
  function necessary(keys: string, concerned: readonly number[], fromUs = 0, most = 99) {
    const runner = runnerFor(planWith(keys));
    const found: ExplainedStep[] = [];
    runToCompletion(findNecessaryMessages(runner, concerned, fromUs, most, found));
    return found.map(({ step }) => step.event.timeUs / 1000);
  }

  test('are the latest ones, from a time on', () => {
    expect(necessary(BEATS, [])).toEqual([3_050, 2_050, 1_050]);
    expect(necessary(BEATS, [], 0, 2)).toEqual([3_050, 2_050]);
    expect(necessary(BEATS, [], 2 * SECOND)).toEqual([3_050, 2_050]);
    expect(necessary(BEATS, [], 2 * SECOND + 1)).toEqual([3_050]);
  });

  test('are none if a fault explains the failure', () => {
    expect(necessary(`script: ${call('1s', 1, 2)}, faults: ${crash('1070ms', 3)}, ${FEW_DOWN}`, [2])).toEqual([]);
  });

  test('are tried together if each can replace the others of its kind and link', () => {
    const keys = (
      other: number,
    ) => `script: [ ${call('1s')}, ${call('1s', other)} ], ${FEW_CALLS.replace('always', 'always from 2s')},
      faults: ${skew('2s')}`;
    expect(necessary(keys(1), [0])).toEqual([1_050]);
    expect(necessary(keys(2), [0])).toEqual([]);
  });
});

const smallPlanWith = (keys: string): Plan =>
  planFromRaw(plainOf(`{ system: relays, duration: 9s, nodes: 3, ${keys} }`), systems);
const failureIn = (plan: Plan) => runPlan(plan, {}).failures[0];
const always = () => true;

function recordedRunner(plan: Plan): CounterfactualRunner {
  const runner = new CounterfactualRunner(plan, failureQuestion(failureIn(plan)), always);
  runToCompletion(runner.record());
  runToCompletion(runner.recordRest());
  return runner;
}

test('messages that matter are searched in the last 2,000 steps', () => {
  const { steps } = recordedRunner(
    smallPlanWith('config: { beat: 2ms }, faults: { at: 1s, crash: 2 }, expect: { few are down: always }'),
  );
  const reason = { sentences: [], processes: [], matters: () => true };
  const arrivals = steps.slice(-2_000).filter(({ event }) => event.kind === 'datagram');
  expect(steps.length).toBeGreaterThan(2_500);
  expect(relevantMessages(reason, steps, Infinity).map(({ step }) => step.event.number)).toEqual(
    arrivals.map(({ event }) => event.number),
  );
  expect(relevantMessages(reason, steps, 2).map(({ step }) => step)).toEqual(arrivals.slice(-2));
  expect(causalChain(undefined, steps)).toEqual([]);
  // A chain ends with the steps, also with the very first one.
  expect(causalChain(arrivals[0], [arrivals[0]]).map(({ step }) => step)).toEqual([arrivals[0]]);
});
