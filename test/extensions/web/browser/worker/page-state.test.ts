import { expect, test } from 'vitest';
import { goToRow } from '../../../../../extensions/web/browser/components/events.tsx';
import { toPageState } from '../../../../../extensions/web/browser/worker/page-state.ts';
import { crashOf, GREETINGS, open, QUIET } from '../../../../player/open.ts';
import { crashAt, recordingOf, replaying } from '../../../../player/recorded.ts';

test('a click on an injected fault goes to that fault, and not to the event before it', () => {
  const { goTo, act } = open(QUIET);
  goTo(2.5);
  act({ kind: 'whatIf', action: crashOf('greeter-1') });
  const [crash] = toPageState(goTo(9), '').markers.filter(({ kind }) => kind === 'fault');
  expect(act(goToRow(crash)).view).toMatchObject({ nowUs: 2.5e6, counts: { down: 1 } });
});

test('an injected fault has one mark, also before the run has reached it', () => {
  const { goTo } = replaying(recordingOf([crashAt(8, 1.5, 'greeter-0')], { event: 8, us: 1.5e6 }));
  const marksAt = (seconds: number) => {
    const { markers, laterFaults } = toPageState(goTo(seconds), '');
    return [...markers, ...laterFaults].filter(({ kind }) => kind === 'fault').map(({ us }) => us);
  };
  expect([0.5, 2, 0.5].map(marksAt)).toEqual([[1.5e6], [1.5e6], [1.5e6]]);
});

test('the timeline and the events have each request that the counts have, also an aborted or unserved one', () => {
  const { goTo, act } = open(GREETINGS);
  goTo(1.01);
  act({ kind: 'whatIf', action: crashOf('greeter-0') });
  const { counts, wrong, eventRows } = toPageState(goTo(9), '');
  // greeter-0 greets at 1s, and is to greet at 4s. It does not respond at 6s.
  expect(wrong.map(({ text }) => text.split(' → ')[1])).toEqual([
    'no result (aborted)',
    'no result (unserved)',
    'wrong (in vain)',
  ]);
  expect(counts).toMatchObject({ wrong: 1, noResult: 2 });
  expect(eventRows.filter(({ isWrong }) => isWrong)).toHaveLength(3);
});
