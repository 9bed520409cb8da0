/** When a run is measured: the measured time, its periods, and the windows of expectations. */
import { indices } from '../../base/collections.ts';
import { formatNumber } from '../../base/format.ts';
import { formatDuration } from '../../base/time.ts';
import type { System } from '../../contract/system.ts';
import { MAX_PERIODS } from '../language/bounds.ts';
import type { WindowSettings } from '../language/expect.ts';
import { availableMeasures } from '../language/measures.ts';
import type { ScenarioSettings } from '../language/scenario.ts';
import type { MeasurePlan, MetricQuery, TimeWindow } from '../plan.ts';
import { reportUnknownMeasure } from '../recovery/measures.ts';
import type { Path } from '../syntax/tree.ts';
import type { ScenarioDraft } from './draft.ts';

/** @param outer gives the ends that are not written. */
export function planWindow(
  { from, until }: WindowSettings,
  path: Path,
  draft: ScenarioDraft,
  outer: TimeWindow = { fromUs: 0, untilUs: Infinity },
): TimeWindow {
  const window = { fromUs: from ?? outer.fromUs, untilUs: until ?? outer.untilUs };
  if (until !== undefined) draft.window(path, window.fromUs, until);
  else if (window.fromUs < outer.untilUs) draft.instant([...path, 'from'], window.fromUs);
  else {
    const expected = `a time before the end of the measured time, which is ${formatDuration(outer.untilUs)}`;
    draft.contradiction([...path, 'from'], expected, 'add `until` for a window after the measured time');
  }
  return window;
}

/** Undefined if the scenario asks for no more than a warm-up. */
export function planMeasure(
  settings: ScenarioSettings,
  measured: TimeWindow,
  system: System,
  draft: ScenarioDraft,
): MeasurePlan | undefined {
  const { until, every } = settings.measure;
  const metrics = planMetrics(settings, system, draft);
  if (until === undefined && every === undefined && metrics.length === 0) return undefined;
  const periods = every === undefined ? [] : planPeriods(measured, every, draft);
  return { untilUs: measured.untilUs, periods, metrics };
}

/** A rest that is shorter than a period has no point: its counts would not be comparable. */
function planPeriods({ fromUs, untilUs }: TimeWindow, everyUs: number, draft: ScenarioDraft): readonly TimeWindow[] {
  const lengthUs = Math.min(untilUs, draft.durationUs) - fromUs;
  // `planWindow` has reported this.
  if (lengthUs <= 0) return [];
  const count = Math.floor(lengthUs / everyUs);
  if (count < 1 || count > MAX_PERIODS) {
    const expected = `a period that fits 1 to ${formatNumber(MAX_PERIODS)} times into the measured time`;
    draft.contradiction(['measure', 'every'], `${expected}, which is ${formatDuration(lengthUs)}`);
    return [];
  }
  return indices(count + 1).map((point) => ({
    fromUs: fromUs + Math.max(0, point - 1) * everyUs,
    untilUs: fromUs + point * everyUs,
  }));
}

/** The metrics of `measure.metrics` and of `play.show`, whose names `planPlay` checks. */
function planMetrics({ measure, play }: ScenarioSettings, system: System, draft: ScenarioDraft): MetricQuery[] {
  const asked = [measure.metrics ?? []].flat();
  const names = [...asked, ...(play?.show ?? [])];
  if (names.length === 0) return [];
  const known = availableMeasures(system);
  for (const [index, name] of asked.entries())
    if (!known.has(name)) reportUnknownMeasure(name, ['measure', 'metrics', index], system, draft.problems);
  return names.flatMap((name) => known.get(name)?.query ?? []);
}
