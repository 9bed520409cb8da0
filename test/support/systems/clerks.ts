/**
 * A system that does what a scenario says, so that a test can have any report. A clerk answers each
 * question after a given time, with a given verdict. Its door is open until a step closes it.
 */

import { z } from 'zod';
import { Simulation } from '../../../sim/index.ts';
import {
  defineMachine,
  defineSystem,
  type ProtocolTypes,
  parseDuration,
  SetupError,
  type System,
  settings,
  type World,
  zDuration,
} from '../../../sim/protocol.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { loadText } from '../load-text.ts';

interface Ask {
  readonly kind: 'ask';
  readonly takesUs: number;
  readonly verdict: string;
}

interface ClerkTypes extends ProtocolTypes {
  Boot: { readonly lost?: boolean } | null;
  State: { readonly isOpen: boolean; readonly isLost: boolean };
  Message: { readonly kind: string };
  Timer: { readonly kind: 'answer'; readonly id: number };
  Operation:
    | Ask
    | { readonly kind: 'door'; readonly isOpen: boolean }
    | { readonly kind: 'call'; readonly message: string; readonly timeoutUs: number }
    | { readonly kind: 'shout' }
    | { readonly kind: 'faint' };
  Outcome: { readonly kind: 'done' };
  Note: { readonly kind: 'shout' };
  Tag: number;
}

const DONE = { kind: 'done' } as const;

const clerk = defineMachine<ClerkTypes>({
  start: (boot) => ({ isOpen: true, isLost: boot?.lost === true }),
  onOperation(state, { id, operation }, ctx) {
    if (operation.kind === 'faint') throw new Error('the clerk faints');
    if (operation.kind === 'shout') ctx.note({ kind: 'shout' });
    if (operation.kind === 'ask') ctx.setTimer({ kind: 'answer', id }, operation.takesUs, id);
    else if (operation.kind === 'call') ctx.request(0, { kind: operation.message }, id, operation.timeoutUs);
    else ctx.complete(id, DONE);
    return operation.kind === 'door' ? { ...state, isOpen: operation.isOpen } : state;
  },
  onTimer(state, { timer }, ctx) {
    ctx.complete(timer.id, DONE);
    return state;
  },
  onRequest(state, { id }, ctx) {
    ctx.reply(id, { kind: 'hello' });
    return state;
  },
  onReply(state, { tag }, ctx) {
    ctx.complete(tag, DONE);
    return state;
  },
  onFailure(state, { tag }, ctx) {
    ctx.complete(tag, DONE);
    return state;
  },
});

const step = (make: () => ClerkTypes['Operation']) => ({
  description: 'A step.',
  step: true,
  arguments: settings({}),
  make,
});

const keys = settings({ lost: z.boolean().optional() });
const isOpen = (world: World<ClerkTypes>) => world.process(0).state.isOpen;

export const clerks = defineSystem<ClerkTypes>({
  name: 'clerks',
  settings: settings({ refuses: z.boolean().default(false) }),
  roles: { clerk, guard: clerk },
  membership: {
    participants: { clerk: keys, guard: keys },
    populate(config, { participants, nodes }) {
      if ((config as { refuses: boolean }).refuses) throw new SetupError('the clerks stay at home');
      if (participants.length > 0)
        return participants.map(({ role, name, host, settings: boot }) => ({ role, name, host, boot }));
      return Array.from({ length: nodes ?? 2 }, () => ({ role: 'clerk', name: null, host: null, boot: null }));
    },
    isOutside: ({ state }) => state.isLost,
  },
  operations: {
    ask: {
      description: 'A question. With the verdict `skipped` there is nothing to ask.',
      arguments: settings({ takes: zDuration.optional(), verdict: z.string().optional() }),
      make: ({ takes = 1_000, verdict = 'correct' }) =>
        verdict === 'skipped' ? null : { kind: 'ask', takesUs: Number(takes), verdict: String(verdict) },
    },
    call: {
      description: 'A request to the first clerk.',
      arguments: settings({ message: z.string(), timeout: zDuration }),
      make: ({ message, timeout }) => ({ kind: 'call', message: String(message), timeoutUs: Number(timeout) }),
    },
    close: step(() => ({ kind: 'door', isOpen: false })),
    open: step(() => ({ kind: 'door', isOpen: true })),
    shout: step(() => ({ kind: 'shout' })),
    faint: step(() => ({ kind: 'faint' })),
  },
  judge: {
    verdict(_judged, _atStart, { operation }) {
      if (operation.kind !== 'ask') return { verdict: 'correct' };
      const { verdict, takesUs } = operation;
      return { verdict, measures: { wait: takesUs, visits: 1 }, ...(verdict === 'wrong' && { why: 'it lied' }) };
    },
    verdicts: {
      correct: { good: true, description: 'Right.' },
      fair: { good: true, description: 'Good enough.' },
      stale: { good: false, description: 'Too old.' },
      wrong: { good: false, description: 'Not right.' },
    },
  },
  properties: {
    open: {
      description: 'The first door is open.',
      source: 'the sign',
      check: (world) => (isOpen(world) ? null : { message: `closed at ${world.nowUs / 1e6}s`, processes: [0] }),
      touchedBy: (before, after) => before.isOpen !== after.isOpen,
    },
    closed: { description: 'The first door is closed.', check: (world) => (isOpen(world) ? 'it is open' : null) },
    honest: { description: 'No answer is wrong.', aboutAnswers: true, check: () => null },
  },
  metrics: {
    visits: { unit: '', description: 'Always 1.' },
    wait: { unit: 'us', description: 'The time to the answer.' },
    doors: { unit: 'doors', description: 'Open doors.', wholeRun: true },
    age: { unit: 'us', description: 'The whole time.', wholeRun: true },
    'time to open': { unit: 'us', description: 'Until the door is open for good.', watches: 'open' },
    'time to close': { unit: 'us', description: 'It never ends.' },
  },
  gauges: (world) => ({ doors: isOpen(world) ? 1 : Number.NaN, age: world.nowUs }),
  summary: ({ world }) => ({
    age: world.nowUs,
    'time to open': isOpen(world) ? 0 : Number.NaN,
    'time to close': Number.POSITIVE_INFINITY,
  }),
  describe: { operation: ({ kind }) => kind, outcome: ({ kind }) => kind },
}) as unknown as System;

const CLERKS = new Map([['clerks', clerks]]);

/** The plan of ten seconds with these lines of a scenario. */
export function clerksPlan(lines: string) {
  return loadText(`system: clerks\nduration: 10s\n${lines}`, { systems: CLERKS }).plan;
}

export function clerksRun(lines: string, until = '10s'): Simulation {
  const simulation = new Simulation(clerksPlan(lines), { keepFirst: Number.POSITIVE_INFINITY });
  simulation.runUntil(parseDuration(until) ?? 0);
  return simulation;
}

/** `script:` with these entries. */
export const script = (...entries: readonly string[]) => `script:\n${entries.map((each) => `  - ${each}\n`).join('')}`;

export const ask = (at: string, takes = '1ms', verdict = 'correct', node = 0) =>
  `{ at: ${at}, ask: { node: ${node}, takes: ${takes}, verdict: ${verdict} } }`;

/** A step of the first clerk. */
export const does = (at: string, what: string) => `{ at: ${at}, step: { node: 0, do: ${what} } }`;

export const ABOUT = { title: 'A test', file: 'a.yaml', overrides: [] };

export const clerksReport = (lines: string, until?: string) => reportOf(clerksRun(lines, until), ABOUT);
