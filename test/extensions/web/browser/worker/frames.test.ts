import { expect, test } from 'vitest';
import { handle } from '../../../../../extensions/web/browser/worker/requests.ts';
import { openSession } from '../../../../../extensions/web/browser/worker/session.ts';
import { createWorkerState } from '../../../../../extensions/web/browser/worker/state.ts';
import { runData } from '../../../../../extensions/web/page/html.ts';
import { GREETINGS } from '../../../../player/open.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { TestClock } from '../../../../support/ui/clock.ts';

test('a UI that is still drawing gets no frame, and then only the latest one', () => {
  const clock = new TestClock();
  const state = createWorkerState(systems, clock);
  const playing: boolean[] = [];
  const run = runData({ file: 'a.yaml', text: GREETINGS }, {});
  void openSession({ run, progress: null }, state, (update) => 'frame' in update && playing.push(update.frame.playing));
  const send = (request: object) => {
    handle(request as never, state, () => {});
    clock.pass(500);
  };
  send({ kind: 'act', action: { kind: 'play' } });
  send({ kind: 'act', action: { kind: 'pause' } });
  expect(playing).toEqual([true]);
  for (const _ of [1, 2, 3]) send({ kind: 'nextFrame' });
  expect(playing).toEqual([true, false]);
});
