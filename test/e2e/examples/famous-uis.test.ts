/** What the screens do for the small systems of the gallery. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { payments } from '../../../docs/examples/famous/paid-twice/payments.ts';
import { fencing } from '../../../docs/examples/famous/two-holders/fencing.ts';
import { twoPhaseCommit } from '../../../docs/examples/famous/two-phase-commit/two-phase-commit.ts';
import { lanes } from '../../../lib/protocol.ts';
import { systemsWith } from '../../../lib/test/scenario.ts';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { Session } from '../../../player/session/session.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { teaching } from '../../support/ui/memory-disk.ts';

/** With the plain scene that a user's own system would have. */
const fencingInLanes = { ...fencing, scene: lanes(({ role }) => [[role]]) };
const systems = new Map([...systemsWith(payments), ...systemsWith(fencingInLanes), ...systemsWith(twoPhaseCommit)]);

function lesson(entry: string) {
  const file = `docs/examples/famous/${entry}/${entry}.recording`;
  const recording = readRecording(readFileSync(file), file);
  const loaded = loadScenario(recording.scenario.text, { file, systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const { plan, scenario } = loaded;
  const clock = new TestClock();
  const session = new Session({
    plan,
    scenario,
    edits: { overrides: [], seed: undefined },
    clock,
    speed: { kind: 'time', factor: 1 },
    playing: false,
    recordings: teaching(recording, scenario),
    fail(error) {
      throw error;
    },
  });
  clock.pass(1000);
  /** Goes to a stop, counted from 0, or goes on. */
  return (stop?: number) => {
    session.act({ kind: 'lesson', step: stop === undefined ? { kind: 'next' } : { kind: 'goTo', stop } });
    clock.pass(5000);
    return session.getSnapshot();
  };
}

test('a stop with "panel: why" shows its note, then the explanation, and then the lesson goes on', () => {
  const go = lesson('paid-twice');
  expect(go(2).explanation).toBeNull();
  expect(go()).toMatchObject({
    lesson: { state: { stop: 2 } },
    explanation: { question: 'Why did operation #0 (pay €10, at shop) get the verdict "wrong"?' },
  });
  expect(go()).toMatchObject({ lesson: { state: { stop: 3 } }, explanation: null });
});

test('an explanation tells a request before its lost answer', () => {
  const go = lesson('paid-twice');
  go(2);
  const steps = go().explanation?.steps.filter(({ entry }) => entry.timeUs === 1_050_000);
  expect(steps?.map(({ entry }) => entry.kind)).toEqual(['request', 'loss']);
});

test('a stop shows its own request, with what that sent after a pause', () => {
  const go = lesson('two-holders');
  const wordsAt = (stop: number) => go(stop).view.scene.arrows.map(({ words }) => words[0]);
  expect(wordsAt(0)).toEqual(['acquire', 'read, token 1']);
  expect(wordsAt(1)).toEqual(['acquire', 'read, token 2']);
  expect(wordsAt(2)).toEqual(['write 1, token 1']);
});

test('on the page, lanes without members use the height, and have their labels above them', () => {
  const { scene } = lesson('two-holders')(1).view;
  const { nodes: spots, texts } = arrangeScene(scene, {
    width: 46,
    height: 42,
    isTerminal: false,
    widthOf: ({ length }) => length,
  });
  const labels = texts.filter(({ isLabel }) => isLabel);
  expect(labels.map(({ x }) => x).sort()).toEqual(spots.map(({ x }) => x).sort());
  expect(Math.max(...labels.map(({ y }) => y))).toBeLessThan(spots[0].y);
  expect(Math.max(...texts.map(({ y }) => y))).toBeGreaterThan(30);
});

test('in a sequence diagram, a crashed process receives nothing, and gives no response', () => {
  const rows = lesson('two-phase-commit')(1).figure?.panes[0]?.sequence?.rows ?? [];
  expect(rows.filter(({ text }) => text === 'vote yes').map(({ kind }) => kind)).toEqual(['lost', 'lost']);
  expect(rows.filter(({ kind }) => kind === 'event').map(({ text }) => text)).toEqual(['transfer €10', 'no response']);
});
