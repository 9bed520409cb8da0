/** A lesson in the dashboard, without a terminal: where its keys lead, what its panel shows. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { initialProgress, type LessonProgress } from '../../session/lesson/progress.ts';
import { createLesson } from '../../sim/lesson/lesson.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { recordAgain } from '../../sim/recording/recorder.ts';
import { bookmarksOf } from '../../sim/recording/recording.ts';
import { keyText, LESSON_BINDINGS } from '../../tui/keys/bindings.ts';
import { interpretKey } from '../../tui/keys/press.ts';
import { promptFor } from '../../tui/model/prompt.ts';
import type { Ui } from '../../tui/model/ui.ts';
import type { Size } from '../../tui/screen/surface.ts';
import { eachNth } from '../support/long.ts';
import { keysOf, openDashboard } from '../support/ui/dashboard.ts';
import { expectFrame, expectStyledFrame } from '../support/ui/frames.ts';
import { teaching } from '../support/ui/memory-disk.ts';
import { uiOf } from '../support/ui/panel-props.ts';
import { planFromText } from '../support/ui/scenarios.ts';

const FOLDER = new URL('../../scenarios/lessons/', import.meta.url);
/** Those outside the course: their questions do not wait. */
const files = readdirSync(FOLDER).filter((file) => !/^\d/.test(file));
const recordingOf = (file: string) => readRecording(readFileSync(new URL(file, FOLDER)), file);
const RING = 'chord-adjacent-crash.recording';
const SIZE = { columns: 80, rows: 24 };

/** Opens a lesson, and lets it come to its first stop. */
function attend(file: string, size: Size = SIZE) {
  const recording = recordingOf(file);
  const { plan, scenario } = planFromText(recording.scenario.text, recording.scenario.file);
  const disk = teaching(recording, scenario);
  const harness = openDashboard(plan, { scenario, size, recordings: disk, main: 'picture' });
  harness.session.driver.redraw();
  harness.clock.pass(500);
  return { ...harness, recording, stops: bookmarksOf(recording), disk };
}

/** Where the run stands. */
function place({ session }: ReturnType<typeof attend>): unknown {
  const { events, nowUs, fingerprint } = session.player.simulation;
  return { event: events, us: nowUs, fingerprint };
}

describe('the lessons that ship', () => {
  it.each(eachNth(12, files))(
    '%s: goes from stop to stop to its end, each at its exact moment, with its process selected',
    (file) => {
      const lesson = attend(file);
      const { dashboard, session, clock, press, screen, stops } = lesson;
      stops.forEach((stop, index) => {
        const { event, us, fingerprint, look, panel, ask, title } = stop;
        expect(place(lesson)).toEqual({ event, us, fingerprint });
        expect(dashboard.ui.pace.playing).toBe(false);
        expect(session.getSnapshot().view.inspected?.peer.name ?? null).toBe(look);
        expect(dashboard.ui.main).toBe(panel ?? 'picture');
        expect(screen()).toContain(`▸Lesson stop ${index + 1} of ${stops.length}`);
        expect(screen()).toContain(title);
        if (ask !== null) expect(screen()).toContain(ask.split(' ').slice(0, 3).join(' '));
        press('enter');
        // Plays all the way there.
        if (index + 1 < stops.length) {
          expect(screen()).toContain(`▸Lesson to stop ${index + 2} of`);
          clock.pass(6000);
        }
      });
      expect(screen()).toContain('The end of the lesson.');
      clock.pass(1000);
      expect(session.recordings?.replay).toMatchObject({ finished: true, divergence: null });
    },
  );

  it.each(eachNth(24, readdirSync(FOLDER)))('%s: has room for every note, question and reason', (file) => {
    const { press, clock, screen, stops, dashboard } = attend(file);
    stops.forEach((_, index) => {
      press(String(index + 1));
      clock.pass(100);
      for (const letter of 'abc') {
        press(letter);
        expect(screen()).toContain('⌫ back');
        expect(
          screen()
            .split('\n')
            .map((row) => row.slice(40))
            .join('\n'),
        ).not.toContain('more ↓');
      }
      expect(dashboard.ui.overlay).toBeNull();
    });
  });
});

