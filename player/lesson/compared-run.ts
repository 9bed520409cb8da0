/** Loads the runs that a step shows side by side: that of the lesson, and one with other settings. */
import type { System } from '../../sim/contract/system.ts';
import { injectionsOf, type Recording } from '../../sim/recording/recording.ts';
import { type LoadResult, loadScenario, type SizeCheck } from '../../sim/scenario/load.ts';
import type { Plan, TimedAction } from '../../sim/scenario/plan.ts';

/** A lesson may come from a stranger, and the reader waits for its figures. */
const MAX_NODES = 10_000;

export const checkFigureSize: SizeCheck = (nodes) =>
  nodes > MAX_NODES ? { expected: `at most ${MAX_NODES} nodes`, hint: 'a figure of a lesson shows a small run' } : null;

/** @param set edits on top of those of the recording, as for `--set`. */
export function loadComparedRun(recording: Recording, set: readonly string[], system: System): LoadResult {
  const { scenario, seed, overrides } = recording;
  const loaded = loadScenario(scenario.text, {
    file: scenario.file,
    systems: new Map([[system.name, system]]),
    overrides: [...overrides, ...set],
    stored: true,
    checkSize: checkFigureSize,
    ...(seed !== null && !set.some((edit) => edit.startsWith('seed=')) && { seed }),
  });
  return loaded.ok ? { ...loaded, plan: withInjections(loaded.plan, recording) } : loaded;
}

/** Schedules the injections of a recording at their times, in its own run or in one with other settings. */
export function withInjections(plan: Plan, recording: Recording): Plan {
  const injected = injectionsOf(recording).map(
    ({ event, us, action, label }): TimedAction => ({
      atUs: us,
      afterEvent: event,
      keepsTime: true,
      action,
      label,
      place: null,
    }),
  );
  return { ...plan, actions: [...plan.actions, ...injected] };
}
