/**
 * A user who does one thing after another, often without waiting for a frame. Each session must show the true run,
 * and complete its recording. The first walk of each kind is pinned step by step, and the others by a digest of the
 * same lines. To see one of those in full, change `IN_FULL`.
 */
import { expect, test, vi } from 'vitest';
import type { SessionAction } from '../../session/action.ts';
import type { SessionState } from '../../session/state.ts';
import { sha256Hex } from '../../sim/base/hash.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { type Draws, drawsOf } from './draws.ts';
import { times } from './fixtures.ts';
import { BEATS, bookmark, crashOf, GREETINGS, glance, loaded, open } from './open.ts';
import { crashAt, learning, recordingOf, replaying, stopAt } from './recorded.ts';
import { screenLines } from './screen-text.ts';
import { straightFingerprint } from './straight.ts';
import { workOf } from './work.ts';

const IN_FULL = 0;
const STEPS = 24;

const EXPECTING = `${GREETINGS}expect: [ all are up: always ]\n`;
const LIVELY = `${BEATS.replace('1000s', '60s')}workload: [ { greet: { rate: 1/s } } ]\nfaults: [ { at: 30s, crash: greeter-2 } ]\n`;
const choices = { peers: ['greeter-0', 'greeter-1'], right: 'greeter-1' };
const STOPS = recordingOf(
  [
    stopAt(8, 1.5, { title: 'One', look: 'greeter-1', ask: 'Who?', choices, hide: ['way'] }),
    stopAt(13, 2.2, { title: 'Two' }),
    crashAt(13, 2.5, 'greeter-1'),
    stopAt(13, 2.6, { title: 'Three', look: 'greeter-0' }),
    stopAt(17, 4.5, { title: 'Four', panel: 'why' }),
  ],
  { event: 19, us: 5_500_000 },
);

const recorded = (text: string) =>
  open(text, { recordings: diskWith({ scenario: loaded(text).scenario, record: 'a' }) });

const KINDS: Readonly<Record<string, readonly [walks: number, start: () => ReturnType<typeof open>]>> = {
  'a small run that is recorded': [8, () => recorded(EXPECTING)],
  'a lively run on a slow machine': [
    2,
    () => {
      const opened = recorded(LIVELY);
      opened.clock.costMs = 3;
      return opened;
    },
  ],
  'a recording': [8, () => replaying(STOPS)],
  'a recording of another run': [3, () => replaying(STOPS, GREETINGS.replace('at: 4s', 'at: 4.2s'))],
  'a lesson': [12, () => learning(STOPS)],
};

function actionOf({ below, oneOf }: Draws, { view, lesson }: SessionState): SessionAction {
  if (lesson !== null && below(5) < 2) {
    const step = oneOf([
      { kind: 'next' },
      { kind: 'next' },
      { kind: 'next' },
      { kind: 'back' },
      { kind: 'goTo', stop: below(5) },
      { kind: 'choose', text: 'greeter-1' },
    ]);
    return { kind: 'lesson', step };
  }
  const direction = oneOf([1, 1, -1]);
  const speed = oneOf([{ kind: 'time', factor: 10 }, { kind: 'events', perSecond: 16 }, { kind: 'max' }]);
  const line = below(view.timelines.length);
  const timeUs = (below(21) * view.about.durationUs) / 20;
  return oneOf<SessionAction>([
    { kind: 'play', direction },
    { kind: 'play', direction, speed },
    { kind: 'pause' },
    { kind: 'halt' },
    { kind: 'step', events: direction * (1 + below(3)) },
    { kind: 'goTo', timeUs },
    { kind: 'goTo', timeUs: timeUs / 2 },
    { kind: 'goToEvent', event: below(25) },
    { kind: 'goToMarker', direction, which: oneOf(['all', 'chapters']) },
    { kind: 'goToMarker', direction, which: oneOf(['all', 'chapters', 'faults', 'wrong']) },
    { kind: 'select', peer: oneOf([null, 0, 1]) },
    { kind: 'follow' },
    { kind: 'hold', answer: oneOf([null, 0, 1, 2]) },
    { kind: 'stepRequest', direction },
    oneOf<SessionAction>([
      { kind: 'why' },
      { kind: 'why', answer: below(3) },
      { kind: 'without' },
      { kind: 'dismiss' },
    ]),
    { kind: 'whatIf', action: crashOf(`greeter-${below(3)}`) },
    { kind: 'operate', peer: 'greeter-0', operation: 'greet', arguments: { target: 1 }, follows: direction === 1 },
    { kind: 'switchTo', timeline: line },
    { kind: 'compare', timeline: line },
    bookmark('Here'),
  ]);
}

const digestOf = (value: unknown) => sha256Hex(JSON.stringify(value)).slice(0, 6);

/** All else that a screen gets. */
function restOf(state: SessionState): unknown {
  const { scene, flights, losses, answers, chapters, entries, timelines, counts, inspected, statistics } = state.view;
  // The pinned digests have the key of the action `switchTo` as `line`.
  const shown = screenLines(state).map((text) => text.replace('switchTo, timeline:', 'switchTo, line:'));
  const log = [entries.length, entries[0]?.event];
  const frontiers = timelines.map(({ frontier }) => frontier);
  const listed = answers.map(({ id }) => id);
  const marked = chapters.map(({ kind, event, timeUs }) => [kind, event, timeUs]);
  const step = inspected?.lastStep?.entry.event;
  return [shown, scene, flights, losses, listed, marked, log, frontiers, counts, step, statistics.event];
}

function walk(opened: ReturnType<typeof open>, seed: number): readonly string[] {
  const { session, state, wait } = opened;
  const draws = drawsOf(seed);
  const work = workOf(session.player);
  let frames = 0;
  session.subscribe(() => frames++);
  const lines = times(STEPS, () => {
    const action = actionOf(draws, state());
    const refusal = session.act(action);
    const atOnce = digestOf([refusal, restOf(state())]);
    const ms = draws.oneOf([0, 0, 40, 40, 40, 300]);
    if (ms > 0) wait(ms);
    const shown = state();
    const stop = shown.lesson === null ? '' : ` | stop ${shown.lesson.state.stop} from ${shown.lesson.from}`;
    const done = `${frames} frames, ${work.events} events, ${atOnce} ${digestOf(restOf(shown))}`;
    return `${JSON.stringify(Object.values(action)).replaceAll('"', '')} +${ms} ms: ${glance(shown)}${stop} (${done})`;
  });
  expect(session.player.simulation.fingerprint, `walk ${seed}`).toBe(straightFingerprint(session.player));
  const { simulation, made, problem, replay } = session.finish('stopped');
  expect([problem, simulation.injections], `walk ${seed}`).toEqual([null, []]);
  const file =
    made &&
    `${made.timeline} to ${made.recording.ended.event} at ${made.recording.ended.us}, ${made.recording.moments.length} moments`;
  return [...lines, `trunk to ${simulation.events}; recorded: ${file}; checked: ${replay?.simulation.events ?? null}`];
}

test('a session shows the true run whatever its user does, and answers as it did', async () => {
  // A lesson plays to its first stop before any work is counted.
  vi.spyOn(performance, 'now').mockReturnValue(0);
  const lines = Object.entries(KINDS).flatMap(([name, [count, start]], kind) => {
    const walks = times(count, (index) => walk(start(), 100 * kind + index));
    const digests = walks.map((each, index) => `walk ${index}: ${digestOf(each)}, ${each.at(-1)}`);
    return [`# ${name}`, ...walks[IN_FULL], ...digests, ''];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('walks-of-a-user.txt');
});