describe('the picture of a stop', () => {
  const sceneAt = (lesson: ReturnType<typeof attend>, ...keys: readonly string[]) => {
    lesson.press(...keys);
    lesson.clock.pass(200);
    return lesson.session.getSnapshot().view.scene;
  };

  it('shows neither the owner of a key nor the way before the question about it is answered', () => {
    const lesson = attend('01-a-key-finds-its-peer.recording');
    const shown = (...keys: readonly string[]) => {
      const { marks, arrows, links = [] } = sceneAt(lesson, ...keys);
      const key = marks.find(({ process }) => process === undefined);
      return { key: key?.label, owner: key?.isNamed, arrows: arrows.length, links: links.length };
    };
    expect(shown('2')).toEqual({ key: 'key 35', owner: false, arrows: 0, links: 0 });
    expect(shown('3')).toEqual({ key: 'key 51', owner: false, arrows: 0, links: 3 });
    expect(shown('c')).toEqual({ key: 'key 51', owner: true, arrows: 0, links: 3 });
    expect(shown('6')).toEqual({ key: 'key 51', owner: true, arrows: 2, links: 0 });
  });

  it('has the same sign for a peer that has crashed and for one that is cut off, as n0 sees them', () => {
    const lesson = attend('09-dead-or-only-silent.recording');
    const states = (stop: string) => sceneAt(lesson, stop).marks.map(({ state }) => state);
    expect(states('2')).toEqual(['up', 'up', 'up', 'up', 'up']);
    expect(states('3')).toEqual(['up', 'up', 'up', 'stopped', 'stopped']);
    expect(states('5')).toEqual(['up', 'up', 'up', 'up', 'stopped']);
  });

  it('moves by itself when the first lesson opens', () => {
    const lesson = attend('01-a-key-finds-its-peer.recording');
    expect(lesson.dashboard.ui.pace.playing).toBe(true);
    expect(lesson.screen()).toContain('Which peer has the list');
    lesson.clock.pass(5000);
    expect(place(lesson)).toMatchObject({ us: lesson.stops[0].us });
  });
});

describe('on the way', () => {
  it('plays in some seconds, and stands exactly at the stop', () => {
    const lesson = attend(RING);
    const { dashboard, session, clock, press, stops } = lesson;
    press('enter');
    clock.pass(2000);
    const { nowUs } = session.player.simulation;
    expect(nowUs).toBeGreaterThan(stops[0].us);
    expect(nowUs).toBeLessThan(stops[1].us);
    expect(dashboard.ui.pace.playing).toBe(true);
    clock.pass(3000);
    expect(place(lesson)).toMatchObject({ event: stops[1].event, us: stops[1].us });
    // The speed is what it was.
    expect(dashboard.ui.pace).toMatchObject({ playing: false, speed: { kind: 'time', factor: 1 } });
  });

  it('is there at once with another enter', () => {
    const lesson = attend(RING);
    lesson.press('enter');
    lesson.clock.pass(200);
    expect(lesson.screen()).toContain('⏎ jump there');
    lesson.press('enter');
    lesson.clock.pass(100);
    expect(place(lesson)).toMatchObject({ event: lesson.stops[1].event, us: lesson.stops[1].us });
    expect(lesson.screen()).toContain(lesson.stops[1].title);
  });

  it('can be stopped, stepped through, and gone on', () => {
    const lesson = attend(RING);
    const { session, clock, press, stops } = lesson;
    press('enter');
    clock.pass(1000);
    press('space');
    const { events } = session.player.simulation;
    clock.pass(3000);
    expect(session.player.simulation.events).toBe(events);
    press('right');
    expect(session.player.simulation.events).toBe(events + 1);
    expect(lesson.screen()).toContain('Lesson to stop 2 of 6');
    press('space');
    clock.pass(4000);
    expect(place(lesson)).toMatchObject({ event: stops[1].event, us: stops[1].us });
  });

  it('returns to the last stop when the user goes elsewhere, and goes on from there', () => {
    const lesson = attend(RING);
    const { session, clock, press, screen, stops } = lesson;
    press('enter');
    clock.pass(500);
    press('g', ...keysOf('1m'), 'enter');
    clock.pass(500);
    expect(session.player.simulation.nowUs).toBe(60_000_000);
    expect(screen()).toContain('Lesson stop 1 of 6');
    expect(screen()).toContain('The run is elsewhere. 1 goes back.');
    press('enter');
    clock.pass(500);
    expect(place(lesson)).toMatchObject({ event: stops[1].event, us: stops[1].us });
  });

  it('comes back from a branch', () => {
    const lesson = attend(RING);
    const { session, clock, press, stops } = lesson;
    press('x', 'c', 'right', 'right');
    expect(session.player.timeline.name).toBe('branch 1');
    press('enter');
    clock.pass(500);
    expect(session.player.timeline).toBe(session.recordings?.timeline);
    expect(place(lesson)).toMatchObject({ event: stops[1].event, us: stops[1].us });
  });
});

