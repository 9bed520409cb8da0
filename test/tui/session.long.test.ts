import { expect, it } from 'vitest';
import { type Plan, Simulation, type World } from '../../sim/index.ts';
import type { Size } from '../../tui/screen/surface.ts';
import { widthOf } from '../../tui/screen/width.ts';
import { shipped } from '../support/ui/scenarios.ts';
import { hasTmux, TmuxTerminal } from '../support/ui/tmux.ts';

if (!hasTmux) console.warn('SKIPPED: a session on a real terminal. These tests need tmux: apt-get install tmux');

const SMALL = { columns: 80, rows: 24 };
const MIDDLE = { columns: 120, rows: 40 };
const LARGE = { columns: 200, rows: 60 };

/** So far into the run it goes, or a third of it, for something to be under way. */
const WELL_INTO = 500;

/** A moment as the panel of branches shows it. */
function shownAt({ events, fingerprint }: { readonly events: number; readonly fingerprint: string }): string {
  return `fingerprint ${fingerprint} after #${grouped(events)}`;
}

const grouped = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ',');

function bareAt(plan: Plan, event: number): Simulation {
  const simulation = new Simulation(plan);
  while (simulation.events < event && simulation.step());
  return simulation;
}

/** A moment some way on, with ten events before it that stand alone: where many join in one event, a step is more than one. */
function quietMomentAfter(plan: Plan, event: number): { readonly there: Simulation; readonly tenBefore: string } {
  const simulation = bareAt(plan, event);
  const before: { readonly events: number; readonly text: string }[] = [];
  do {
    before.push({ events: simulation.events, text: shownAt(simulation) });
    const back = before.at(-11);
    if (before.length > 30 && back?.events === simulation.events - 10)
      return { there: simulation, tenBefore: back.text };
  } while (simulation.step());
  throw new Error(`after #${event} the run has no ten events in a row`);
}

function firstAlive(world: World): number {
  for (let address = 0; address < world.size; address++) if (world.alive(address)) return address;
  throw new Error('no process is live');
}

/** Whether the whole frame is there, as wide and as high as the window: the keys in its last row, the event's number at the right end of its second. */
function fills(screen: string, { columns, rows }: Size, system: string): boolean {
  const lines = screen.split('\n');
  const [title = '', checks = ''] = [lines[0], lines[rows - 2]];
  const widest = Math.max(...lines.map(widthOf));
  return (
    title.startsWith(` ${system} `) &&
    /#[\d,]+$/.test(checks) &&
    widthOf(checks) >= columns - 2 &&
    widest <= columns &&
    (lines[rows - 1] ?? '').includes('q quit') &&
    lines.slice(rows).every((line) => line === '')
  );
}

it.skipIf(!hasTmux)('a session shows the states of the run without a dashboard', async () => {
  const name = 'chord-ring';
  const { plan } = shipped(name);
  const whole = bareAt(plan, Infinity);
  const system = plan.system.name;
  const at = new TmuxTerminal(SMALL, `'${process.execPath}' scripts/sim.mjs scenarios/${name}.yaml --speed 0.1`);
  try {
    const shows = (size: Size, ...texts: readonly (string | RegExp)[]) =>
      at.until(
        (screen) =>
          fills(screen, size, system) &&
          texts.every((text) => (typeof text === 'string' ? screen.includes(text) : text.test(screen))),
        `a whole frame of ${size.columns} × ${size.rows} with ${texts.join(', ')}`,
      );
    // Opens with the calm screen. The detailed one has the number of the event.
    await at.until(/i details/);
    at.press('i');
    // Plays, pauses.
    await shows(SMALL, '▶ playing ×0.1', /\.(?!000)\d{3} /);
    at.press('space');
    await shows(SMALL, '‖ paused');
    at.press('6');
    const paused = /fingerprint ([0-9a-f]{16}) after #([\d,]+)/.exec(
      await shows(SMALL, /fingerprint [0-9a-f]{16} after #/),
    );
    const playedTo = Number((paused?.[2] ?? '').replaceAll(',', ''));
    expect(paused?.[1]).toBe(bareAt(plan, playedTo).fingerprint);
    // Goes to a moment some way on, back ten and forward ten.
    const { there, tenBefore } = quietMomentAfter(
      plan,
      Math.max(playedTo, Math.min(WELL_INTO, Math.floor(whole.events / 3))),
    );
    at.press('g', `#${there.events}`, 'enter');
    await shows(SMALL, shownAt(there));
    at.press(...Array<string>(10).fill('left'));
    await shows(SMALL, tenBefore);
    at.press(...Array<string>(10).fill('right'));
    await shows(SMALL, shownAt(there));
    // Adapts its layout; selects and inspects.
    at.resize(MIDDLE);
    await shows(MIDDLE, shownAt(there));
    const { name: node } = there.world.process(firstAlive(there.world));
    at.press('1', 's', node, 'enter', 'enter');
    await shows(MIDDLE, '▸Inspector', node, 'State');
    // Filters.
    at.press('escape');
    at.press('/', 'kind:timer', 'enter');
    await shows(MIDDLE, 'Log kind:timer');
    at.press('escape');
    await at.until((screen) => fills(screen, MIDDLE, system) && !screen.includes('kind:timer'));
    // Breaks it, on a branch, where it goes on as the run with that crash does.
    at.resize(LARGE);
    at.press('s', node, 'enter', 'x');
    await shows(LARGE, 'What if, at', `crash ${node}`);
    at.press('c');
    await shows(LARGE, `branch 1: crash ${node}`);
    const trunk = shownAt(there);
    const { events } = there;
    there.inject(
      { kind: 'crash', who: [{ kind: 'name', name: node }], restartAfterUs: null, guard: false },
      `crash ${node}`,
    );
    while (there.events < events + 2 && there.step());
    at.press('right', 'right', '6');
    await shows(LARGE, shownAt(there));
    // Returns to the trunk, which is what it was.
    at.resize(SMALL);
    await shows(SMALL, shownAt(there));
    at.press('t');
    await shows(SMALL, trunk);
    // Quits at the end of the run: the screen is as it was, and the report is of the trunk.
    at.press('end');
    await shows(SMALL, shownAt(whole));
    at.press('q');
    await at.until(/Another branch is not saved/);
    at.press('q');
    await at.left(0);
    expect(await at.scrolled()).toContain(whole.fingerprint);
  } finally {
    at.close();
  }
});
