/** Continues a finished run for a while, unseen, and then returns it to its end. */
import type { OperationId, ProtocolTypes } from '../contract/protocol-types.ts';
import { withCoolDown } from '../scenario/cool-down.ts';
import { restoreCheckpoint, takeCheckpoint } from './checkpoint.ts';
import type { Engine } from './engine.ts';

export interface AwaitedOperation {
  readonly id: OperationId;
  /** When the wait for it ends, even without a result. */
  readonly untilUs: number;
}

/** Something else to wait for, such as the end of some updates. */
export interface AwaitedCondition {
  readonly untilUs: number;
  /** The time between two checks. */
  readonly everyUs: number;
  holds(): boolean;
}

export type Wait = AwaitedOperation | AwaitedCondition;

/** Runs `work` without listeners and recordings, and then undoes all that it has done. */
export function withoutTrace<P extends ProtocolTypes, Result>(engine: Engine<P>, work: () => Result): Result {
  const { plan, draws, outputs, keepsCheckpointBeforeEnd, history, machines } = engine;
  const [end, onResult, onEffect] = [takeCheckpoint(engine), history.listener, machines.context.listener];
  Object.assign(engine, { draws: null, outputs: null, keepsCheckpointBeforeEnd: false });
  history.listener = null;
  machines.context.listener = null;
  try {
    return work();
  } finally {
    Object.assign(engine, { plan, draws, outputs, keepsCheckpointBeforeEnd });
    history.listener = onResult;
    machines.context.listener = onEffect;
    restoreCheckpoint(engine, end);
  }
}

/**
 * Gives a finished run a longer cool-down, which ends with the last of the waits.
 * The run is finished again, unless it has broken down or has needed more than `maxEvents`.
 */
export function coolDownFor<P extends ProtocolTypes>(
  engine: Engine<P>,
  awaited: readonly Wait[],
  maxEvents: number,
): void {
  const { plan, history } = engine;
  const endAt = (us: number) => withCoolDown(plan, (plan.coolDownUs ?? 0) + us - plan.durationUs);
  const lastEvent = engine.events + maxEvents;
  engine.plan = endAt(awaited.reduce((us, { untilUs }) => Math.max(us, untilUs + 1), engine.nowUs));
  engine.finished = false;
  for (const wait of awaited) {
    while (engine.nowUs < wait.untilUs && ('id' in wait ? history.issuerOfPending(wait.id) >= 0 : !wait.holds())) {
      if (engine.contractViolation !== null || engine.events >= lastEvent) return;
      if ('id' in wait) engine.advance(wait.untilUs, 1);
      else engine.advance(Math.min(wait.untilUs, engine.nowUs + wait.everyUs), lastEvent - engine.events);
    }
  }
  engine.plan = endAt(engine.nowUs);
  engine.advance(engine.nowUs, Infinity);
}
