/**
 * Whom a fault may hit. Selectors only select: each fault and churn ask here before they strike. A
 * fault of a host has all processes of that host as victims, and strikes only if it may hit each.
 */
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { FAULTS } from '../../faults/kinds.ts';
import type { Engine } from '../engine.ts';
import type { ProcessRecord } from '../processes/process-record.ts';

/** What an entry of the scenario protects. External processes are always protected. */
export interface Protection<P extends ProtocolTypes> {
  /** Whether the system's `mayFail` must allow it. */
  readonly guard?: boolean;
  /** Whether the entry's own limits allow it to stop all of these live processes. */
  readonly mayStop?: (victims: readonly ProcessRecord<P>[]) => boolean;
}

/** Whether a fault of this kind may strike the process. */
export function mayHit<P extends ProtocolTypes>(
  kind: string,
  process: ProcessRecord,
  engine: Engine<P>,
  { guard = false, mayStop }: Protection<P> = {},
): boolean {
  const { members, processes } = engine;
  // Each packet of a newcomer asks this during a fault of the network.
  if (members.externalRoles.length === 0 && !guard && mayStop === undefined) return true;
  const isOfHost = FAULTS[kind].lasting?.on === 'host';
  const addresses = isOfHost ? process.hostRecord.processes : [process.address];
  if (addresses.some((address) => members.isExternal(address))) return false;
  const victims = addresses.map((address) => processes[address]).filter((each) => each.live || each === process);
  return (mayStop?.(victims) ?? true) && (!guard || mayAllFail(victims, engine));
}

/** `mayFail` judges one process. So it sees the victims fail one by one, and can keep a majority. */
function mayAllFail<P extends ProtocolTypes>(
  [first, ...others]: readonly ProcessRecord<P>[],
  engine: Engine<P>,
): boolean {
  const { plan, world, members } = engine;
  if (plan.system.membership.mayFail?.(world, first.address) === false) return false;
  return others.length === 0 || members.supposeDown(first, () => mayAllFail(others, engine));
}
