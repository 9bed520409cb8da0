/** The actions `join` and `scale`, which ask the system's membership for new processes. */
import type { ProcessSpec } from '../../contract/membership.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Action } from '../../scenario/plan.ts';
import type { Engine } from '../engine.ts';
import type { ProcessRecord } from '../processes/process-record.ts';
import { type FaultTally, noteImpossible, noteNoChange } from './fault-tally.ts';

const NO_JOIN = 'no process can join now';

/** @returns the processes that have started. */
export function joinMany<P extends ProtocolTypes>(
  { arguments: args, count }: Extract<Action, { kind: 'join' }>,
  tally: FaultTally,
  engine: Engine<P>,
): readonly ProcessRecord[] {
  const { membership } = engine.plan.system;
  const joined: ProcessRecord[] = [];
  for (let i = 0; i < count; i++) {
    const drawn = membership.join(engine.world, args, engine.streams.faults);
    const spec = engine.recordOrReplay(`join ${engine.world.size}`, drawn);
    if (spec === null) {
      noteImpossible(tally, membership.whyRefused?.(engine.world, args) ?? whyFull(engine) ?? NO_JOIN);
      break;
    }
    if (!canStart(spec, tally, engine)) break;
    joined.push(engine.lifecycle.spawn(spec));
  }
  return joined;
}

/** @returns how many processes have started, or have been asked to leave. */
export function scale<P extends ProtocolTypes>(
  { group, size }: Extract<Action, { kind: 'scale' }>,
  tally: FaultTally,
  engine: Engine<P>,
): number {
  const { system } = engine.plan;
  const change = system.membership.scale?.(engine.world, group, size, engine.streams.faults);
  if (change === undefined) return Number(noteImpossible(tally, `the system ${system.name} has no groups to scale`));
  let joined = 0;
  for (const spec of change.join) {
    if (canStart(spec, tally, engine)) {
      engine.lifecycle.spawn(spec);
      joined++;
    }
    // The later newcomers would not get the addresses that the system expects.
    else if (spec.again === undefined) break;
  }
  let left = 0;
  for (const address of change.leave) if (engine.lifecycle.remove(engine.processes[address])) left++;
  const isTooSmall = engine.members.listLive().length < size;
  const obstacle = isTooSmall ? whyFull(engine) : null;
  if (obstacle !== null) noteImpossible(tally, obstacle);
  else if (change.join.length + left === 0) noteNoChange(tally, `${group} already had that size`);
  return joined + left;
}

function canStart<P extends ProtocolTypes>(spec: ProcessSpec<P>, tally: FaultTally, { members }: Engine<P>): boolean {
  const host = members.findDownHost(spec);
  return host === undefined || noteImpossible(tally, `host ${host.name} is down`);
}

/** If the system has no room for a new process: the reason, with its setting. */
function whyFull<P extends ProtocolTypes>({ plan, world }: Engine<P>): string | null {
  const why = plan.system.membership.whyFull?.(world);
  return why ? `${NO_JOIN}: ${why}` : null;
}
