/** The shipped lessons fit a terminal of 80 × 24, and their pictures do not give the answers away. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readRecording } from '../../sim/recording/read.ts';
import { recordAgain } from '../../sim/recording/recorder.ts';
import { bookmarksOf } from '../../sim/recording/recording.ts';
import { loadText } from '../support/load-text.ts';
import { SMALL } from '../support/ui/open-scenario.ts';
import { openLesson } from '../support/ui/toy.ts';

/** `lessons.test.ts` has the homework, whose digits are answers. */
const NAMES = readdirSync('scenarios/lessons')
  .filter((file) => !file.includes('homework'))
  .map((file) => file.replace('.recording', ''));

/** The lesson is recorded again: other tests check that its stored fingerprints still hold. */
function attend(name: string) {
  const stored = readRecording(readFileSync(`scenarios/lessons/${name}.recording`), name);
  const { plan } = loadText(stored.scenario.text, { overrides: stored.overrides });
  const recording = recordAgain(stored, plan, 'test', 1000);
  return { ...openLesson({ ...recording, lesson: stored.lesson }, { size: SMALL }), stops: bookmarksOf(recording) };
}

it.each(NAMES)('%s has room for every note, question and reason', (name) => {
  const { press, clock, screen, stops, dashboard } = attend(name);
  // The second order reaches the reasons that the first one misses.
  for (const letters of ['abc', 'cba']) {
    press('0');
    for (const [index, { title }] of stops.entries()) {
      press(String(index + 1));
      clock.pass(100);
      for (const letter of letters) {
        press(letter);
        const panel = screen().replace(/^.{0,39}/gm, '');
        expect(panel).toContain(title);
        expect(panel).toContain('⌫ back');
        expect(panel).not.toContain('more ↓');
      }
      expect(dashboard.ui.overlay).toBeNull();
    }
  }
});

describe('the picture of a stop', () => {
  const sceneAt = (lesson: ReturnType<typeof attend>, ...keys: readonly string[]) => {
    lesson.press(...keys);
    lesson.clock.pass(200);
    return lesson.session.getSnapshot().view.scene;
  };

  it('shows neither the owner of a key nor the way before the question about it is answered', () => {
    const lesson = attend('01-a-key-finds-its-peer');
    const shown = (...keys: readonly string[]) => {
      const { marks, arrows, links = [] } = sceneAt(lesson, ...keys);
      const key = marks.find(({ process }) => process === undefined);
      return { key: key?.label, owner: key?.isNamed, arrows: arrows.length, links: links.length };
    };
    expect(shown('2')).toEqual({ key: 'key 35', owner: false, arrows: 0, links: 0 });
    expect(shown('3')).toEqual({ key: 'key 51', owner: false, arrows: 0, links: 3 });
    expect(shown('a')).toEqual({ key: 'key 51', owner: true, arrows: 0, links: 3 });
    expect(shown('6')).toEqual({ key: 'key 51', owner: true, arrows: 2, links: 0 });
  });

  it('has the same sign for a peer that has crashed and for one that is cut off, as n0 sees them', () => {
    const lesson = attend('09-dead-or-only-silent');
    const states = (stop: string) => sceneAt(lesson, stop).marks.map(({ state }) => state);
    expect(states('2')).toEqual(['up', 'up', 'up', 'up', 'up']);
    expect(states('3')).toEqual(['up', 'up', 'up', 'stopped', 'stopped']);
    expect(states('5')).toEqual(['up', 'up', 'up', 'up', 'stopped']);
  });

  it('moves by itself when the first lesson opens', () => {
    const lesson = attend('01-a-key-finds-its-peer');
    expect(lesson.dashboard.ui.pace.playing).toBe(true);
    expect(lesson.screen()).toContain('Which peer has the list');
    lesson.clock.pass(5000);
    expect(lesson.session.player.simulation.nowUs).toBe(lesson.stops[0].us);
  });
});
