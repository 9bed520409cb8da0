/**
 * What an event costs, guarded without a clock: the code that it executes, the bytes that it allocates, and what is kept of it. A run that has lost
 * half of its speed to more code, more garbage or more memory has more of one of these; what a figure is now stands beside its bound.
 * (Time itself is for `npm run bench`.)
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { type Work, WorkCounter } from './work-counter.ts';

// Before anything of ours is loaded: what is loaded later is counted branch by branch.
const counter = new WorkCounter();
const { pholdRun } = await import('../../../bench/phold.ts');
const { chordRun } = await import('../../../bench/chord.ts');
const { ringRun } = await import('../../../bench/timers.ts');
const { reachableBytes } = await import('../../../bench/measure.ts');
const { SECOND } = await import('../../../sim/index.ts');
const { systems } = await import('../../../protocols/registry.ts');
const { problemsOf, run } = await import('../../e2e/scenarios/sweep.ts');

/** What of a simulation is needed here; the loads have types of their own. */
interface Run {
  readonly events: number;
  runUntil(timeUs: number, atMost?: number): number;
}

/** Until the compiler has settled. */
const WARM_UP = 40_000;
const EVENTS = 20_000;

/** The work of that many events in a run that has settled. */
function workOf(run: Run): Work {
  run.runUntil(Infinity, WARM_UP);
  const before = run.events;
  const work = counter.count(() => {
    run.runUntil(Infinity, EVENTS);
  });
  expect(run.events - before).toBe(EVENTS);
  return work;
}

afterAll(() => counter.stop());

/** By load: a figure for each event as it is now, and at most. A fifth more is not by chance: the same run does the same. */
const LOADS: Readonly<Record<string, { make(): Run; stretches: Bound; bytes: Bound }>> = {
  PHOLD: { make: () => pholdRun(500), stretches: { now: 140, most: 168 }, bytes: { now: 356, most: 427 } },
  Chord: { make: () => chordRun(200), stretches: { now: 151, most: 179 }, bytes: { now: 538, most: 646 } },
  'timers that are cancelled': {
    make: () => ringRun(500, 'cancelled'),
    stretches: { now: 80, most: 96 },
    bytes: { now: 516, most: 619 },
  },
};

interface Bound {
  readonly now: number;
  readonly most: number;
}

describe('for each event', () => {
  for (const [load, { make, stretches, bytes }] of Object.entries(LOADS)) {
    test(`${load}: no more code, and no more bytes`, () => {
      const work = workOf(make());
      const told = `an event executed most in ${work.most.join('; ')}`;
      expect(work.stretches / EVENTS, `${told}; it was ${stretches.now}`).toBeLessThan(stretches.most);
      expect(work.bytes / EVENTS, `it was ${bytes.now} bytes`).toBeLessThan(bytes.most);
      // The counters count: a loop of this length cannot be less.
      expect(work.stretches / EVENTS).toBeGreaterThan(20);
      expect(work.bytes / EVENTS).toBeGreaterThan(20);
    });
  }

  test('ten times the nodes execute no more code, except in the event list', () => {
    const few = workOf(chordRun(200));
    const many = workOf(chordRun(2_000));
    expect(many.stretches / few.stretches, many.most.join('; ')).toBeLessThan(1.25);
    expect(many.bytes / few.bytes).toBeLessThan(1.25);
  });
});

describe('what stays in memory', () => {
  test('of a lookup: its numbers in the history', () => {
    // Enough that other memory, such as compiled code and half-filled buffers, is small beside them.
    const run = chordRun(500);
    run.runUntil(100 * SECOND);
    const before = reachableBytes();
    const answered = run.summary().countEnded('lookup');
    run.runUntil(1_000 * SECOND);
    const bytes = reachableBytes() - before;
    const lookups = run.summary().countEnded('lookup') - answered;
    expect(lookups).toBeGreaterThan(40_000);
    // Three numbers, and a hundredth of a whole record.
    expect(bytes / lookups).toBeLessThan(100);
  });

  test('of a Chord node: its state, timers, requests and messages', () => {
    const before = reachableBytes();
    const run = chordRun(2_000);
    run.runUntil(20 * SECOND);
    const bytes = (reachableBytes() - before) / 2_000;
    // Asked for afterwards, so that it is still there when it is measured.
    expect(run.events).toBeGreaterThan(2_000);
    // Now 2,525; more nodes share more.
    expect(bytes).toBeLessThan(3_030);
  });
});

/** A run with clients and failures for each system, and how many million stretches it executes, with judge and report. */
const RUNS: Readonly<Record<string, readonly [file: string, now: number]>> = {
  supernode: ['supernode-hardened.yaml', 2.43],
  chord: ['chord-recursive.yaml', 0.67],
  superpeer: ['superpeer-crashes.yaml', 2.71],
  news: ['news-failures.yaml', 4.7],
  gossip: ['gossip-churn.yaml', 1.68],
};

describe('a whole run', () => {
  test.each([...systems.keys()])('of %s executes no more code', (system) => {
    expect(RUNS, 'add a run for this system').toHaveProperty(system);
    const [file, now] = RUNS[system];
    const text = readFileSync(join(import.meta.dirname, '../../e2e/scenarios/testdata/metrics', file), 'utf8');
    // The schema of the system is made only once.
    problemsOf(text);
    const work = counter.count(() => run(text));
    expect(work.stretches / 1e6, `it was ${now} million; most in ${work.most.join('; ')}`).toBeLessThan(1.2 * now);
  });
});
