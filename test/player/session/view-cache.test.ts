/** The view model is kept between frames, and must never be older than the session. */
import { expect, it } from 'vitest';
import { BEATS, open } from '../open.ts';
import { crashAt, recordingOf, replaying, stopAt } from '../recorded.ts';

it('shows the losses of a longer time as soon as the run plays faster', () => {
  const { session, state, goTo } = open(BEATS.replace('20ms', '20ms, loss: 100%'));
  goTo(2.9);
  session.act({ kind: 'play' });
  expect(state().view.losses).toEqual([]);
  session.act({ kind: 'setSpeed', speed: { kind: 'time', factor: 2 } });
  expect(state().view.losses).toHaveLength(6);
});

it('has other statistics after a change at the same event', () => {
  const cues = [
    stopAt(5, 1.02, { title: 'Before' }),
    crashAt(5, 1.02, 'greeter-0'),
    stopAt(5, 1.02, { title: 'After' }),
  ];
  const { act } = replaying(recordingOf(cues, { event: 5, us: 1.02e6 }));
  const aborted = () =>
    act({ kind: 'goToMarker', direction: 1, which: 'chapters' }).view.statistics.operations[0].aborted;
  expect([aborted(), aborted()]).toEqual([0, 1]);
});
