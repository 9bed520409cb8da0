/** Which roles a fault with `any` could have hit, and has hit. A study needs that: the crash of a server is not that of a client. */
import type { Address } from '../../contract/protocol-types.ts';
import type { Selector } from '../../scenario/plan.ts';
import { listDraws } from '../processes/draws.ts';
import type { Members } from '../processes/members.ts';
import type { FaultTally } from './fault-tally.ts';

/** @param pool the processes that `any` may draw. */
export function noteDrawnRoles(
  tally: FaultTally,
  who: Selector,
  drawn: Iterable<Address>,
  pool: readonly Address[],
  members: Members,
): void {
  const { plan, processes } = members;
  if (Object.keys(plan.system.roles).length < 2) return;
  const draws = listDraws([who], { population: members, eligible: () => pool });
  if (draws.length === 0) return;
  const candidates = new Set(draws.flatMap((draw) => draw.candidates));
  const roles = { ...tally.drawnRoles };
  for (const address of candidates) roles[processes[address].role] ??= false;
  for (const address of drawn) if (candidates.has(address)) roles[processes[address].role] = true;
  tally.drawnRoles = roles;
}
