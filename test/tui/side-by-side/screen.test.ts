import { stripVTControlCharacters } from 'node:util';
import { renderToString } from 'ink';
import { createElement } from 'react';
import { expect, test, vi } from 'vitest';
import { SECOND } from '../../../sim/base/time.ts';
import { renderFrame } from '../../../tui/frame.tsx';
import { SideBySideControls } from '../../../tui/side-by-side/controls.ts';
import { SideBySideScreen } from '../../../tui/side-by-side/screen.tsx';
import { createExperiment, PARTITION } from '../../player/side-by-side/experiments.ts';
import { isLong } from '../../support/long.ts';
import { TestClock } from '../../support/ui/clock.ts';

const TWO_SYSTEMS = createExperiment({ chord: [PARTITION], gossip: ['system=gossip', PARTITION] });

function open(size = { columns: 80, rows: 24 }, ascii = false, experiment = TWO_SYSTEMS) {
  const clock = new TestClock();
  const fail = (error: unknown) => {
    throw error;
  };
  const settings = {
    size,
    ascii,
    colours: 'none',
    large: false,
    main: 'picture',
    playing: false,
    atUs: 20 * SECOND,
  } as const;
  const files = new Map<string, string>();
  const save = (path: string, text: string) => Boolean(files.set(path, text));
  const runs = experiment.runs.map((run) => ({ ...run, save }));
  const quit = vi.fn();
  const hooks = { changed: () => {}, quit, fail };
  const controls = new SideBySideControls({ ...settings, ...hooks, experiment: { ...experiment, runs }, clock });
  const press = (...keys: readonly string[]) => {
    clock.pass(500);
    for (const key of keys) {
      controls.press(key);
      clock.pass(500);
    }
    let rows: readonly string[] = [];
    const onFrame = (frame: readonly string[]) => {
      rows = frame;
    };
    if (controls.opened === null) renderToString(createElement(SideBySideScreen, { controls, onFrame }));
    else onFrame(renderFrame(controls.opened));
    return stripVTControlCharacters(rows.join('\n'));
  };
  return { controls, press, files, quit };
}

test.each([
  [80, 24],
  [120, 40],
  [60, 14],
])('at %i×%i, each side of each run has its shares and its number of requests', (columns, rows) => {
  const { controls, press } = open({ columns, rows });
  const frame = press();
  const strips = controls.read().board?.rows.flatMap((row) => row.strips) ?? [];
  const shown = [...frame.matchAll(/(side [AB]) .*% +(\d+)$/gm)].map(([, side, total]) => [side, Number(total)]);
  expect(shown).toEqual(strips.map(({ side, counts }) => [side, counts.total]));
  expect(shown).toHaveLength(4);
  expect(frame).toContain('Requests from 0:12 to 0:20');
});

test('with --ascii, the frame has no other characters', () => {
  expect(open(undefined, true).press()).toMatch(/^[\n -~]*$/s);
});

test('Enter opens the selected run with the same counts, and Esc returns to all at its time', () => {
  const { controls, press } = open();
  press('down');
  const { wrong } = controls.read().board?.rows[1].measured ?? {};
  const dashboard = press('enter', 'enter');
  expect(dashboard).toMatch(new RegExp(`gossip \\(hardened\\)[^]*\\b${wrong} wrong[^]*esc all runs`));
  expect(press('g', ...'25s', 'enter', 'escape')).toMatch(/paused .*0:25\.0.*▸gossip/s);
});

test('x crashes a host in all runs, and t takes that back', () => {
  const { press } = open();
  expect(press('0', 'g', ...'0:08', 'enter', 'x')).toMatch(/in all runs at 0:08.*west-2 +ben/s);
  expect(press('down', 'c', 'right')).toContain('At 0:08, 1 of 4 hosts crashed: west-2.');
  expect(press('t')).toContain('No fault so far.');
});