describe('another way', () => {
  it('goes back, and by number', () => {
    const lesson = attend(RING);
    const { clock, press, stops, dashboard } = lesson;
    const at = (stop: number) => {
      clock.pass(100);
      expect(place(lesson)).toMatchObject({ event: stops[stop].event, us: stops[stop].us });
      expect(dashboard.ui.lesson?.state).toMatchObject({ stop, isOver: false });
    };
    press('4');
    at(3);
    press('backspace');
    at(2);
    press('backspace');
    at(1);
    press('g', ...keysOf('stop 6'), 'enter');
    at(5);
    press('enter');
    expect(dashboard.ui.lesson?.state.isOver).toBe(true);
    press('enter');
    expect(dashboard.ui.notice?.text).toContain('The lesson is over.');
    press('backspace');
    at(5);
    press('9');
    expect(dashboard.ui.notice?.text).toBe('The lesson has 6 stops.');
    press('g', ...keysOf('stop 7'), 'enter');
    expect(lesson.screen()).toContain('the lesson has 6 stops');
    press('escape', '1', 'backspace');
    expect(dashboard.ui.notice?.text).toBe('This is the first stop.');
  });

  it('leaves the keys of other panels alone', () => {
    const { dashboard, press } = attend(RING);
    press('tab', '5');
    expect(dashboard.ui.main).toBe('inspector');
    expect(dashboard.ui.lesson?.state.stop).toBe(0);
    press('escape');
    expect([dashboard.ui.main, dashboard.ui.focus]).toEqual(['picture', 'lesson']);
  });
});

describe('a lesson that is another run', () => {
  it('says so', () => {
    const recording = recordingOf(RING);
    const { plan, scenario } = planFromText(recording.scenario.text.replace('variant: described', 'variant: paper'));
    const { session, clock, screen } = openDashboard(plan, { scenario, recordings: teaching(recording, scenario) });
    session.driver.redraw();
    clock.pass(3000);
    expect(screen()).toContain('The run differs from the recording');
    expect(session.recordings?.replay?.divergence).not.toBeNull();
  });
});

describe('a stop before something is done at the same event', () => {
  it('shows the run before it, and plays on into it', () => {
    const { plan, scenario } = planFromText(
      'system: chord\nseed: 3\nnodes: 6\nduration: 20s\nconfig: { idBits: 8, stabilize: 1s, fixFingers: 1s }\n',
    );
    const draft = recordingOf(RING);
    const crash = { kind: 'crash', who: [{ kind: 'name', name: 'n1' }], restartAfterUs: null, guard: false } as const;
    const spot = { event: 40, us: 0, fingerprint: '' };
    const stop = { kind: 'bookmark', ...spot, note: 'Well.', ask: 'Now?', choices: null } as const;
    const shows = { look: 'n1', panel: null } as const;
    const given = {
      ...draft,
      scenario: { file: 'a.yaml', text: scenario.text },
      moments: [
        { ...stop, ...shows, title: 'Before' },
        { kind: 'injection', ...spot, label: 'crash n1', action: crash } as const,
        { ...stop, ...shows, title: 'After' },
        { ...stop, ...shows, title: 'Later', event: 100 },
      ],
      ended: { event: 150, us: 0, how: 'stopped', fingerprint: '' } as const,
    };
    const recording = recordAgain(given, plan, 'test', 1000);
    const { session, clock, press, screen } = openDashboard(plan, {
      scenario,
      recordings: teaching(recording, scenario),
    });
    session.driver.redraw();
    clock.pass(200);
    const shown = () => [session.player.simulation.fingerprint, session.getSnapshot().view.inspected?.peer.status];
    const [before, , after, later] = recording.moments;
    expect(shown()).toEqual([before.fingerprint, 'up']);
    press('enter');
    clock.pass(200);
    expect(screen()).toContain('After');
    expect(shown()).toEqual([after.fingerprint, 'down']);
    press('backspace', '1');
    clock.pass(200);
    expect(shown()).toEqual([before.fingerprint, 'up']);
    press('3');
    clock.pass(200);
    expect(shown()).toEqual([later.fingerprint, 'down']);
    // Playing from an earlier moment shows it.
    press('1');
    clock.pass(200);
    press('right');
    expect(session.getSnapshot().view.inspected?.peer.status).toBe('down');
    expect(createLesson(recording, '').stops).toHaveLength(3);
    // After another change there, the run stays behind that change.
    press('1');
    clock.pass(200);
    press('s', ...keysOf('n2'), 'enter', 'x', 'c');
    const { fingerprint } = session.player.simulation;
    press('tab', 'c', 'escape');
    expect(session.player.timeline.injections.map(({ label }) => label)).toEqual(['crash n2']);
    expect(session.player.simulation.fingerprint).toBe(fingerprint);
    expect(session.getSnapshot().view.inspected?.peer.status).toBe('down');
  });
});

