/**
 * `npm run maintain animation`: films two demonstrations, the story of a crash and a ring under churn as animated SVGs.
 * Each begins on its last frame, which has the result, and then plays from the start.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { initialSpeed } from '../../player/pacing/speed.ts';
import { systems } from '../../protocols/registry.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { CastClock, settle } from '../../tui/cast.ts';
import { Controls } from '../../tui/controls.ts';
import { renderFrame } from '../../tui/frame.tsx';
import { animateFrames, type TimedFrame } from './svg.ts';

const SIZE = { columns: 80, rows: 24 };
const FRAME_MS = 250;
const RESULT_MS = 3000;

writeAnimation('docs/pictures/dashboard.svg', film('scenarios/demo/chord.yaml'));
writeAnimation('docs/pictures/indexes.svg', film('scenarios/demo/superpeer.yaml'));
writeAnimation('docs/pictures/story.svg', film('scenarios/start/chord.yaml', 19_000_000, 33_000_000));
writeAnimation('docs/pictures/churn.svg', film('scenarios/chord-churn.yaml', 172_500_000, 185_000_000));

function film(file: string, fromUs = 0, untilUs = Infinity): readonly TimedFrame[] {
  const clock = new CastClock();
  const dashboard = open(file, clock);
  const { session } = dashboard;
  const frames: TimedFrame[] = [];
  if (fromUs > 0) {
    session.driver.seekTime(fromUs);
    settle(session);
    session.act({ kind: 'play' });
  }
  while (session.driver.isBusy && session.player.simulation.nowUs < untilUs) {
    frames.push({ rows: renderFrame(dashboard), ms: FRAME_MS });
    clock.ms += FRAME_MS;
    session.driver.elapse(FRAME_MS, () => false);
    settle(session);
  }
  const result = { rows: renderFrame(dashboard), ms: RESULT_MS };
  return [result, ...frames, result];
}

function open(file: string, clock: CastClock): Controls {
  const loaded = loadScenario(readFileSync(file, 'utf8'), { file, systems });
  if (!loaded.ok) throw new Error(`${file} is invalid`);
  const dashboard = new Controls({
    plan: loaded.plan,
    scenario: loaded.scenario,
    edits: { overrides: [], seed: undefined },
    clock,
    speed: initialSpeed(loaded.scenario),
    introduces: true,
    playing: true,
    size: SIZE,
    colours: 'dark',
    large: false,
    main: 'picture',
    quit: () => {},
    fail: (error) => {
      throw error;
    },
  });
  settle(dashboard.session);
  return dashboard;
}

function writeAnimation(file: string, frames: readonly TimedFrame[]): void {
  const svg = animateFrames(frames, SIZE);
  writeFileSync(file, svg);
  console.log(`${file}: ${frames.length} frames, ${Math.round(Buffer.byteLength(svg) / 1000)} kB`);
}