test.each([
  [80, 24],
  [60, 14],
])('at %i×%i, x offers a pause, a slow link and packet loss', (columns, rows) => {
  const { press } = open({ columns, rows });
  expect(press('0', 'x')).toMatch(/west-1.*z pause.*d slow link.*l packet loss.*h heal.*esc cancel/s);
  expect(press('z', 'right')).toContain('pause west-1');
});

test('a side has the same name in its row and in its opened run', () => {
  const { press } = open();
  expect(press('g', ...'0:15', 'enter')).toMatch(/side A \(west-1 \+1\) from side B \(east-1 \+1\)/);
  expect(press('enter', 'enter')).toMatch(/side A.*side B/is);
});

const BRANCH = ['s', ...'ana', 'enter', 'x', 'c', 'escape'];
const BOOKMARK = ['b', ...'look', 'enter'];

test.runIf(isLong).each([
  ['a branch', BRANCH, 'This branch is not saved'],
  ['a branch that is not on the screen', [...BRANCH, 't'], 'Another branch is not saved'],
  ['a bookmark', BOOKMARK, 'Some bookmarks are not recorded'],
])('Esc and q ask before they drop %s of an opened run', (_, keys, warning) => {
  const { controls, press, quit } = open();
  press('enter', 'enter', ...keys);
  expect(press('q')).toMatch(new RegExp(`${warning}.* q again drops`));
  expect(press('escape')).toMatch(new RegExp(`${warning}.* esc again drops`));
  expect(quit).not.toHaveBeenCalled();
  press('escape');
  expect(controls.opened).toBeNull();
});

test.runIf(isLong)('a saved branch has the faults of all runs too, and Esc then does not ask', () => {
  const { controls, press, files } = open();
  press('x', 'down', 'c', 'right', 'enter', 'enter', ...BRANCH, 'w', 'enter', 'escape');
  expect([...files.values()]).toEqual([expect.stringMatching(/crashHost: .*west-2.*crash: .*ana/s)]);
  expect(controls.opened).toBeNull();
});

test('an opened run is the run of its row, with the faults of the user, which Esc does not drop', () => {
  const { controls, press } = open();
  press('x', 'down', 'c', 'G', 'enter', 'enter');
  const { fingerprint } = controls.session.runs.tracks[0].simulation;
  expect(controls.opened?.session.player.simulation.fingerprint).toBe(fingerprint);
  expect(press('escape')).toContain('t undo');
});

test('? shows the keys, and Enter the causes for which the row has no room', () => {
  const { controls, press } = open();
  expect(press('?')).toContain('Take back your faults.');
  const [second] = controls.read().board?.rows[0].facts ?? [];
  expect(press('escape')).not.toContain(second);
  expect(press('enter')).toContain(second);
  expect(press('escape')).toContain('▸chord');
});

test('rows that do not fit scroll with the selection, and the screen says so', () => {
  const { press } = open({ columns: 80, rows: 9 });
  expect(press()).toMatch(/▸chord.*1 more/s);
  expect(press('down')).toMatch(/▸gossip.*1 more/s);
});

test('a run that had ended before a fault opens without it', () => {
  const { controls, press } = open(undefined, false, createExperiment({ short: ['duration=15s'], long: [] }));
  press('x', 'c', 'enter', 'enter');
  expect(controls.opened?.session.player.isOnBranch).toBe(false);
});

test('a label that is too long keeps the part in which it differs', () => {
  const labels = { 'comparison, 100ms, 16 nodes, 1%': [], 'comparison, 100ms, 16 nodes, 5%': [] };
  expect(open(undefined, false, createExperiment(labels)).press()).toMatch(/nodes, 1% .*nodes, 5% /s);
});

test('x keeps the later faults, and says at the end that the runs are over', () => {
  const { press } = open(undefined, false, createExperiment({ chord: [], gossip: ['system=gossip'] }));
  press('x', 'down', 'c', '<', 'x', 'c');
  expect(press('G', 'x', 'c')).toMatch(/At 0:10, .*west-1.*At 0:20, .*west-2.*The runs are over/s);
});