describe('the keys of a lesson', () => {
  const lesson = createLesson(recordingOf(RING), 'a lesson');
  const at = (changes: Partial<LessonProgress> = {}): LessonProgress => ({
    ...initialProgress(lesson),
    from: null,
    ...changes,
  });
  const ui = (changes: Partial<Ui> = {}) => uiOf(SIZE, { lesson: at(), focus: 'lesson', ...changes });

  it('act where its panel has the focus, and nothing is open', () => {
    expect(interpretKey('enter', ui())).toEqual({ type: 'named', name: 'lesson on' });
    expect(interpretKey('b', ui())).toEqual({ type: 'letter', letter: 'b' });
    expect(interpretKey('B', ui())).toEqual({ type: 'letter', letter: 'B' });
    expect(interpretKey('backspace', ui())).toEqual({ type: 'named', name: 'lesson back' });
    expect(interpretKey('4', ui())).toEqual({ type: 'stop', stop: 3 });
    expect(interpretKey('space', ui())).toEqual({ type: 'named', name: 'play or pause' });
    expect(interpretKey('b', ui({ focus: 'log' }))).toEqual({ type: 'named', name: 'bookmark' });
    expect(interpretKey('4', ui({ focus: 'log' }))).toEqual({ type: 'named', name: 'show metrics' });
    expect(interpretKey('b', ui({ lesson: null }))).toEqual({ type: 'named', name: 'bookmark' });
    const prompt: Ui = ui({ overlay: { kind: 'prompt', prompt: promptFor('seek') } });
    expect(interpretKey('4', prompt)).toEqual({ type: 'typed', text: '4' });
  });

  it('are all on the page about the dashboard', () => {
    const page = readFileSync('docs/dashboard.md', 'utf8');
    const [, between = ''] = /<!-- lesson keys -->\n([\s\S]*?)\n?<!-- \/lesson keys -->/.exec(page) ?? [];
    const rows = LESSON_BINDINGS.bindings.map(
      ({ keys, help }) => `| ${keys.map((key) => `\`${keyText(key)}\``).join(' ')} | ${help} |`,
    );
    expect(between.trim()).toBe(['| key | what it does |', '| --- | --- |', ...rows].join('\n'));
  });

  it('are all in the help, in a lesson only', () => {
    const { press, screen } = attend(RING, { columns: 200, rows: 60 });
    press('?');
    for (const { help } of LESSON_BINDINGS.bindings) expect(screen()).toContain(help.slice(0, 40));
    const other = openDashboard(planFromText(recordingOf(RING).scenario.text).plan, {
      size: { columns: 200, rows: 60 },
    });
    other.press('?');
    expect(other.screen()).not.toContain(LESSON_BINDINGS.title);
  });
});

describe('the panel of a lesson', () => {
  const sizes = [SIZE, { columns: 120, rows: 40 }];

  it.each(sizes)('at $columns × $rows, telling', async (size) => {
    const { dashboard } = attend(RING, size);
    await expectFrame(dashboard, `lesson-tells-${size.columns}x${size.rows}`);
  });

  it.each(sizes)('at $columns × $rows, asking', async (size) => {
    const { dashboard, press, clock } = attend(RING, size);
    press('3');
    clock.pass(200);
    press('a');
    await expectFrame(dashboard, `lesson-asks-${size.columns}x${size.rows}`);
    await expectStyledFrame(dashboard, `lesson-asks-${size.columns}x${size.rows}`);
  });

  it('on the way, where the run is elsewhere, at the end, in large type, and in a small window', async () => {
    const { dashboard, press, clock } = attend(RING);
    press('enter');
    clock.pass(1000);
    await expectFrame(dashboard, 'lesson-way-80x24');
    press('g', ...keysOf('1m'), 'enter');
    await expectFrame(dashboard, 'lesson-elsewhere-80x24');
    press('6');
    clock.pass(500);
    press('enter');
    clock.pass(1000);
    await expectFrame(dashboard, 'lesson-end-80x24');
    press('2');
    clock.pass(500);
    press('L');
    await expectFrame(dashboard, 'lesson-large-80x24');
    dashboard.resize({ columns: 50, rows: 16 });
    await expectFrame(dashboard, 'lesson-50x16');
  });
});
