/** Recording and playing recordings in the dashboard, without a terminal. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Plan } from '../../sim/index.ts';
import { bookmarksOf, injectionsOf, type Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { eachNth, runs } from '../support/long.ts';
import { type DashboardHarness, keysOf, openDashboard } from '../support/ui/dashboard.ts';
import { expectFrame, expectStyledFrame } from '../support/ui/frames.ts';
import { diskWith, playing, type TestDisk } from '../support/ui/memory-disk.ts';
import { livelyPlan, quietPlan } from '../support/ui/plans.ts';
import { planFromText } from '../support/ui/scenarios.ts';
import { WHAT_IFS, type WhatIf } from './what-ifs.ts';

const FILE = 'a.recording';

/** Plays a recording by itself, as `replay --no-tui` does. */
function replayed(recording: Recording, plan: Plan): Replay {
  const replay = new Replay(recording, plan);
  while (!replay.finished) replay.play();
  return replay;
}

function to(time: string): readonly string[] {
  return ['g', ...keysOf(time), 'enter'];
}

function bookmark(said: string): readonly string[] {
  return ['b', ...keysOf(said), 'enter'];
}

/** A harness that is recorded from its beginning. */
function recorded(
  plan: Plan,
  changes: Parameters<typeof openDashboard>[1] = {},
): DashboardHarness & { readonly disk: TestDisk } {
  const disk = diskWith({ record: FILE, ...(changes.scenario === undefined ? {} : { scenario: changes.scenario }) });
  return { ...openDashboard(plan, { recordings: disk, ...changes }), disk };
}

/** Leaves the harness; what was recorded. */
function left({ session }: DashboardHarness): Recording {
  const recording = session.recordings?.finish('stopped') ?? null;
  if (recording === null) throw new Error('nothing was recorded');
  return recording;
}

/** Presses a key until that is said. */
function pressUntil({ dashboard, press }: DashboardHarness, key: string, notice: string): void {
  for (let i = 0; i < 100; i++) {
    press(key);
    if (dashboard.ui.notice?.text.split(' ✓')[0] === notice) return;
  }
  throw new Error(`${key} never came to ${notice}`);
}

/** Two things are done and three said, one of them before anything is done at the same event. */
const SESSION = [
  ...to('1s'),
  ...bookmark('Before | All is well. | What if n1 crashes?'),
  ...['s', ...keysOf('n1'), 'enter', 'x', 'c'],
  ...bookmark('After | It is gone.'),
  ...to('2s'),
  ...['s', ...keysOf('n3'), 'enter', 'x', 'k', 'ctrl+u', ...keysOf('n4'), 'enter'],
  ...to('3500ms'),
  ...bookmark('End'),
];

