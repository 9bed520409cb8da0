/** The relays with properties that depend on when a call arrives. */
import { indices } from '../../../sim/base/collections.ts';
import { planFromRaw, runPlan } from '../../../sim/hunt/run.ts';
import type { Plan, System, World } from '../../../sim/index.ts';
import { CounterfactualRunner } from '../../../sim/why/counterfactual-runner.ts';
import { failureQuestion, runToCompletion, type WhyQuestion } from '../../../sim/why/question.ts';
import { plainOf } from '../../support/cli/commands.ts';
import { relays } from './relays.ts';

const { relay } = relays.roles;

const handle: typeof relay.machine.handle = (state, input, ctx) => {
  const next = relay.machine.handle(state, input, ctx) as object;
  return input.kind === 'datagram' ? { ...next, atUs: ctx.nowUs } : next;
};

const heardAtUs = (world: World) => (world.process(0).state as { atUs?: number }).atUs;
const downIn = (world: World) => indices(world.size).filter((address) => !world.alive(address));
const isCareful = (world: World) => (world.config as { careful: boolean }).careful;
const property = (check: (world: World) => string | null) => ({ description: 'For a test.', check });

/** A call at 1s arrives then, unless the delays are others. */
const ON_TIME_US = 1_050_000;

const timed = {
  ...relays,
  roles: { relay: { ...relay, machine: { ...relay.machine, handle } } },
  properties: {
    ...relays.properties,
    'on time and all up': property((world) =>
      heardAtUs(world) !== undefined && (heardAtUs(world) !== ON_TIME_US || downIn(world).length > 0) ? 'bad' : null,
    ),
    'on time and careful': property((world) =>
      heardAtUs(world) !== undefined && (heardAtUs(world) !== ON_TIME_US || !isCareful(world)) ? 'bad' : null,
    ),
    'never on time': property((world) => (heardAtUs(world) === ON_TIME_US ? 'on time' : null)),
    'each in its way': property((world) => (world.alive(1) ? (world.alive(2) ? null : 'cold') : 'hot')),
    'second or third': property((world) => (world.alive(1) && world.alive(2) ? null : 'one is down')),
  },
} as unknown as System;

export const planWith = (keys: string): Plan =>
  planFromRaw({ system: 'relays', duration: '20s', nodes: 4, ...plainOf(`{ ${keys} }`) }, new Map([['relays', timed]]));

export const failureIn = (plan: Plan): WhyQuestion => failureQuestion(runPlan(plan, {}).failures[0]);

/** A runner that has recorded all that it needs. */
export function runnerFor(
  plan: Plan,
  question = failureIn(plan),
  hasTime: () => boolean = () => true,
): CounterfactualRunner {
  const runner = new CounterfactualRunner(plan, question, hasTime);
  runToCompletion(runner.record());
  runToCompletion(runner.recordRest());
  return runner;
}
