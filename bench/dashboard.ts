/** What the dashboard costs: a frame, a key, a step back late in a long run, and a run at full speed. */
import { PassThrough } from 'node:stream';
import { render } from 'ink';
import { createElement } from 'react';
import { chord } from '../protocols/chord/index.ts';
import type { Clock } from '../session/clock.ts';
import { type Plan, planOf, SECOND, Simulation } from '../sim/index.ts';
import { Dashboard } from '../tui/components/dashboard.tsx';
import { Controls, type ControlsOptions } from '../tui/controls.ts';
import { FrameTerminal } from '../tui/screen/changed-rows.ts';
import { INK } from '../tui/terminal.tsx';
import { wallClock } from '../tui/wall-clock.ts';
import type { Benchmark, Outcome } from './benchmark.ts';
import { costUs, median, processUs, threadUs } from './measure.ts';

const SCENARIO = { head: '', title: 'A benchmark', shows: 'A benchmark', text: '', file: 'bench.yaml' };
const SIZE = { columns: 120, rows: 40 };

function chordPlan(durationUs = 100_000 * SECOND): Plan {
  return planOf(chord, {
    nodes: 200,
    durationUs,
    network: { latency: { kind: 'exponential', meanUs: 50_000 } },
    workload: [{ operation: 'lookup', arrivals: { kind: 'rate', perSecond: 20 } }],
  }) as unknown as Plan;
}

function createControls(plan: Plan, changes: Partial<ControlsOptions> = {}): Controls {
  const nothing = () => {};
  const stopped: Clock = { now: () => performance.now(), after: () => nothing, soon: () => nothing };
  return new Controls({
    plan,
    scenario: SCENARIO,
    edits: { overrides: [], seed: undefined },
    clock: stopped,
    size: SIZE,
    colours: 'dark',
    large: false,
    main: 'picture',
    speed: { kind: 'max' },
    playing: false,
    quit: nothing,
    fail(error) {
      throw error;
    },
    ...changes,
  });
}

/** Ink on a terminal that discards its output. @returns a function that draws a frame at once. */
function mount(controls: Controls): () => void {
  const stdout = Object.assign(new PassThrough(), { isTTY: true, ...SIZE }) as unknown as NodeJS.WriteStream;
  stdout.resume();
  const screen = () => createElement(Dashboard, { session: controls, size: SIZE, theme: controls.theme });
  const stdin = new PassThrough() as unknown as NodeJS.ReadStream;
  const ink = render(screen(), { ...INK, stdin, stdout: new FrameTerminal(stdout).stdout });
  return () => ink.rerender(screen());
}

/** Compares the median or the worst of these times with the threshold, and also shows the other. */
function rateTimes(statistic: 'median' | 'worst', timesMs: readonly number[], thresholdMs: number): Outcome {
  const ms = { median: median(timesMs), worst: Math.max(...timesMs) };
  const other = statistic === 'median' ? 'worst' : 'median';
  const details = `${statistic} of ${timesMs.length}, ${other} ${ms[other].toFixed(1)} ms`;
  return {
    value: `${ms[statistic].toFixed(1)} ms`,
    threshold: `${thresholdMs} ms`,
    reached: ms[statistic] <= thresholdMs,
    details,
  };
}

const costMs = (work: () => void) => costUs(work, processUs) / 1000;

/** 100 measurements, after 50 that warm up the compiler. */
const warm = (measure: () => number) => Array.from({ length: 150 }, measure).slice(50);

function frame(): Outcome {
  const dashboard = createControls(chordPlan(600 * SECOND));
  const draw = mount(dashboard);
  const { player } = dashboard.session;
  dashboard.press('n');
  const costs = warm(() => {
    player.forward(player.simulation.nowUs + 33_000);
    return costMs(draw);
  });
  return rateTimes('median', costs, 16);
}

function key(): Outcome {
  const dashboard = createControls(chordPlan(600 * SECOND));
  const draw = mount(dashboard);
  dashboard.session.player.forward(5 * SECOND);
  const press = () => {
    dashboard.press('n');
    draw();
  };
  const costs = warm(() => costMs(press));
  return rateTimes('median', costs, 50);
}

/** Users notice the worst case. It is the first step back after running on: later ones find a checkpoint nearby. */
function stepBack(): Outcome {
  const { player } = createControls(chordPlan()).session;
  const run = (events: number) => {
    player.log.mute(true);
    player.forward(Infinity, events);
    player.log.mute(false);
  };
  run(1_000_000);
  const costs = Array.from({ length: 25 }, () => {
    run(71_000);
    return costMs(() => {
      player.goToEvent(player.simulation.events - 1);
      player.finishSeek();
    });
  });
  return rateTimes('worst', costs, 100);
}

