/** The timers that a peer sets again and again, and when each fires for the first time. */
import { firstDelayUs } from '../common/phase.ts';
import type { GossipContext, GossipTimer } from './types.ts';

export const LOOK = { kind: 'look' } as const;
export const TELL_OWN = { kind: 'tellOwn' } as const;
export const TELL_OTHER = { kind: 'tellOther' } as const;
export const EXPIRE = { kind: 'expire' } as const;
export const CYCLE = { kind: 'cycle' } as const;
export const SHARE = { kind: 'share' } as const;

/** Sets the timer for a random point of its first period, or for its end if all start together. */
export function startPeriodic(timer: GossipTimer, periodUs: number, ctx: GossipContext): void {
  ctx.setTimer(timer, firstDelayUs(periodUs, ctx));
}