describe('a session that is recorded', () => {
  it('leaves the branch that is looked at, with all that was done and said, which plays to the same moment', () => {
    const harness = recorded(quietPlan());
    harness.press(...SESSION);
    const { simulation } = harness.session.player;
    const shown = [simulation.events, simulation.nowUs, simulation.fingerprint];
    const { ended, moments } = left(harness);
    expect([ended.event, ended.us, ended.fingerprint]).toEqual(shown);
    expect(ended.how).toBe('stopped');
    expect(
      moments.map((moment) =>
        moment.kind === 'injection' ? moment.label : [moment.title, moment.note, moment.ask, moment.look],
      ),
    ).toEqual([
      ['Before', 'All is well.', 'What if n1 crashes?', null],
      'crash n1',
      ['After', 'It is gone.', null, 'n1'],
      'partition n3 from n4',
      ['End', '', null, 'n3'],
    ]);
    const replay = replayed(harness.disk.read(FILE), quietPlan());
    expect(replay.divergence).toBeNull();
    expect(replay.simulation.fingerprint).toBe(ended.fingerprint);
  });

  it('keeps the selected node and the open panel with a bookmark', () => {
    const harness = recorded(quietPlan());
    harness.press('s', ...keysOf('n1'), 'enter', ...bookmark('Picture'), '5', ...bookmark('Inspector'));
    expect(bookmarksOf(left(harness)).map(({ look, panel }) => [look, panel])).toEqual([
      ['n1', null],
      ['n1', 'inspector'],
    ]);
  });

  it('records what was seen of the branch, also what lies ahead of where it is left', () => {
    const harness = recorded(quietPlan());
    harness.press(...SESSION, ...to('1500ms'));
    const { ended, moments } = left(harness);
    expect(moments).toHaveLength(5);
    expect(ended.us).toBeGreaterThanOrEqual(3_400_000);
    harness.press();
    expect(replayed(harness.disk.read(FILE), quietPlan()).divergence).toBeNull();
  });

  it('records the trunk where the trunk is looked at', () => {
    const harness = recorded(quietPlan());
    harness.press(...SESSION, 't');
    const { moments } = left(harness);
    expect(moments.map((moment) => (moment.kind === 'bookmark' ? moment.title : moment.label))).toEqual(['Before']);
  });

  it('says that the run was played to its end', () => {
    const harness = recorded(quietPlan());
    harness.press('end');
    expect(left(harness).ended).toMatchObject({ us: 10_000_000, how: 'complete' });
  });

  it('has a valid recording in its file at every moment', () => {
    const harness = recorded(livelyPlan());
    const { disk, clock } = harness;
    for (const keys of [to('1s'), bookmark('a'), ['n', 'x', 'c'], to('5s'), ['x', 'j'], ['t'], to('6s'), ['space']]) {
      harness.press(...keys);
      clock.pass(3000);
      const recording = disk.read(FILE);
      expect(replayed(recording, livelyPlan()).divergence).toBeNull();
      expect(recording.ended.how).toBe('unfinished');
      if (keys.includes('x')) expect(injectionsOf(recording).length).toBeGreaterThan(0);
    }
  });

  it('writes at once what was done or said', () => {
    const harness = recorded(quietPlan());
    harness.press(...to('1s'), 'n', 'x', 'c');
    harness.clock.pass(100);
    expect(injectionsOf(harness.disk.read(FILE))).toHaveLength(1);
    harness.press(...bookmark('here'));
    harness.clock.pass(100);
    expect(bookmarksOf(harness.disk.read(FILE))).toHaveLength(1);
  });

  it('does nothing at all while nothing moves', () => {
    const harness = recorded(quietPlan());
    harness.press(...to('1s'));
    harness.clock.pass(5000);
    expect(harness.clock.isIdle).toBe(true);
  });

  it('is left with the event at which a machine broke', () => {
    const { system } = quietPlan();
    const { node } = system.roles;
    let steps = 0;
    const machine: typeof node.machine = {
      ...node.machine,
      // After this many steps of the shown run and of the recorded one.
      handle(state, input, context) {
        if (input.kind === 'operation' && context.nowUs > 2_000_000) throw new Error('it broke, as it should');
        steps++;
        return node.machine.handle(state, input, context);
      },
    };
    const broken: Plan = { ...quietPlan(), system: { ...system, roles: { node: { ...node, machine } } } };
    const harness = recorded(broken);
    harness.press(...to('1s'), ...bookmark('a'), 'space');
    harness.clock.pass(9000);
    expect(harness.screen()).toContain('it broke, as it should');
    const recording = harness.session.recordings?.finish('stopped');
    expect(recording?.ended.how).toBe('broken');
    expect(bookmarksOf(harness.disk.read(FILE))).toHaveLength(1);
    const replay = replayed(harness.disk.read(FILE), broken);
    expect(replay.divergence).toBeNull();
    expect(replay.simulation.breakdown?.message).toContain('it broke, as it should');
    expect(steps).toBeGreaterThan(0);
  });
});

