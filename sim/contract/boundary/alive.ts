import type { ProtocolTypes } from '../protocol-types.ts';
import { userFrames } from '../stack-frames.ts';
import { isStrict } from '../strictness.ts';
import type { World } from '../world.ts';
import { formatFound, toNumber } from './readers.ts';
import type { GuardedPlan } from './run.ts';

/**
 * Checks an argument of `world.alive` for which there is no process. A property that asks with a
 * name would never see a live process, and so might always hold.
 */
export function checkAliveArgument<P extends ProtocolTypes>(value: unknown, plan: GuardedPlan, world: World<P>): void {
  // Null is common: `world.alive(state.leader)`.
  if (!value || typeof value === 'number' || toNumber(value) !== undefined) return;
  const message = `world.alive was called with ${formatFound(value)}, expected the address of a process`;
  if (isStrict(plan)) throw new TypeError(message);
  const locate = () => userFrames(new Error());
  plan.system.warningLog?.add({ subject: 'world.alive', message, locate }, world);
}
