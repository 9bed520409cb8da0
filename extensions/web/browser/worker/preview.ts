/** Runs a scenario of play mode to its end, for the metrics beside the controls. */

import type { RunData } from '../../../../player/recording/run-data.ts';
import type { Injection } from '../../../../player/timeline/timeline.ts';
import { type PreviewResult, runPreview } from '../../preview.ts';
import { loadRun } from './load.ts';
import type { WorkerState } from './state.ts';

interface PreviewRequest {
  readonly run: RunData;
  readonly injections: readonly Injection[];
}

/** First the position of each control, once the scenario is loaded; then progress from 0 to 1. */
export type PreviewUpdate = { readonly positions: readonly (number | null)[] } | { readonly progress: number };

/** @returns null if a newer preview has cancelled this one. */
export async function preview(
  { run, injections }: PreviewRequest,
  state: WorkerState,
  emit: (update: PreviewUpdate) => void,
): Promise<PreviewResult | null> {
  const id = ++state.previews;
  const { plan, scenario } = loadRun(run, state.systems);
  const { controls = [], show = [] } = scenario.play ?? {};
  emit({ positions: controls.map(({ at }) => at) });
  const steps = runPreview(plan, injections, show);
  while (id === state.previews) {
    const { done, value } = steps.next();
    if (done) return value;
    emit({ progress: value });
    await new Promise<void>((resolve) => state.clock.soon(resolve));
  }
  return null;
}