describe('every what if', () => {
  const TEXT = `# Shows: a small ring.
system: chord
seed: 3
duration: 8s
nodes: 8
config: { idBits: 8, stabilize: 1s, fixFingers: 1s }
workload:
  - lookup: { rate: 2/s }
script:
  - { at: 1s, crash: n1 }
`;

  it.each(eachNth<WhatIf>(4, [...WHAT_IFS, ['pause and resume', ['n', 'x', 'z', '>', 'x', 'z']]]))(
    '%s: is recorded, plays by itself and in the dashboard to the same fingerprint, and is saved as a scenario',
    (_name, keys) => {
      const { plan, scenario } = planFromText(TEXT);
      const harness = recorded(plan, { scenario });
      harness.press(...to('2.5s'), ...keys);
      const done = harness.session.player.timeline.injections.length;
      expect(done).toBeGreaterThan(0);
      harness.press('end');
      const { fingerprint } = harness.session.player.simulation;
      left(harness);
      const recording = harness.disk.read(FILE);
      expect(injectionsOf(recording)).toHaveLength(done);
      expect(replayed(recording, plan).simulation.fingerprint).toBe(fingerprint);
      const again = openDashboard(plan, { scenario, recordings: playing(recording, scenario) });
      again.press('end');
      again.clock.pass(2000);
      expect(again.session.player.simulation.fingerprint).toBe(fingerprint);
      expect(again.dashboard.ui.notice?.text).toMatch(/This is the recorded run: all \d+ fingerprints agree/);
      again.press('w', 'ctrl+u', ...keysOf('b.yaml'), 'enter');
      const saved = openDashboard(planFromText(again.written.get('b.yaml') ?? '').plan);
      saved.press('end');
      expect(saved.session.player.simulation.fingerprint).toBe(fingerprint);
    },
  );
});

describe('whatever is done', () => {
  const name = fc.integer({ min: 0, max: 5 }).map((n) => `n${n}`);
  const selected = (...keys: readonly string[]) =>
    name.map((who) => ['s', ...keysOf(who), 'enter', 'x', ...keys, 'escape']);
  const deed = fc.oneof(
    fc.integer({ min: 100, max: 9000 }).map((ms) => to(`${ms}ms`)),
    fc.constantFrom(
      ['right'],
      ['left'],
      ['>'],
      ['<'],
      ['t'],
      ['end'],
      ['x', 'j'],
      ['x', 'h'],
      ['m', 'x', 'm', 'escape'],
    ),
    selected('c'),
    selected('r'),
    selected('z'),
    selected('i'),
    selected('l'),
    fc
      .tuple(name, name)
      .map(([a, b]) => ['s', ...keysOf(a), 'enter', 'x', 'k', 'ctrl+u', ...keysOf(b), 'enter', 'escape']),
    fc.string({ maxLength: 12 }).map((said) => ['b', ...keysOf(said), 'enter']),
    fc.constant(['space', 'pass', 'space']),
  );

  it('the recording plays to the fingerprint that was shown, by itself and in the dashboard', () => {
    fc.assert(
      fc.property(fc.array(deed, { minLength: 3, maxLength: 14 }), fc.nat(50), (deeds, seed) => {
        const plan = livelyPlan(seed);
        const harness = recorded(plan);
        const { session, clock } = harness;
        for (const key of deeds.flat()) {
          if (key === 'pass') clock.pass(700);
          else harness.press(key);
        }
        // To the last moment of the line, which is where the recording ends.
        session.driver.stop();
        session.player.goToFrontier(session.player.timeline);
        session.player.finishSeek();
        const { events, fingerprint } = session.player.simulation;
        const { length } = session.player.timeline.injections;
        left(harness);
        const recording = harness.disk.read(FILE);
        expect([recording.ended.event, recording.ended.fingerprint]).toEqual([events, fingerprint]);
        expect(injectionsOf(recording)).toHaveLength(length);
        expect(replayed(recording, plan).divergence).toBeNull();
        const again = openDashboard(plan, { recordings: playing(recording) });
        again.press('end');
        again.clock.pass(3000);
        const { simulation } = again.session.player;
        expect([simulation.events, simulation.fingerprint]).toEqual([events, fingerprint]);
        expect(again.session.recordings?.replay).toMatchObject({ finished: true, divergence: null });
      }),
      { numRuns: runs(12) },
    );
  });
});

