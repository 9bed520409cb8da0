/** A recorder follows the user, and says when it cannot go back. */
import { describe, expect, test } from 'vitest';
import type { Action } from '../../../sim/index.ts';
import { BranchRecorder } from '../../../sim/recording/branch-recorder.ts';
import type { Cue } from '../../../sim/recording/recorder.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { GOSSIP, originOf, planFrom } from '../../support/sim/recordings.ts';
import { clerksPlan, does, script } from '../../support/systems/clerks.ts';

const crash: Action = { kind: 'crash', who: [{ kind: 'name', name: 'n2' }], restartAfterUs: null, guard: false };
const remark = { title: 'Here' };
const at = (event: number, cue: { inject: Action; label: string } | { remark: typeof remark }): Cue => ({
  event,
  us: 0,
  ...cue,
});

test('plays in parts, up to an event and a time after it', () => {
  const recorder = new BranchRecorder(planFrom(GOSSIP), originOf(GOSSIP));
  expect(recorder.setTarget([], { event: 40, us: 0 })).toBe(true);
  // The six starts at time 0 were events too.
  recorder.play(20);
  expect(recorder.isAtTarget).toBe(false);
  expect(recorder.recording('stopped').ended.event).toBe(26);
  recorder.play(20);
  const { event, us } = recorder.recording('stopped').ended;
  expect(recorder.isAtTarget).toBe(true);
  expect(event).toBe(40);

  // Time passes after the event, but not as far as the next one.
  expect(recorder.setTarget([], { event: 40, us: us + 2 })).toBe(true);
  expect(recorder.isAtTarget).toBe(false);
  recorder.play(1);
  expect(recorder.isAtTarget).toBe(true);
  expect(recorder.recording('stopped').ended.us).toEqual(us + 2);
  expect(recorder.setTarget([], { event: 40, us: us + 1 })).toBe(false);
  expect(recorder.setTarget([], { event: 39, us: 0 })).toBe(false);
  expect(recorder.setTarget([], { event: 40, us: us + 2 })).toBe(true);

  // After another event, the time of an event counts again.
  expect(recorder.setTarget([], { event: 41, us: 0 })).toBe(true);
  recorder.play(1);
  expect(recorder.setTarget([], { event: 41, us: 0 })).toBe(true);
});

test('takes more cues, but no others in place of those that were played', () => {
  const recorder = new BranchRecorder(planFrom(GOSSIP), originOf(GOSSIP));
  const first = at(20, { inject: crash, label: 'crash n2' });
  const second = at(30, { remark });
  recorder.setTarget([first], { event: 25, us: 0 });
  recorder.play(Infinity);
  expect(recorder.setTarget([first, second], { event: 30, us: 0 })).toBe(true);
  recorder.play(Infinity);
  expect(recorder.recording('stopped').moments.map(({ kind, event }) => `${kind} ${event}`)).toEqual([
    'injection 20',
    'bookmark 30',
  ]);
  const until = { event: 50, us: 0 };
  const others: readonly (readonly Cue[])[] = [
    [first, second],
    [{ ...first }, { ...second }],
    [first],
    [first, at(30, { remark: { title: 'Here' } })],
    [at(20, { inject: { ...crash }, label: '' }), second],
    [first, first],
    [second, second],
    [first, { ...second, event: 29 }],
    [first, { ...second, us: 1 }],
  ];
  expect(others.map((cues) => recorder.setTarget(cues, until))).toEqual([
    true,
    true,
    false,
    false,
    false,
    false,
    false,
    false,
    false,
  ]);
});

const SECOND = 1_000_000;
const each = <T>(count: number, make: (number: number) => T) => Array.from({ length: count }, (_, i) => make(i + 1));

/** Events 1 and 2 are the starts. Event 3 is at 1s, and event 10 at 8s. */
const shouts = (count: number) => each(count, (second) => does(`${second}s`, 'shout'));
const PLAN = clerksPlan(script(...shouts(8)));
const ORIGIN = originOf('');
const CRASH: Action = { kind: 'crash', who: [{ kind: 'name', name: '1' }], restartAfterUs: null, guard: false };

const mark = (event: number, us = 0, remark = {}): Cue => ({ event, us, remark: { title: 'Here', ...remark } });
const spots = ({ moments, ended }: Recording) =>
  [...moments, ended].map(({ event, us }) => `${event} at ${us / SECOND}`);

describe('a recorder', () => {
  test('that follows a user refuses an event that the run does not have', () => {
    const recorder = new BranchRecorder(PLAN, ORIGIN);
    recorder.setTarget([], { event: 11, us: 0 });
    expect(() => recorder.play(99)).toThrow('the run has no event 11');
  });

  test('that follows a user counts the events on both sides of a cue, and lets no time pass before its event', () => {
    const recorder = new BranchRecorder(PLAN, ORIGIN);
    const cues = [mark(4)];
    recorder.setTarget(cues, { event: 9, us: 3.5 * SECOND });
    recorder.play(3);
    expect(spots(recorder.recording('stopped'))).toEqual(['4 at 2', '5 at 3']);
    expect(recorder.setTarget([{ event: 4, us: 0, inject: CRASH, label: '' }], { event: 9, us: 0 })).toBe(false);
    expect(recorder.setTarget([...cues, mark(4)], { event: 9, us: 0 })).toBe(false);
  });
});

const TWO_SHOUTS = clerksPlan(`nodes: 1\n${script(does('1s', 'shout'), does('2s', 'shout'))}`);

test('a recorder without an aim stays at the start', () => {
  const recorder = new BranchRecorder(TWO_SHOUTS, ORIGIN);
  expect(recorder.isAtTarget).toBe(true);
  recorder.play(9);
  expect(recorder.recording('stopped').ended).toMatchObject({ event: 1, us: 0 });
});

test('a recorder takes an earlier time for its event, as long as no time has passed', () => {
  const recorder = new BranchRecorder(TWO_SHOUTS, ORIGIN);
  recorder.setTarget([], { event: 2, us: 0 });
  recorder.play(1);
  expect(recorder.isAtTarget).toBe(true);
  expect(recorder.setTarget([], { event: 2, us: 0 })).toBe(true);
});
