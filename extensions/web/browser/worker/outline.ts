/** Runs a scenario to its end, so that the timeline can show what lies ahead. */

import type { RunData } from '../../../../player/recording/run-data.ts';
import { Player } from '../../../../player/time-travel/player.ts';
import { listRepairSpans, type RepairSpan, readFaults } from '../../../../player/view-model/faults.ts';
import { collectGauges, type Gauge } from '../../../../player/view-model/gauges.ts';
import { Texts } from '../../../../player/wording/texts.ts';
import { loadWithChanges } from '../../../../sim/recording/lecture.ts';
import { injectionsOf } from '../../../../sim/recording/recording.ts';
import { loadRun } from './load.ts';
import { type FailureView, listFailures, type MarkerView, toMarkerView } from './page-state.ts';
import type { WorkerState } from './state.ts';

/** What happens in the whole run, or as far as it was executed. */
export interface Outline {
  readonly markers: readonly MarkerView[];
  readonly wrong: readonly FailureView[];
  readonly repairs: readonly RepairSpan[];
  readonly gauges: readonly Gauge[];
  readonly reachedUs: number;
  readonly fingerprint: string;
  readonly isComplete: boolean;
}

/** Events between two returns to the event loop: the tab may be closed meanwhile. */
const SLICE = 20_000;
/** The timeline of a longer run shows only its beginning. */
const MAX_EVENTS = 3_000_000;

export async function computeOutline({ run }: { readonly run: RunData }, { systems }: WorkerState): Promise<Outline> {
  const { plan: ofMain, replay } = loadRun(run, systems);
  const plan = replay?.lesson === null ? loadWithChanges(replay.recording, ofMain).plan : ofMain;
  // The outline is without injections, and recorded outputs cover such a run only up to the first.
  const [injection] = replay?.recording.outputs === undefined ? [] : injectionsOf(replay.recording);
  const player = new Player(plan, injection === undefined ? plan.durationUs : Math.max(0, injection.us - 1));
  const texts = new Texts(plan.system, player.simulation.world, player.simulation);
  player.log.mute(true);
  while (player.forward(Infinity, SLICE) >= SLICE && player.simulation.events <= MAX_EVENTS) {
    await new Promise((resolve) => setTimeout(resolve, 0));
  }
  const { simulation, log } = player;
  const faults = readFaults(simulation);
  return {
    markers: log.markers.chapters.map((marker) => toMarkerView(marker, texts)),
    wrong: listFailures(log.markers.chapters, faults, texts),
    repairs: listRepairSpans(faults.incidents, simulation.nowUs),
    gauges: collectGauges(simulation),
    reachedUs: simulation.nowUs,
    fingerprint: simulation.fingerprint,
    isComplete: player.isAtEnd,
  };
}
