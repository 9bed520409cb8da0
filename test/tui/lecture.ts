/** A tour in the dashboard at 80 × 24, as a lecturer opens it. */
import { readFileSync } from 'node:fs';
import { initialSpeed } from '../../player/pacing/speed.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { arrangePanels } from '../../tui/layout/layout.ts';
import { loadText } from '../support/load-text.ts';
import { diskWith, playing } from '../support/ui/memory-disk.ts';
import { openScenario, SMALL } from '../support/ui/open-scenario.ts';

/** Collects what an audience sees: each state of the list of steps, with its sentence. */
function watch({ session, view }: ReturnType<typeof openScenario>): string[] {
  const seen: string[] = [];
  session.subscribe(() => {
    const { scene, texts, sentence } = view();
    const steps = (scene.steps ?? []).map(
      ({ from, to, words, fate, result = fate }) => `${texts.name(from)} → ${texts.name(to)}: ${words[0]}: ${result}`,
    );
    const frame = [sentence, ...steps].join('\n');
    if (scene.now.length > 0 && frame !== seen.at(-1)) seen.push(frame);
  });
  return seen;
}

/** @param name that of a system for its original, or a path such as `demo/chord`. */
export function openTour(name: string, overrides: readonly string[] = [], changes = {}) {
  const loaded = loadText(readFileSync(`scenarios/${name.includes('/') ? name : `originals/${name}`}.yaml`, 'utf8'), {
    overrides,
  });
  const { scenario } = loaded;
  const disk = diskWith({ origin: { ...diskWith({ scenario }).origin, overrides } });
  const edits = { overrides, seed: undefined };
  const tour = openScenario(loaded, {
    size: SMALL,
    speed: initialSpeed(scenario),
    recordings: disk,
    edits,
    ...changes,
  });
  const { session, clock } = tour;
  return {
    ...tour,
    headline() {
      const { ui } = tour.dashboard;
      const { headerRows } = arrangePanels(ui.size, ui, tour.view());
      const rows = tour
        .screen()
        .split('\n')
        .slice(Math.min(2, headerRows - 1), headerRows);
      return rows.join('').trimEnd();
    },
    /** Presses keys, and waits until the run stands still. @returns the real time in seconds. */
    play(...keys: readonly string[]) {
      tour.press(...keys);
      const startMs = clock.now();
      while (session.driver.isBusy) clock.pass(100);
      return (clock.now() - startMs) / 1000;
    },
    watch: () => watch(tour),
    /** After `recordAndReplay`: plays the file in a new dashboard. */
    watchReplay() {
      const recording = disk.read('a');
      const replay = openScenario(loadText(recording.scenario.text, { overrides: recording.overrides }), {
        speed: initialSpeed(scenario),
        recordings: playing(recording, scenario),
      });
      const seen = watch(replay);
      replay.press('space');
      while (replay.session.driver.isBusy) replay.clock.pass(100);
      replay.clock.pass(100);
      return seen;
    },
    /** Records the current timeline, quits, and replays the file. */
    recordAndReplay() {
      tour.press('R', 'a', 'enter');
      session.finish('stopped');
      const recording = disk.read('a');
      const replay = new Replay(recording, loadText(recording.scenario.text, { overrides: recording.overrides }).plan);
      while (!replay.finished) replay.play();
      return replay;
    },
  };
}
