import { formatDuration } from '../../base/time.ts';
import type { System } from '../../contract/system.ts';
import { type ExpectSettings, type MetricSettings, metricKey } from '../language/expect.ts';
import type { RequirementSettings } from '../language/requirement.ts';
import type { DeadlineStart, Expectation, Requirement } from '../plan.ts';
import type { Path } from '../syntax/tree.ts';
import type { ScenarioDraft } from './draft.ts';

/** @param lastFaultUs when the last planned fault or churn ends; null if there is none. */
export function planExpectations(
  entry: ExpectSettings,
  path: Path,
  lastFaultUs: number | null,
  system: System,
  draft: ScenarioDraft,
): readonly Expectation[] {
  const [name] = Object.keys(entry);
  const settings = entry[name];
  const here = [...path, name];
  const place = draft.locate(path);
  if ('kind' in settings) {
    const text = `${name}: ${String(draft.written(here)).trim()}`;
    const requirement = propertyRequirement(settings, here, lastFaultUs, draft);
    return [{ text, place, subject: { kind: 'property', name }, requirement }];
  }
  return settings.parts.map((part) => metricExpectation(name, part, here, system, draft));
}

/** `always` for each required property about which the scenario says nothing. */
export function requiredExpectations(
  { properties }: System,
  written: readonly Expectation[],
  { durationUs }: ScenarioDraft,
): readonly Expectation[] {
  return Object.keys(properties)
    .filter((name) => properties[name].isRequired && !written.some(({ subject }) => subject.name === name))
    .map((name) => ({
      text: `${name}: always`,
      place: null,
      subject: { kind: 'property', name },
      requirement: { kind: 'always', fromUs: 0, untilUs: durationUs },
    }));
}

function metricExpectation(
  name: string,
  part: MetricSettings['parts'][number],
  path: Path,
  system: System,
  draft: ScenarioDraft,
): Expectation {
  const { statistic, bounds } = part;
  const written = draft.written(statistic === null ? path : [...path, statistic]);
  return {
    text: `${statistic === null ? name : `${name} ${statistic}`}: ${boundsText(written)}`,
    place: draft.locate(path.slice(0, -1)),
    subject: { kind: 'metric', name: metricKey(system, name), statistic },
    requirement: { kind: 'bounds', ...bounds },
  };
}

/** `at least 99%`, `between 3.7 and 4`. */
function boundsText(written: unknown): string {
  if (typeof written !== 'object' || written === null) return `exactly ${String(written)}`;
  return Object.entries(written)
    .map(([word, value]) => `${word} ${Array.isArray(value) ? value.join(' and ') : String(value)}`)
    .join(', ');
}

function propertyRequirement(
  settings: RequirementSettings,
  path: Path,
  lastFaultUs: number | null,
  draft: ScenarioDraft,
): Requirement {
  switch (settings.kind) {
    case 'always': {
      const { fromUs } = settings;
      const untilUs = settings.untilUs ?? draft.durationUs;
      if (untilUs > draft.durationUs) refuseLateTime(untilUs, 'a window', path, draft);
      else if (fromUs >= untilUs)
        draft.contradiction(path, `a window that ends (${formatDuration(untilUs)}) after it begins`);
      return { kind: 'always', fromUs, untilUs };
    }
    case 'eventually':
    case 'stable': {
      const sinceUs = deadlineStartUs(settings.since, path, lastFaultUs, draft);
      if (sinceUs !== null && sinceUs + settings.withinUs > draft.durationUs)
        refuseLateTime(sinceUs + settings.withinUs, 'a deadline', path, draft);
      return settings;
    }
    default:
      return { kind: settings.kind };
  }
}

function deadlineStartUs(
  since: DeadlineStart,
  path: Path,
  lastFaultUs: number | null,
  draft: ScenarioDraft,
): number | null {
  if (since.kind === 'instant') return since.us;
  if (lastFaultUs === null) {
    const expected = 'a deadline at a fixed time, because the scenario has no faults and no churn';
    draft.contradiction(path, expected, 'for example: eventually by 5m');
  }
  return lastFaultUs;
}

function refuseLateTime(us: number, what: string, path: Path, draft: ScenarioDraft): void {
  draft.contradiction(
    path,
    `${what} no later than the end of the run, which is ${formatDuration(draft.durationUs)}; this one is ${formatDuration(us)}`,
    'increase the duration, or end faults and churn earlier (until)',
  );
}
