/** The recording that the web UI saves or links to, opened again. */
import { expect, test } from 'vitest';
import { captureRun } from '../../../../../extensions/web/browser/worker/capture.ts';
import { exportRecording } from '../../../../../extensions/web/browser/worker/downloads.ts';
import { openSession } from '../../../../../extensions/web/browser/worker/session.ts';
import { createWorkerState, requireSession } from '../../../../../extensions/web/browser/worker/state.ts';
import { runData } from '../../../../../extensions/web/page/html.ts';
import type { RunData } from '../../../../../player/recording/run-data.ts';
import type { SessionAction } from '../../../../../player/session/action.ts';
import { bookmark, crashOf, GREETINGS } from '../../../../player/open.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { TestClock } from '../../../../support/ui/clock.ts';

const SCENARIO = runData({ file: 'a.yaml', text: GREETINGS }, {});

function open(run: RunData, ...actions: readonly SessionAction[]) {
  const clock = new TestClock();
  const state = createWorkerState(systems, clock);
  void openSession({ run, progress: null }, state, () => {});
  const { session } = requireSession(state);
  for (const action of [{ kind: 'pause' } as const, ...actions]) {
    session.act(action);
    clock.pass(100);
  }
  const save = (isLink: boolean): RunData => ({
    ...run,
    recording: (isLink ? captureRun({}, state).recording : exportRecording({}, state).text) ?? run.recording,
  });
  return { ...session.getSnapshot(), save };
}

const goTo = (seconds: number) => ({ kind: 'goTo', timeUs: seconds * 1e6 }) as const;
const crash = (name: string) => [goTo(1.5), { kind: 'whatIf', action: crashOf(name) }, goTo(3)] as const;
const taught = () => open(SCENARIO, ...crash('greeter-1'), { kind: 'switchTo', timeline: 0 }, ...crash('greeter-2'));
const listChanges = (run: RunData) =>
  open(run).view.timelines.flatMap(({ timeline }) => timeline.injections[0]?.label ?? []);

test('a download has every branch, and a link only the branch on the screen', () => {
  expect(listChanges(taught().save(false))).toEqual(['crash greeter-1', 'crash greeter-2']);
  expect(listChanges(taught().save(true))).toEqual(['crash greeter-2']);
});

test.each([1, 2])('a link into part %d of a lecture opens there, and has the other part', (part) => {
  const { view, save } = open(taught().save(false), { kind: 'switchTo', timeline: part }, goTo(2.5));
  expect(open({ ...save(true), event: view.events })).toMatchObject({
    lecture: { part, parts: 2 },
    view: { fingerprint: view.fingerprint },
  });
});

test('a link to a run with a bookmark opens as a lecture', () => {
  const link = open(SCENARIO, bookmark('Predict'), ...crash('greeter-1')).save(true);
  expect(open(link)).toMatchObject({ lesson: null, lecture: { bookmarks: [{ title: 'Predict' }] } });
});
