/** Runs a textbook exercise to its end, and keeps a frame for each step of its solution. */

import { readPath } from '../../../../player/lesson/instance.ts';
import type { RunData } from '../../../../player/recording/run-data.ts';
import type { ShownScene } from '../../../../player/scene/shown-scene.ts';
import { valuesReport } from '../../../../sim/report/metrics/statistics.ts';
import { describeResponse } from '../../../../sim/steps/text.ts';
import { loadRun } from './load.ts';
import { type PageState, toPageState } from './page-state.ts';
import { createSession } from './session.ts';
import type { WorkerState } from './state.ts';

interface SolveRequest {
  readonly run: RunData;
  /** The run is looked at in these intervals. */
  readonly everyUs: number;
  /** What to read from the outcome of the last operation, as for a typed answer. */
  readonly paths?: readonly string[] | undefined;
}

export type Solution = ReturnType<typeof solve>;

/** @throws Error with the problems of the scenario. */
export function solve({ run, everyUs, paths = [] }: SolveRequest, { systems, clock }: WorkerState) {
  const session = createSession(loadRun(run, systems), run, null, clock, () => {});
  try {
    const steps: PageState[] = [];
    for (let timeUs = 0; timeUs <= session.player.limitUs; timeUs += everyUs) {
      session.act({ kind: 'goTo', timeUs });
      session.player.finishSeek();
      const frame = toPageState(session.getSnapshot(), '');
      if (steps.length === 0 || isProgress(steps[steps.length - 1], frame)) steps.push(frame);
    }
    const { simulation } = session.player;
    const last = simulation.history.at(-1);
    const response = last?.outcome == null ? null : describeResponse(last, simulation);
    const numbers = paths.map((path) => readPath(last?.outcome, path.split('.')));
    const metrics = Object.fromEntries(valuesReport(simulation).map(({ name, value }) => [name, value]));
    return { steps, response, numbers, metrics };
  } finally {
    session.driver.stop();
  }
}

/** The arrows of a request fade some time after its end, which is no step. */
function isProgress({ scene: before }: PageState, { scene: after }: PageState): boolean {
  const countArrivals = ({ arrows }: ShownScene) => arrows.filter(({ fate }) => fate === 'arrived').length;
  const describe = ({ now, facts, tables }: ShownScene) => JSON.stringify([now, facts, tables]);
  return countArrivals(after) > countArrivals(before) || describe(after) !== describe(before);
}
