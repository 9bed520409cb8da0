/** A recorder follows the user, and says when it cannot go back. */
import { expect, test } from 'vitest';
import type { Action } from '../../sim/index.ts';
import { BranchRecorder } from '../../sim/recording/branch-recorder.ts';
import type { Cue } from '../../sim/recording/recorder.ts';
import { GOSSIP, originOf, planFrom } from '../support/sim/recordings.ts';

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
  expect([recorder.isAtTarget, recorder.recording('stopped').ended.event]).toEqual([false, 26]);
  recorder.play(20);
  const { event, us } = recorder.recording('stopped').ended;
  expect([recorder.isAtTarget, event]).toEqual([true, 40]);

  // Time passes after the event, but not as far as the next one.
  expect(recorder.setTarget([], { event: 40, us: us + 2 })).toBe(true);
  expect(recorder.isAtTarget).toBe(false);
  recorder.play(1);
  expect([recorder.isAtTarget, recorder.recording('stopped').ended.us]).toEqual([true, us + 2]);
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
