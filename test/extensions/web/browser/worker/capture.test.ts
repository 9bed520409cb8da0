/** After any actions, a captured run opens as it was on the screen. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeRun, encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { captureFile, captureRun } from '../../../../../extensions/web/browser/worker/capture.ts';
import { type OpenedRun, openSession } from '../../../../../extensions/web/browser/worker/session.ts';
import { createWorkerState, requireSession } from '../../../../../extensions/web/browser/worker/state.ts';
import { jsonScriptTag, runData } from '../../../../../extensions/web/page/html.ts';
import type { RunData } from '../../../../../player/recording/run-data.ts';
import type { SessionAction } from '../../../../../player/session/action.ts';
import { bookmark, crashOf, GREETINGS } from '../../../../player/open.ts';
import { runs } from '../../../../support/long.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { TestClock } from '../../../../support/ui/clock.ts';

function open(run: RunData, actions: readonly SessionAction[] = []) {
  const clock = new TestClock();
  const state = createWorkerState(systems, clock);
  let opened: OpenedRun;
  void openSession({ run, progress: null }, state, (update) => {
    if ('opened' in update) opened = update.opened;
  });
  const { session } = requireSession(state);
  clock.pass(100);
  for (const action of actions) {
    session.act(action);
    session.act({ kind: 'pause' });
    clock.pass(100);
  }
  const { view, differs } = session.getSnapshot();
  const { nowUs, fingerprint, finished, bookmarks, timeline } = view;
  const marks = [...new Set(bookmarks.map((each) => view.texts.marker(each)))].sort();
  const changes = timeline.injections.map(({ label }) => label);
  return { state, opened, screen: { nowUs, fingerprint, finished, marks, changes, differs } };
}

const goTo = (seconds: number): SessionAction => ({ kind: 'goTo', timeUs: seconds * 1e6 });
const crash: SessionAction = { kind: 'whatIf', action: crashOf('greeter-1') };
const action = fc.oneof<fc.Arbitrary<SessionAction>[]>(
  fc.nat(40).map((n) => ({ kind: 'goTo', timeUs: n * n * 10_000 })),
  fc.constantFrom(1, -1).map((events) => ({ kind: 'step', events })),
  fc.constantFrom('greeter-1', 'greeter-2').map((name) => ({ kind: 'whatIf', action: crashOf(name) })),
  fc.nat(99).map((n) => bookmark(`mark ${n}`)),
  fc.record({ kind: fc.constantFrom('goToBookmark', 'deleteBookmark'), index: fc.nat(1) }),
  fc.record({ kind: fc.constantFrom('switchTo', 'deleteBranch'), timeline: fc.nat(2) }),
);

const viaLink = async (run: RunData) => decodeRun(await encodeRun(run));
const viaHtml = (run: RunData) => JSON.parse(/>(.*)<\/script>/s.exec(jsonScriptTag(run))[1]);

test.each([
  ['link', undefined, viaLink],
  ['HTML file', undefined, viaHtml],
  ['submission', { name: 'Ana', notes: '' }, viaHtml],
])('its %s reopens the screen, also if the run came from a link', async (_, sheet, store) => {
  const property = fc.property(
    fc.array(action),
    fc.array(action),
    fc.nat(9).map(String),
    async (before, actions, seed) => {
      const scenario = runData({ file: 'a.yaml', text: GREETINGS }, { seed, overrides: ['network.latency=7ms'] });
      const link = { ...scenario, ...captureRun({}, open(scenario, before).state) };
      const { state, screen } = open(link, actions);
      const stored = await store({ ...link, ...captureRun({ sheet }, state) });
      const reopened = open(stored).screen;
      // The web UI warns of a difference if these are not equal.
      expect(reopened.fingerprint).toBe(stored.fingerprint);
      // Two branches with equal changes share their bookmarks afterwards.
      expect(reopened).toEqual({ ...screen, marks: expect.arrayContaining(screen.marks) });
    },
  );
  const examples: [SessionAction[], SessionAction[]][] = [
    [[goTo(2), crash], [goTo(4)]],
    [[goTo(2), crash, goTo(1)], [bookmark('before the crash')]],
    [[bookmark('shared'), crash], [{ kind: 'switchTo', timeline: 0 }]],
    [[bookmark('deleted')], [{ kind: 'deleteBookmark', index: 0 }]],
  ];
  await fc.assert(property, { numRuns: runs(60), examples: examples.map((each) => [...each, '1']) });
});

test('the editor gets the scenario, the seed and the overrides of an opened recording, and runs them without its changes', () => {
  const original = runData({ file: 'a.yaml', text: GREETINGS }, { seed: '5', overrides: ['network.latency=7ms'] });
  const { recording } = captureRun({}, open(original, [goTo(2), crash, goTo(4)]).state);
  const file = runData({ file: 'a.recording', text: '' }, { recording });
  const { scenario, settings } = open(file).opened;
  const edited = { ...file, scenario, ...settings, recording: null };
  const [unchanged, changed] = [original, file].map((run) => open(run, [goTo(4)]).screen);
  expect(open(edited, [goTo(4)]).screen).toEqual(unchanged);
  expect(changed.fingerprint).not.toBe(unchanged.fingerprint);
});

test('a submission with a bookmark opens at the submitted moment, and not as a lesson', () => {
  const run = runData({ file: 'a.yaml', text: GREETINGS }, {});
  const { state } = open(run, [goTo(1), bookmark('Early'), goTo(9)]);
  const reopened = open({ ...run, ...captureRun({ sheet: { name: 'Ana', notes: '' } }, state) });
  expect(requireSession(reopened.state).session.getSnapshot()).toMatchObject({ lesson: null, view: { nowUs: 9e6 } });
});

const trunk: SessionAction = { kind: 'switchTo', timeline: 0 };
const ANA = { name: 'Ana', notes: '' };

test.each([
  ['a crash', [crash], undefined, false],
  ['a crash on another branch', [crash, trunk], undefined, false],
  ['a bookmark on another branch', [crash, bookmark('Down'), trunk], undefined, false],
  ['a submitted crash with its bookmark', [crash, bookmark('Down')], ANA, false],
  ['a branch beside the submitted one', [crash, bookmark('Down'), trunk], ANA, true],
])('%s counts as saved only if the file has it', (_, actions, sheet, staysUnsaved) => {
  const run = runData({ file: 'a.yaml', text: GREETINGS }, {});
  const { state } = open(run, [goTo(2), ...actions]);
  const isUnsaved = ({ savedWork, session }) => savedWork.isStale() || session.getSnapshot().hasUnsavedEdits;
  captureRun({ sheet }, state);
  expect(isUnsaved(state)).toBe(true);
  const file = { ...run, ...captureFile({ sheet }, state) };
  expect(isUnsaved(state)).toBe(staysUnsaved);
  expect(file.recording?.includes('crash greeter-1') === true).toBe(!staysUnsaved);
  expect(isUnsaved(open(file).state)).toBe(false);
});

test('a file has all branches, and opens at the moment on the screen', () => {
  const run = runData({ file: 'a.yaml', text: GREETINGS }, {});
  const other: SessionAction = { kind: 'whatIf', action: crashOf('greeter-2') };
  const { state, screen } = open(run, [goTo(2), crash, goTo(3), trunk, goTo(1), other, goTo(4)]);
  const reopened = open({ ...run, ...captureFile({}, state) });
  const labels = reopened.state.session.player.timelines.flatMap(({ injections }) =>
    injections.map(({ label }) => label),
  );
  expect(labels).toEqual(['crash greeter-1', 'crash greeter-2']);
  expect(reopened.screen).toEqual(screen);
});

test('the file of a run with bookmarks is a lecture, and opens at its start', () => {
  const run = runData({ file: 'a.yaml', text: GREETINGS }, { event: 3 });
  const { state } = open(run, [goTo(2), bookmark('Here')]);
  const reopened = open({ ...run, ...captureFile({}, state) });
  expect(reopened.screen).toMatchObject({ nowUs: 0, marks: [expect.stringContaining('Here')] });
  expect(reopened.state.session.getSnapshot().lecture.boundary).toBe('start of lecture');
});