describe('R', () => {
  it('records the branch that is looked at from its beginning, under a name that is free', () => {
    const disk = diskWith();
    const harness = openDashboard(quietPlan(), { recordings: disk });
    disk.files.set('relay-branch-1.recording', 'of somebody else');
    harness.press(...SESSION, 'R', 'enter');
    expect(harness.dashboard.ui.notice?.text).toBe('Recording branch 1 into relay-branch-1-2.recording.');
    expect(harness.screen()).toMatch(/● rec {3}branch 1 /);
    harness.press('>');
    const { fingerprint } = harness.session.player.simulation;
    left(harness);
    expect(disk.files.get('relay-branch-1.recording')).toBe('of somebody else');
    expect(disk.read('relay-branch-1-2.recording').ended.fingerprint).toBe(fingerprint);
    expect(disk.read('relay-branch-1-2.recording').moments).toHaveLength(5);
  });

  it('takes the place of a file that is there only if it is told so twice', () => {
    const disk = diskWith();
    const { dashboard, press, screen } = openDashboard(quietPlan(), { recordings: disk });
    disk.files.set('mine.txt', 'precious');
    press('R', 'ctrl+u', ...keysOf('mine.txt'), 'enter');
    expect(screen()).toContain('mine.txt exists already; ⏎ again replaces it');
    press('escape', 'R', 'ctrl+u', ...keysOf('mine.txt'), 'enter', 'backspace', 'enter');
    expect(disk.files.get('mine.txt')).toBe('precious');
    expect(dashboard.ui.notice?.text).toContain('mine.tx.');
    press('R', 'ctrl+u', ...keysOf('mine.txt'), 'enter', 'enter');
    expect(disk.read('mine.txt').ended.how).toBe('unfinished');
  });

  it('says where it cannot be written, at once and later', () => {
    const disk = diskWith();
    const harness = openDashboard(quietPlan(), { recordings: disk });
    disk.refuse('no space left on the device');
    harness.press('R', 'enter');
    expect(harness.screen()).toContain('relay.recording: no space left on the device');
    expect(harness.session.recordings?.path).toBeNull();
    disk.refuse(null);
    harness.press('escape', 'R', 'enter');
    expect(harness.screen()).toContain('● rec');
    disk.refuse('no space left on the device');
    harness.press(...to('1s'), 'n', 'x', 'c');
    harness.clock.pass(100);
    expect(harness.dashboard.ui.notice?.text).toBe('Not recorded: relay.recording: no space left on the device');
    expect(harness.screen()).toContain('✗ not recorded');
    disk.refuse(null);
    harness.clock.pass(3000);
    expect(harness.screen()).toContain('● rec');
    expect(injectionsOf(disk.read('relay.recording'))).toHaveLength(1);
  });

  it('goes on in another file', () => {
    const disk = diskWith({ record: FILE });
    const harness = openDashboard(quietPlan(), { recordings: disk });
    harness.press(...to('1s'), 'R', 'ctrl+u', ...keysOf('b.recording'), 'enter', ...to('2s'));
    left(harness);
    expect(disk.read(FILE).ended).toMatchObject({ us: 1_000_000, how: 'stopped' });
    expect(disk.read('b.recording').ended.us).toBe(2_000_000);
  });

  it('goes on in another file also where the first can no longer be written', () => {
    const disk = diskWith();
    let isFull = false;
    const open: typeof disk.open = (path, mayReplace) => {
      const target = disk.open(path, mayReplace);
      return (
        target && {
          write(recording) {
            if (isFull && path === FILE) throw new Error(`${path}: no space left on the device`);
            target.write(recording);
          },
        }
      );
    };
    const harness = openDashboard(quietPlan(), { recordings: { ...disk, open, record: FILE } });
    isFull = true;
    harness.press(...to('1s'), 'R', 'ctrl+u', ...keysOf('b.recording'), 'enter');
    expect(harness.screen()).toContain(`${FILE}: no space left on the device`);
    harness.press('enter');
    expect(harness.dashboard.ui.notice?.text).toBe('Recording the trunk into b.recording.');
    left(harness);
    expect(disk.read('b.recording').ended.us).toBe(1_000_000);
  });

  it('is refused where nothing can be recorded', () => {
    const { press, screen } = openDashboard(quietPlan());
    press('R', ...keysOf('a'), 'enter');
    expect(screen()).toContain('recording is not possible here');
  });
});

