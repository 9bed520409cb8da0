/** Several runs on the screen: opens their session, applies the user's actions, and sends each frame. */

import type { ExperimentData, RunData } from '../../../../player/recording/run-data.ts';
import { SideBySide, type SideBySideAction, type SideBySideState } from '../../../../player/side-by-side/session.ts';
import type { HostRow } from '../../../../player/side-by-side/what-if.ts';
import type { TimedInjection } from '../../../../player/timeline/timeline.ts';
import { loadRun } from './load.ts';
import type { WorkerState } from './state.ts';

interface OpenRequest {
  readonly run: RunData;
  readonly experiment: ExperimentData;
  /** The most that a strip may have. */
  readonly cells: number;
  /** Without it, the runs play from their first requests. */
  readonly atUs?: number | undefined;
}

export interface SideBySideFrame extends SideBySideState {
  /** For a run that the user opens. */
  readonly injections: readonly TimedInjection[];
}

/** Lasts as long as the worker. It rejects if a run cannot be loaded, or if the session fails. */
export function openSideBySide(
  { run, experiment, cells, atUs }: OpenRequest,
  state: WorkerState,
  emit: (frame: SideBySideFrame) => void,
): Promise<never> {
  return new Promise((_, fail) => {
    const loaded = experiment.runs.map(({ seed, overrides }) => loadRun({ ...run, seed, overrides }, state.systems));
    const runs = loaded.map(({ plan }, index) => ({
      label: experiment.runs[index].label,
      plan,
      limitUs: plan.durationUs,
    }));
    const send = () => emit({ ...session.read(cells), injections: session.runs.injections });
    const changed = (): void => state.frames.offer(send, changed);
    const session: SideBySide = new SideBySide({
      experiment: { title: loaded[0].scenario.title, factors: experiment.factors, runs },
      clock: state.clock,
      playing: atUs === undefined,
      atUs,
      changed,
      fail,
    });
    state.sideBySide = session;
  });
}

export function actSideBySide({ action }: { readonly action: SideBySideAction }, { sideBySide }: WorkerState): void {
  sideBySide?.act(action);
}

export function listCommonHosts(_: object, { sideBySide }: WorkerState): readonly HostRow[] {
  return sideBySide?.listHosts() ?? [];
}

/** For an opened run. The rows keep these faults, so they are no unsaved work of that run. */
export function inheritFaults({ injections }: Pick<SideBySideFrame, 'injections'>, state: WorkerState): void {
  const endUs = state.session?.player.limitUs ?? 0;
  const own = injections.filter(({ timeUs }) => timeUs <= endUs);
  if (own.length > 0) state.session?.act({ kind: 'repeat', injections: own });
  state.savedWork?.update('all branches');
}
