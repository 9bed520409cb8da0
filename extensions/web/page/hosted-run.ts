/** A browser cannot run hosted code, so the HTML file of such a run gets its outputs and explanations. */

import type { Source } from '../../../loader/load.ts';
import type { Pace } from '../../../loader/process/pace.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import type { RunData } from '../../../player/recording/run-data.ts';
import { Player } from '../../../player/time-travel/player.ts';
import type { EventMarker } from '../../../player/timeline/event-markers.ts';
import { prepareExplanation, questionAt } from '../../../player/why/explainer.ts';
import { findFirstFailure } from '../../../player/why/first-failure.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { explainRecordedOnly } from '../../../sim/recording/outputs.ts';
import { Recorder } from '../../../sim/recording/recorder.ts';
import { injectionsOf, type Recording } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { withLimit } from '../../../sim/tools/runs/time-limit.ts';
import { runData } from './html.ts';

/** A longer run is recorded only up to here: each event adds to the size of the file. */
const MAX_EVENTS = 200_000;
const WHY_SECONDS = 20;

export async function hostedRunData({ plan, portable, seed, overrides }: Source, pace: Pace): Promise<RunData> {
  const origin = { engine: packageJson.version, scenario: portable, seed: seed ?? null, overrides };
  const recorder = new Recorder(new Simulation(plan, { outputs: new Map() }), origin);
  const { simulation } = recorder;
  recorder.play(plan.durationUs, MAX_EVENTS);
  // To the end of that instant, which is as far as a session plays.
  recorder.play(simulation.nowUs);
  const recording = recordingText(recorder.recording(simulation.finished ? 'complete' : 'stopped'));
  const { any, failed } = await findFirstFailure(new Player(plan, simulation.nowUs), pace.turn);
  const explanations = explainAll(plan, [any, failed], pace);
  return runData(origin.scenario, { ...origin, recording, event: any?.event ?? 0, explanations });
}

/** Empty if the recording's own code is not here, or if a user changed its run by hand. */
export async function explainRecording(plan: Plan, recording: Recording, pace: Pace) {
  if (explainRecordedOnly(plan) !== null || injectionsOf(recording).length > 0) return [];
  const { any, failed } = await findFirstFailure(new Player(plan, recording.ended.us), pace.turn);
  return explainAll(plan, [any, failed], pace);
}

function explainAll(plan: Plan, markers: readonly (EventMarker | null)[], pace: Pace) {
  return [...new Set(markers)].flatMap((marker) => {
    const question = marker && questionAt(marker);
    const endMs = pace.nowMs() + 1000 * WHY_SECONDS;
    const hasTime = withLimit(() => pace.nowMs() < endMs, `${WHY_SECONDS} seconds`);
    return question === null ? [] : [prepareExplanation({ question, run: new Simulation(plan) }, hasTime)];
  });
}
