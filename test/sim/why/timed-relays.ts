/** The relays with properties that depend on when a call arrives, and a lab that notes each re-run. */
import { indices } from '../../../sim/base/collections.ts';
import type { Intervention } from '../../../sim/engine/recorded-draws.ts';
import { planFromRaw, runPlan } from '../../../sim/hunt/run.ts';
import type { Plan, System, World } from '../../../sim/index.ts';
import { CounterfactualRunner, type RerunOutcome } from '../../../sim/why/counterfactual-runner.ts';
import {
  failureQuestion,
  type Pausable,
  runToCompletion,
  type Sentence,
  type WhyQuestion,
} from '../../../sim/why/question.ts';
import { plainOf } from '../../support/cli/commands.ts';
import { inLine } from '../../support/lines-of.ts';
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

export class NotingLab extends CounterfactualRunner {
  readonly notes: string[] = [];

  override *rerun(
    otherwise: Intervention,
    event: number,
    plan = this.plan,
    isPunctual = false,
  ): Pausable<RerunOutcome> {
    const outcome = yield* super.rerun(otherwise, event, plan, isPunctual);
    const times = (marks?: ReadonlySet<unknown>) =>
      marks && [...marks].map((mark) => (mark as { us: number }).us / 1000);
    const { without, removed, shorter, ...rest } = otherwise;
    const changes = { without: times(without), removed: times(removed), forUs: shorter?.forUs, ...rest };
    this.notes.push(`from event ${event} ${inLine(changes)}${this.traitsIn(plan)}: ${outcome}`);
    return outcome;
  }

  override *rerunWithInjections(change: NonNullable<Sentence['without']>, plan = this.plan): Pausable<RerunOutcome> {
    const outcome = yield* super.rerunWithInjections(change, plan);
    this.notes.push(`by hand ${inLine(change)}${this.traitsIn(plan)}: ${outcome}`);
    return outcome;
  }

  private traitsIn(plan: Plan): string {
    const { careful, quick } = plan.config as { careful: boolean; quick: boolean };
    return plan === this.plan ? '' : ` with ${inLine({ careful, quick })}`;
  }
}

/** A lab that has recorded all that it needs. */
export function labFor(plan: Plan, question = failureIn(plan), hasTime: () => boolean = () => true): NotingLab {
  const lab = new NotingLab(plan, question, hasTime);
  runToCompletion(lab.record());
  runToCompletion(lab.recordRest());
  return lab;
}