/** Runs with and without the dashboard take turns, so that both meet the same noise. About half a second. */
const SLICE_US = 600 * SECOND;

/** Virtual time per processor time: of the simulation's thread, and of the whole process. */
async function measureSpeed(simulation: Simulation, advance: () => unknown): Promise<{ thread: number; all: number }> {
  const [fromUs, thread, all] = [simulation.nowUs, threadUs(), processUs()];
  await advance();
  const us = simulation.nowUs - fromUs;
  return { thread: us / (threadUs() - thread), all: us / (processUs() - all) };
}

async function fullSpeed(): Promise<Outcome> {
  const plan = chordPlan();
  const bare = new Simulation(plan);
  const played = createSteppedDashboard(plan);
  const ratios = { thread: [] as number[], all: [] as number[] };
  let before = await measureSpeed(bare, () => bare.runUntil(SLICE_US));
  for (let untilUs = SLICE_US; untilUs <= 30 * SLICE_US; untilUs += SLICE_US) {
    const own = await measureSpeed(played.simulation, () => played.runUntil(untilUs));
    const after = await measureSpeed(bare, () => bare.runUntil(untilUs + SLICE_US));
    for (const by of ['thread', 'all'] as const) ratios[by].push((2 * own[by]) / (before[by] + after[by]));
    before = after;
  }
  // The first slices warm up the compiler.
  const [ratio, all] = [ratios.thread, ratios.all].map((each) => median(each.slice(5)));
  const details = `frames included; ${all.toFixed(3)} with what the collector does on other cores`;
  return { value: ratio.toFixed(3), threshold: '0.90', reached: ratio >= 0.9, details };
}

/** A dashboard at full speed that runs only during `runUntil`. In between, its clock stands still. */
function createSteppedDashboard(plan: Plan) {
  let draw = () => {};
  let due: (() => void) | null = null;
  let awayMs = 0;
  const soon: Clock['soon'] = (call) => {
    due = call;
    return () => {
      if (due === call) due = null;
    };
  };
  const clock: Clock = { now: () => performance.now() - awayMs, after: wallClock.after, soon };
  const dashboard = createControls(plan, { clock, playing: true, changed: () => draw() });
  draw = mount(dashboard);
  dashboard.session.driver.redraw();
  const { simulation } = dashboard.session.player;
  let stoppedMs = performance.now();
  async function runUntil(untilUs: number): Promise<void> {
    awayMs += performance.now() - stoppedMs;
    while (simulation.nowUs < untilUs) {
      const call = due;
      due = null;
      if (call === null) throw new Error('the run at full speed stands');
      call();
      await new Promise((resolve) => setImmediate(resolve));
    }
    stoppedMs = performance.now();
  }
  return { simulation, runUntil };
}

/** Wall time from a key to its frame. The median counts, because the worst depends on the machine. */
function keyAtFullSpeed(): Promise<Outcome> {
  let draw = () => {};
  const waits: number[] = [];
  let pressedMs: number | null = null;
  return new Promise((resolve, reject) => {
    const dashboard = createControls(chordPlan(), {
      clock: wallClock,
      playing: true,
      changed() {
        draw();
        if (pressedMs === null) return;
        waits.push(performance.now() - pressedMs);
        pressedMs = null;
        if (waits.length === 60) {
          dashboard.session.driver.stop();
          // The first ones warm up the compiler.
          resolve(rateTimes('median', waits.slice(20), 50));
        } else {
          pressAfter(30 + ((waits.length * 37) % 90));
        }
      },
      fail: reject,
    });
    const pressAfter = (ms: number) => {
      // The key counts as pressed when the timer is due. A slice of the run may delay the timer.
      const dueMs = performance.now() + ms;
      setTimeout(() => {
        pressedMs = dueMs;
        dashboard.press('n');
      }, ms);
    };
    draw = mount(dashboard);
    dashboard.session.driver.redraw();
    pressAfter(500);
  });
}

export const dashboardRows: readonly Benchmark[] = [
  { name: 'a frame at 120×40 with 200 nodes', run: frame },
  { name: 'from a key to the screen, 200 nodes', run: key },
  { name: 'from a key to the screen at full speed', run: keyAtFullSpeed },
  { name: 'a step back after a million events', run: stepBack },
  { name: 'full speed with it, over that without', run: fullSpeed },
];
