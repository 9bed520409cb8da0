/** A tour in the dashboard at 80 × 24, as a lecturer opens it. */
import { readFileSync } from 'node:fs';
import { initialSpeed } from '../../session/playback/speed.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { loadText } from '../support/load-text.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { openScenario, SMALL } from '../support/ui/open-scenario.ts';

export function openTour(system: string, overrides: readonly string[] = [], changes = {}) {
  const loaded = loadText(readFileSync(`scenarios/originals/${system}.yaml`, 'utf8'), { overrides });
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
    headline: () => tour.screen().split('\n')[1],
    /** Presses keys, and waits until the run stands still. @returns the real time in seconds. */
    play(...keys: readonly string[]) {
      tour.press(...keys);
      const startMs = clock.now();
      while (session.driver.isBusy) clock.pass(100);
      return (clock.now() - startMs) / 1000;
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
