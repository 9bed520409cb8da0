/**
 * How the cost of a run grows with its nodes and its duration, without a clock: the code that it
 * executes, the bytes that it allocates, and what it keeps. Time itself is for `npm run bench`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { afterAll, describe, expect, test } from 'vitest';
import { type Work, WorkCounter } from './work-counter.ts';

// Before anything of ours is loaded: what is loaded later is counted branch by branch.
const counter = new WorkCounter();
const { pholdRun } = await import('./loads/phold.ts');
const { chordRun } = await import('./loads/chord.ts');
const { ringRun } = await import('./loads/timers.ts');
const { EFFECT_LOADS, effectRun } = await import('./loads/effects.ts');
const { SECOND } = await import('../../../sim/index.ts');
const { systems } = await import('../../../protocols/registry.ts');
const { reportOf } = await import('../../../sim/report/report.ts');
const { loadText, runText } = await import('../../support/load-text.ts');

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

const LOADS: Readonly<Record<string, (nodes: number) => Run>> = {
  PHOLD: pholdRun,
  Chord: chordRun,
  'timers that are cancelled': (nodes) => ringRun(nodes, 'cancelled'),
};

test.each(Object.keys(LOADS))('%s: with ten times the nodes, an event costs more only in the event list', (load) => {
  const [few, many] = [workOf(LOADS[load](200)), workOf(LOADS[load](2_000))];
  // The counters count: no event is free.
  expect(Math.min(few.stretches, few.bytes)).toBeGreaterThan(EVENTS);
  expect(many.stretches / few.stretches, many.most.join('; ')).toBeLessThan(Math.log2(2_000) / Math.log2(200));
  expect(many.bytes / few.bytes).toBeLessThan(1.25);
});

test.each(Object.entries(EFFECT_LOADS))('%s: ten times as many cost about ten times as much', (_, load) => {
  const [few, many] = [300, 3_000].map((nodes) => {
    const run = effectRun(load, nodes);
    return counter.count(() => run.run());
  });
  expect(many.stretches / few.stretches, many.most.join('; ')).toBeLessThan(15);
  expect(many.bytes / few.bytes).toBeLessThan(20);
});

/** Bytes that are reachable: the heap after a full collection, and array buffers. */
function reachableBytes(): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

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
    // Five numbers, and a hundredth of a whole record.
    expect(bytes / lookups).toBeLessThan(100);
  });

  test('of a Chord node: its state, timers, requests and messages', () => {
    const before = reachableBytes();
    const run = chordRun(2_000);
    run.runUntil(20 * SECOND);
    const bytes = (reachableBytes() - before) / 2_000;
    // Asked for afterwards, so that it is still there when it is measured.
    expect(run.events).toBeGreaterThan(2_000);
    // A million nodes fit in 4 GiB, with a third more for garbage.
    expect(1e6 * bytes * (4 / 3)).toBeLessThan(4 * 2 ** 30);
  });
});

/** For each system, a run with clients and failures. */
const RUNS: Readonly<Record<string, string>> = {
  supernode: 'supernode-hardened.yaml',
  chord: 'chord-recursive.yaml',
  superpeer: 'superpeer-crashes.yaml',
  news: 'news-failures.yaml',
  gossip: 'gossip-churn.yaml',
};

test.each([...systems.keys()])('%s: an event costs no more in a longer run, with judge and report', (system) => {
  expect(RUNS, 'add a run for this system').toHaveProperty(system);
  const text = readFileSync(join(import.meta.dirname, '../../e2e/scenarios/testdata/metrics', RUNS[system]), 'utf8');
  // The schema of the system is made only once.
  loadText(text);
  const [short, long] = ['2m', '8m'].map((duration) => {
    let events = 0;
    const work = counter.count(() => {
      const simulation = runText(text.replace(/^duration: .*$/m, `duration: ${duration}`));
      reportOf(simulation, { title: '', file: 'a.yaml', overrides: [], transcript: { answers: 'all', only: [] } });
      ({ events } = simulation);
    });
    return { ...work, events };
  });
  expect(long.events).toBeGreaterThan(2 * short.events);
  expect(long.stretches / long.events, long.most.join('; ')).toBeLessThan(1.25 * (short.stretches / short.events));
});
