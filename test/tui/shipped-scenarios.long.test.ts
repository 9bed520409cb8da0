/** Every shipped scenario in the dashboard, without a terminal: what one does to one of them works with each, at every size. */
import { describe, expect, it } from 'vitest';
import { Simulation } from '../../sim/index.ts';
import { arrangePanels } from '../../tui/layout/layout.ts';
import { divideRows } from '../../tui/picture/picture.ts';
import { widthOf } from '../../tui/screen/width.ts';
import { isFull } from '../support/long.ts';
import { SINGLE_RUNS, scenariosFor } from '../support/shipped.ts';
import { type DashboardHarness, keysOf, openDashboard } from '../support/ui/dashboard.ts';
import { plainRows } from '../support/ui/frames.ts';
import { shipped } from '../support/ui/scenarios.ts';

const SIZES = [
  { columns: 62, rows: 18 },
  { columns: 80, rows: 24 },
  { columns: 120, rows: 40 },
];

const names = scenariosFor('dashboard').map((file) => file.slice('scenarios/'.length, -'.yaml'.length));

let looks = 0;

/** All that is to be seen, at the next size. */
function look({ dashboard, session }: DashboardHarness): void {
  const size = SIZES[looks++ % SIZES.length];
  dashboard.resize(size);
  const rows = plainRows(dashboard);
  expect(rows).toHaveLength(size.rows);
  for (const row of rows) expect(widthOf(row)).toBeLessThanOrEqual(size.columns);
  // A demonstration names its system only in its title.
  expect(rows[0].toLowerCase()).toContain(session.getSnapshot().view.about.system);
  expect(rows.at(-1)).toContain('q quit');
}

describe('every shipped scenario', () => {
  it('is there', () => {
    expect(names.length).toBeGreaterThan(5);
  });

  it.each(names)('%s', (name) => {
    const { plan, scenario } = shipped(name);
    const harness = openDashboard(plan, { scenario });
    const { session, press, clock } = harness;
    const { simulation } = session.player;
    look(harness);
    press('space');
    clock.pass(700);
    press('space');
    // To where something goes on, which in most is soon.
    session.player.forward(Infinity, 300);
    const [event, fingerprint] = [simulation.events, simulation.fingerprint];
    press('<', '>');
    expect(simulation.events).toEqual(event);
    expect(simulation.fingerprint).toEqual(fingerprint);
    for (const key of ['2', '3', '4', '6', '7', '1']) {
      press(key);
      look(harness);
    }
    press('n', 'enter', 'down', 'enter');
    look(harness);
    press('escape', '/', ...keysOf('kind:timer'), 'enter', 'escape', 'm');
    look(harness);
    press('escape', 'x', 'c');
    look(harness);
    press('escape', 't');
    expect(simulation.events).toEqual(event);
    expect(simulation.fingerprint).toEqual(fingerprint);
    const bare = new Simulation(plan);
    while (bare.events < event && bare.step());
    expect(bare.fingerprint).toBe(fingerprint);
  });
});

/** The screen, and the least size of the scene alone, without heading, steps and legend. */
const LEAST_SCENES = [
  [
    { columns: 80, rows: 24 },
    { columns: 49, rows: 12 },
  ],
  [
    { columns: 100, rows: 30 },
    { columns: 63, rows: 15 },
  ],
  [
    { columns: 120, rows: 40 },
    { columns: 76, rows: 18 },
  ],
];

it.each(SINGLE_RUNS.filter((file) => isFull || !file.includes('/papers/')))(
  'the first frame of %s has a large picture',
  (file) => {
    const { plan, scenario } = shipped(file.slice('scenarios/'.length, -'.yaml'.length));
    const { dashboard, session } = openDashboard(plan, { scenario, introduces: true });
    const { view } = session.getSnapshot();
    for (const [size, least] of LEAST_SCENES) {
      dashboard.resize(size);
      const [{ width, panels }, side] = arrangePanels(size, dashboard.ui, view).columns;
      const [{ name, rows, sceneRows }] = panels;
      expect(name).toBe('picture');
      // A close-up is a part of the picture.
      expect(width + (side?.panels[0].name === 'close-up' ? side.width : 0)).toBeGreaterThanOrEqual(least.columns);
      expect(
        divideRows(view, dashboard.ui, { columns: width, rows: rows - 1, sceneRows }).scene,
      ).toBeGreaterThanOrEqual(least.rows);
    }
  },
);

it('at 80 × 24, the detailed screen of chord-churn shows the whole ring, its description, sparklines and all tabs', () => {
  const { plan, scenario } = shipped('chord-churn');
  const { dashboard, session, screen } = openDashboard(plan, {
    scenario,
    introduces: true,
    size: SIZES[1],
    isDetailed: true,
  });
  session.player.forward(10e6);
  expect(plainRows(dashboard).filter((row) => /^ {2}.{0,45}●/.test(row)).length).toBeGreaterThanOrEqual(10);
  expect(screen()).toMatch(/About \d+ more lines.*converges.*members +64 ▆/s);
  expect(screen()).toMatch(/\[1 Picture\] 2 .* 9 Events/);
});
