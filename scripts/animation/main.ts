/**
 * `npm run animation`: writes two runs of the dashboard as animated SVGs for the README: `chord-churn`
 * up to its first wrong lookup with the explanation, and one search among superpeers.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { systems } from '../../protocols/registry.ts';
import { REAL_TIME } from '../../session/playback/speed.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { CastClock, settle } from '../../tui/cast.ts';
import { Controls } from '../../tui/controls.ts';
import { renderFrame } from '../../tui/frame.tsx';
import { animateFrames, type TimedFrame } from './svg.ts';

const SIZE = { columns: 80, rows: 24 };
const FRAME_MS = 500;
/** How long the run goes on after the wrong lookup, and how long the explanation is shown. */
const [PINNED_MS, EXPLAINED_MS] = [3000, 10_000];

writeAnimation('docs/pictures/dashboard.svg', filmWrongLookup());
writeAnimation('docs/pictures/indexes.svg', filmSearch());

function filmWrongLookup(): readonly TimedFrame[] {
  const clock = new CastClock();
  const dashboard = openAt('scenarios/chord-churn.yaml', 68e6, clock);
  const { session } = dashboard;
  const frames: TimedFrame[] = [];
  const playFrame = () => {
    frames.push({ rows: renderFrame(dashboard), ms: FRAME_MS });
    clock.ms += FRAME_MS;
    session.driver.elapse(FRAME_MS, () => false);
    if (session.player.isAtEnd) throw new Error('chord-churn has no wrong result');
  };
  dashboard.press('space');
  while (session.getSnapshot().view.wrongResults.length === 0) playFrame();
  for (let ms = 0; ms < PINNED_MS; ms += FRAME_MS) playFrame();
  dashboard.press('y');
  settle(session);
  return [...frames, { rows: renderFrame(dashboard), ms: EXPLAINED_MS }];
}

function filmSearch(): readonly TimedFrame[] {
  const dashboard = openAt('scenarios/superpeer-search.yaml', 40e6, new CastClock());
  const { player } = dashboard.session;
  const frames: TimedFrame[] = [];
  while (dashboard.session.getSnapshot().view.followed?.endUs === null) {
    frames.push({ rows: renderFrame(dashboard), ms: FRAME_MS / 2 });
    player.goToTime(player.simulation.nowUs + 6000);
    player.finishSeek();
  }
  return [...frames, { rows: renderFrame(dashboard), ms: PINNED_MS }];
}

function openAt(file: string, timeUs: number, clock: CastClock): Controls {
  const loaded = loadScenario(readFileSync(file, 'utf8'), { file, systems });
  if (!loaded.ok) throw new Error(`${file} is invalid`);
  const dashboard = new Controls({
    plan: loaded.plan,
    scenario: loaded.scenario,
    edits: { overrides: [], seed: undefined },
    clock,
    speed: REAL_TIME,
    playing: false,
    size: SIZE,
    colours: 'dark',
    large: false,
    main: 'picture',
    quit: () => {},
    fail: (error) => {
      throw error;
    },
  });
  dashboard.session.driver.seekTime(timeUs);
  settle(dashboard.session);
  return dashboard;
}

function writeAnimation(file: string, frames: readonly TimedFrame[]): void {
  const svg = animateFrames(frames, SIZE);
  writeFileSync(file, svg);
  console.log(`${file}: ${frames.length} frames, ${Math.round(Buffer.byteLength(svg) / 1000)} kB`);
}
