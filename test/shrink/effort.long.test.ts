/** How much a search plays: it starts no run that cannot be better, and ends a run as soon as it cannot. */
import { expect, test } from 'vitest';
import { planFromRaw } from '../../sim/hunt/run.ts';
import type { System } from '../../sim/index.ts';
import type { FailingScenario } from '../../sim/shrink/candidate.ts';
import { Limits } from '../../sim/shrink/limits.ts';
import { firstFailure, Shrinker } from '../../sim/shrink/shrinker.ts';
import { plainOf } from '../support/cli/commands.ts';
import { inLine } from '../support/lines-of.ts';
import { SYSTEMS } from '../support/load-text.ts';

const greeters = SYSTEMS.get('greeters') as System;
const { greeter } = greeters.roles;
const always = () => true;
const scenarioOf = (keys: string) => plainOf(`{ system: greeters, ${keys} }`);

function withHandler(handle: typeof greeter.machine.handle, system = greeters): ReadonlyMap<string, System> {
  return new Map([
    ['greeters', { ...system, roles: { greeter: { ...greeter, machine: { ...greeter.machine, handle } } } }],
  ]);
}

async function searched(keys: string, mostQuestions = Infinity): Promise<string> {
  const count = { started: 0, inputs: 0, questions: 0, turns: 0 };
  const populate: System['membership']['populate'] = (...args) => {
    count.started++;
    return greeters.membership.populate(...args);
  };
  const systems = withHandler(
    (...args) => {
      count.inputs++;
      return greeter.machine.handle(...args);
    },
    { ...greeters, membership: { ...greeters.membership, populate } },
  );
  const failing = firstFailure(scenarioOf(keys), { systems: SYSTEMS, hasTime: always }) as FailingScenario;
  const hasTime = () => ++count.questions <= mostQuestions;
  const shrinker = new Shrinker(failing, { systems, hasTime, turn: async () => void count.turns++ });
  const { scenario, cost } = await shrinker.run();
  return `${inLine(scenario)}\n  ${inLine({ cost, runs: shrinker.runs, ...count })}`;
}

const UP = 'expect: [ all are up: always ]';
const CRASH = `duration: 4s, nodes: 3, faults: [ { at: 2s, crash: any } ], ${UP}`;
const LATE = 'expect: [ all are up: stable within 1s of the last fault ]';

test('the work of whole searches', async () => {
  const cases: readonly (readonly [string, string, number?])[] = [
    ['a crash', CRASH],
    ['its own seed comes first', `${CRASH}, seed: 77, config: { beat: 1s }`],
    ['no time at the first round', CRASH, 1],
    ['no time at the first step', CRASH, 2],
    ['no time at the first candidate', CRASH, 4],
    ['no time after the first seed', CRASH, 6],
    [
      'a broken rule after many events',
      'duration: 3s, nodes: 2, config: { beat: 20ms, breaksAtBeat: 9 }, network: { latency: 1s }',
    ],
    [
      'a deadline counts from the last fault as long as there is churn',
      `duration: 6s, nodes: 3, churn: { crashes: 1/s, keep: 1, until: 3s }, ${LATE}`,
    ],
    [
      'and as long as there are both churn and a fault',
      `duration: 6s, nodes: 2, churn: { joins: 0.1/s, until: 2s }, faults: [ { at: 1s, crash: greeter-1 } ], ${LATE}`,
    ],
  ];
  const parts: string[] = [];
  for (const [title, keys, questions] of cases) parts.push(`# ${title}\n${await searched(keys, questions)}\n`);
  await expect(parts.join('\n')).toMatchFileSnapshot('effort.txt');
});

test('a first failure may be a rule that only a strict run checks, and its scenario is then strict', () => {
  const systems = withHandler((state) => Object.assign(state as object, { beats: 1 }));
  const failing = firstFailure(scenarioOf('duration: 2s, nodes: 1'), { systems, hasTime: always });
  expect([failing?.scenario.strict, failing?.failure.event]).toEqual([true, 2]);
});

test('without churn that keeps members, no run is played to count them', () => {
  const scenario = scenarioOf('duration: 1m, nodes: 9');
  const plan = planFromRaw(scenario, SYSTEMS);
  expect(new Limits(scenario, plan).allowsRun(plan, plan.durationUs, () => false)).toBe(true);
});
