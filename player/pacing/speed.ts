/** How fast a run plays: events or virtual time for each real second, hop by hop, or full speed. */
import type { Recording } from '../../sim/recording/recording.ts';
import type { Scenario } from '../../sim/scenario/load.ts';

export type Speed =
  | { readonly kind: 'events'; readonly perSecond: number }
  /** Virtual seconds for each real second. */
  | { readonly kind: 'time'; readonly factor: number }
  /** See `pacer.ts`. With the factor 2, each step takes half the time. */
  | { readonly kind: 'hops'; readonly factor?: number }
  | { readonly kind: 'max' };

export interface Pace {
  readonly playing: boolean;
  /** 1 is forward, −1 back. */
  readonly direction: 1 | -1;
  readonly speed: Speed;
  /** If the run plays only some steps: how many are left. */
  readonly steps?: number;
  /** If the speed is only for these steps or for the user's own request: the pace after them. */
  readonly afterwards?: Pace | undefined;
}

export const HOP_FACTORS: readonly number[] = [0.25, 0.5, 1, 2, 4, 8];

/** The speeds that "faster" and "slower" choose from. */
export const SPEEDS: readonly Speed[] = [
  { kind: 'events', perSecond: 1 },
  { kind: 'events', perSecond: 4 },
  { kind: 'events', perSecond: 16 },
  { kind: 'time', factor: 0.01 },
  { kind: 'time', factor: 0.03 },
  { kind: 'time', factor: 0.1 },
  { kind: 'time', factor: 0.3 },
  { kind: 'time', factor: 1 },
  { kind: 'time', factor: 3 },
  { kind: 'time', factor: 10 },
  { kind: 'time', factor: 30 },
  { kind: 'time', factor: 100 },
  { kind: 'time', factor: 1000 },
  { kind: 'max' },
];

export const REAL_TIME: Speed = { kind: 'time', factor: 1 };
export const HOPS: Speed = { kind: 'hops' };

/** The speed that a scenario asks for, or with which the teacher began the recorded lecture. */
export function initialSpeed({ pace }: Scenario, recording?: Recording): Speed {
  const recorded = parseSpeed(recording?.lecture?.speed ?? '');
  if (recorded !== null) return recorded;
  return pace === 'hops' || pace === 'demonstration' ? HOPS : REAL_TIME;
}

/** `4 events/s`, `×0.1`, `max`. */
export function speedText(speed: Speed): string {
  switch (speed.kind) {
    case 'events':
      return `${speed.perSecond} event${speed.perSecond === 1 ? '' : 's'}/s`;
    case 'time':
      return `×${speed.factor}`;
    case 'hops':
      return (speed.factor ?? 1) === 1 ? 'hops' : `hops ×${speed.factor}`;
    case 'max':
      return speed.kind;
  }
}

/** Reads `--speed`: `0.1`, `x10`, `4/s` (events), `hops`, `hops x2` or `max`. Null for any other text. */
export function parseSpeed(text: string): Speed | null {
  const input = text.trim().toLowerCase();
  if (input === 'max' || input === 'hops') return { kind: input };
  const factor = Number(/^hops ?[x×](.+)$/.exec(input)?.[1]);
  if (HOP_FACTORS.includes(factor)) return { kind: 'hops', factor };
  const events = /^(\d+(?:\.\d+)?) ?(?:events?)?\/s$/.exec(input);
  if (events !== null) return Number(events[1]) > 0 ? { kind: 'events', perSecond: Number(events[1]) } : null;
  const time = /^[x×]?(\d+(?:\.\d+)?)x?$/.exec(input);
  return time !== null && Number(time[1]) > 0 ? { kind: 'time', factor: Number(time[1]) } : null;
}

/** The next faster (1) or slower (−1) speed in the table. The pace `hops` is scaled. */
export function nextSpeed(speed: Speed, step: 1 | -1): Speed {
  if (speed.kind === 'hops') {
    const { factor = 1 } = speed;
    return { kind: 'hops', factor: HOP_FACTORS[HOP_FACTORS.indexOf(factor) + step] ?? factor };
  }
  const ranks = SPEEDS.map(rank);
  const own = rank(speed);
  const next = step === 1 ? ranks.findIndex((each) => each > own) : ranks.findLastIndex((each) => each < own);
  return next < 0 ? speed : SPEEDS[next];
}

/** Speeds in events are the slowest, because a run has many events in a second. */
function rank(speed: Speed): number {
  switch (speed.kind) {
    case 'events':
      return -1e9 + speed.perSecond;
    case 'time':
      return speed.factor;
    case 'hops':
      return 1;
    case 'max':
      return Infinity;
  }
}
