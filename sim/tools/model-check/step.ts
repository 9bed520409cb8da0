/** Runs one step of a process in the model: its new state, its effects, and the delays of its timers. */

import { asyncHandlerMessage } from '../../contract/async-handler.ts';
import { EffectInspector } from '../../contract/boundary/effects.ts';
import { locateHandler } from '../../contract/boundary/hook.ts';
import { type Step, StepContext } from '../../contract/context.ts';
import { ContractViolationError, errorText, ruleViolatedBy } from '../../contract/contract-violation.ts';
import type { Input } from '../../contract/input.ts';
import type { Machine } from '../../contract/machine.ts';
import type { ProtocolTypes, RequestId } from '../../contract/protocol-types.ts';
import { SetupError } from '../../contract/setup-error.ts';
import { throwAtDroppedWrite } from '../../engine/processes/dropped-writes.ts';
import { deepFreeze, freezeAndCheck, isImmutable } from '../../engine/processes/freeze.ts';
import type { Random } from '../../random/random.ts';
import type { Plan } from '../../scenario/plan.ts';
import { CheckError } from './check-error.ts';
import { ScriptedRandom } from './choices.ts';
import { listDelays, listExtremeEffects, startsCountdown } from './delays.ts';
import type { ModelProcess } from './state.ts';

/** Null for the start of a process. */
type StepInput = Input<ProtocolTypes> | null;

interface StepEnvironment {
  readonly plan: Plan;
  readonly nowUs: number;
}

/** A request's id is the sender's address times this, plus the number of its earlier requests. */
const REQUESTS_PER_PROCESS = 1_000_000;

export const nextRequestId = ({ address, requestCount }: ModelProcess): RequestId =>
  address * REQUESTS_PER_PROCESS + requestCount;

export function runStep(process: ModelProcess, input: StepInput, context: StepEnvironment, random: Random) {
  const { network } = context.plan;
  const picked = random instanceof ScriptedRandom ? random.remaining : [];
  const step = runHandler(process, input, context, random);
  if (!step.effects.some(startsCountdown)) return { ...step, delays: [] };
  const extremes = listExtremeEffects((extreme) => runHandler(process, input, context, extreme), picked);
  const { roundUs } = network;
  const timing = { firstRequest: nextRequestId(process), roundUs, hasTransfers: canDelaySending(network) };
  return { ...step, delays: [step.effects, ...extremes].flatMap((effects) => listDelays(effects, timing)) };
}

function runHandler(
  process: ModelProcess,
  input: StepInput,
  { plan, nowUs }: StepEnvironment,
  random: Random,
): Step<ProtocolTypes> {
  const { address: self, name, role, boot, durable } = process;
  const { roles, warningLog } = plan.system;
  const { machine } = roles[role];
  const inspector = warningLog === undefined ? null : new EffectInspector(warningLog, plan, () => ({ process: name }));
  const reportMistake = inspector?.reportMistake;
  const ctx = new StepContext({ self, nowUs, config: plan.config, random, reportMistake });
  ctx.inspector = inspector;
  let state: unknown;
  try {
    if (warningLog?.hasSloppyCode && machine.code === undefined)
      throwAtDroppedWrite((watch) => {
        const same = new ScriptedRandom(random instanceof ScriptedRandom ? random.remaining : []);
        const other = new StepContext({ self, nowUs, config: watch(plan.config), random: same });
        if (input === null) return machine.start(watch(boot), watch(durable), other);
        return machine.handle(watch(process.state), watch(input), other);
      });
    state = input === null ? machine.start(boot, durable, ctx) : machine.handle(process.state, input, ctx);
  } catch (error) {
    if (error instanceof SetupError || error instanceof ContractViolationError) throw error;
    const message = `${name} threw on ${input?.kind ?? 'start'}: ${errorText(error)}`;
    throw new ContractViolationError(ruleViolatedBy(error), message, true, error);
  }
  checkState(state, name, machine, input);
  inspector?.reportInvalid(ctx.rows);
  return { state, effects: ctx.rows };
}

/** A handler that mutates a state would change other paths, and a Map cannot be frozen. */
function checkState(state: unknown, name: string, machine: Machine<ProtocolTypes>, input: StepInput): void {
  if (state === undefined || state instanceof Promise) {
    const on = input?.kind ?? 'start';
    const what = state instanceof Promise ? asyncHandlerMessage(state, on) : `returned no state on ${on}`;
    throw new ContractViolationError('step returns a state', `${name} ${what}`, true).at(locateHandler(machine, input));
  }
  if (!isImmutable(deepFreeze(state)))
    throw new CheckError(`${name}: state${freezeAndCheck(state)}, but check can compare only plain data`);
}

/** Whether a message can still be at its sender after the step: as a transfer, or after a loss. */
export function canDelaySending(network: Plan['network']): boolean {
  const hasLimit = [network, ...network.links].some(({ loss, bandwidth }) => Boolean(loss || bandwidth));
  return hasLimit || network.access.length > 0 || network.bursts !== null;
}