describe('a recording that is played', () => {
  const recording = (() => {
    const harness = recorded(quietPlan());
    harness.press(...SESSION);
    return left(harness);
  })();
  const open = (changes: Parameters<typeof openDashboard>[1] = {}, plan = quietPlan()) => {
    const harness = openDashboard(plan, { recordings: playing(recording), ...changes });
    harness.session.driver.redraw();
    return harness;
  };

  it('plays to where it ends, stands there, and can be played on', () => {
    const { dashboard, session, clock, press } = open({ playing: true, speed: { kind: 'max' } });
    clock.pass(1000);
    const { simulation } = session.player;
    expect([simulation.events, simulation.fingerprint]).toEqual([recording.ended.event, recording.ended.fingerprint]);
    expect(simulation.nowUs).toBe(recording.ended.us);
    expect(dashboard.ui.pace.playing).toBe(false);
    expect(dashboard.ui.notice?.text).toMatch(/This is the recorded run: all \d+ fingerprints agree\./);
    press('space');
    clock.pass(3000);
    expect(simulation.finished).toBe(true);
    expect(session.player.timeline.name).toBe('recording');
  });

  it('has its bookmarks for markers, each with what was done by then', () => {
    const harness = open();
    const { dashboard, session, press, screen } = harness;
    const found: unknown[] = [];
    for (let i = 0; i < 3; i++) {
      pressUntil(harness, '}', ['Before', 'After', 'End'][i]);
      const { events, nowUs, fingerprint, injections } = session.player.simulation;
      found.push([events, nowUs, fingerprint, injections.length]);
    }
    const [before, after, end] = bookmarksOf(recording);
    expect(found).toEqual([
      [before.event, before.us, before.fingerprint, 0],
      [after.event, after.us, after.fingerprint, 1],
      [end.event, end.us, end.fingerprint, 2],
    ]);
    expect(screen()).toContain('⚑');
    expect(dashboard.ui.notice?.text).toMatch(/^End ✓ all \d+ fingerprints agree$/);
    // Back past both things that were done.
    pressUntil(harness, '{', 'Before');
    expect(session.player.simulation.injections).toHaveLength(0);
    expect(session.player.simulation.fingerprint).toBe(before.fingerprint);
    // From between: on, with what was done there.
    press('right');
    expect(session.player.simulation.injections).toHaveLength(1);
    expect(session.player.simulation.events).toBe(before.event + 1);
  });

  it('is the same whatever the way in it', () => {
    const straight = replayed(recording, quietPlan()).simulation.fingerprint;
    const { session, press } = open();
    press(...to('3s'), '<', '<', ...to('500ms'), ']', '>', ...to('2s'), 'left', 'right', 'end', 'home');
    press('g', ...keysOf(`#${recording.ended.event}`), 'enter');
    expect(session.player.simulation.fingerprint).toBe(straight);
  });

  it('is what branches go off: it stays what it is', () => {
    const { session, press } = open();
    press(...to('1500ms'), 's', ...keysOf('n0'), 'enter', 'x', 'c');
    expect(session.player.timeline).toMatchObject({ name: 'branch 2', parent: 1 });
    expect(session.player.timeline.injections.map(({ label }) => label)).toEqual(['crash n1', 'crash n0']);
    press('6', 'up', 'enter');
    expect(session.player.timeline.name).toBe('recording');
    press('g', ...keysOf(`#${recording.ended.event}`), 'enter');
    expect(session.player.simulation.fingerprint).toBe(recording.ended.fingerprint);
  });

  it('is played in the trunk where nothing was done in it', () => {
    const harness = recorded(quietPlan());
    harness.press(...to('2s'), ...bookmark('only said'));
    const plain = left(harness);
    const { dashboard, session, press } = open({ recordings: playing(plain) });
    press('}');
    expect(session.player.timeline.name).toBe('trunk');
    expect(dashboard.ui.notice?.text).toMatch(/^only said ✓ all \d+ fingerprints agree$/);
  });

  it('can be recorded itself, with what is done beside it', () => {
    const disk = { ...diskWith({ record: 'b.recording' }), replay: playing(recording).replay };
    const harness = openDashboard(quietPlan(), { recordings: disk });
    harness.press(...to('1500ms'), 's', ...keysOf('n0'), 'enter', 'x', 'c', ...to('3s'));
    const made = left(harness);
    expect(made.moments.map((moment) => (moment.kind === 'bookmark' ? moment.title : moment.label))).toEqual([
      'Before',
      'crash n1',
      'After',
      'crash n0',
    ]);
    expect(replayed(disk.read('b.recording'), quietPlan()).divergence).toBeNull();
  });

  describe('of another run', () => {
    const other = quietPlan(2);
    const lines = replayed(recording, other).divergence;

    it('is said to differ, where, and from what; the run stands there', () => {
      const { dashboard, session, clock, screen, press } = open({ playing: true }, other);
      clock.pass(5000);
      expect(session.player.simulation.events).toBe(lines?.differs);
      expect(dashboard.ui.pace.playing).toBe(false);
      const text = screen();
      expect(text).toContain('The run differs from the recording');
      expect(text).toContain(`event ${lines?.differs} is the first that differs`);
      expect(text).toContain(`expected ${lines?.expected}, found ${lines?.found}`);
      expect(session.recordings?.replay?.divergence).toEqual(lines);
      // It stays on the screen.
      press('escape');
      expect(screen()).not.toContain('is the first that differs');
      expect(screen()).toContain('✗ differs');
      press('end');
      expect(session.player.simulation.finished).toBe(true);
    });

    it.each([
      { columns: 80, rows: 24 },
      { columns: 120, rows: 40 },
    ])('at $columns × $rows', async (size) => {
      const { dashboard, clock } = open({ playing: true, size }, other);
      clock.pass(5000);
      await expectFrame(dashboard, `replay-differs-${size.columns}x${size.rows}`);
    });
  });

  it('names what cannot be done to this run', () => {
    const [, crash] = recording.moments;
    if (crash.kind !== 'injection' || crash.action.kind !== 'crash') throw new Error('no crash');
    const action = { kind: 'operation', name: 'nothing', node: crash.action.who, arguments: {} } as const;
    const changed = { ...recording, moments: [{ ...crash, action }] };
    const { divergence } = replayed(changed, quietPlan());
    expect(divergence?.instead).toMatch(/^"crash n1" cannot be done: /);
  });
});

describe('frames with recordings', () => {
  it('while one is made', async () => {
    const harness = recorded(quietPlan(), { size: { columns: 80, rows: 24 } });
    harness.press(...SESSION);
    await expectFrame(harness.dashboard, 'recorded-80x24');
    await expectStyledFrame(harness.dashboard, 'recorded-80x24');
    harness.press('R');
    await expectFrame(harness.dashboard, 'recorded-prompt-80x24');
  });
});
